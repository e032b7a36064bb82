package io.tocsin.oncall.service;

import java.time.Instant;

/**
 * A message to a person that is about no alert. It passes by the outbox, and is sent once.
 *
 * @param purpose why it is sent
 * @param text one or two sentences, fit to be read or spoken, or the lines of a notice or report; a secret if it has a code
 * @param number where an SMS or call goes, in the format E.164; not yet the person's if the text has a code. Null for other receivers
 * @param title the fact of a notice in a few words, where messages have a title; null for the usual one
 * @param testAt when the test began, which the response to a test page names; null for other texts
 */
public record PlainText(Purpose purpose, String text, String number, String title, Instant testAt) {
    /** With the usual title. */
    public PlainText(Purpose purpose, String text, String number) {
        this(purpose, text, number, null, null);
    }

    /** Why a text is sent. */
    public enum Purpose {
        /** It has the code that confirms a number. */
        CODE,
        /** A test of the way was asked for. */
        TEST,
        /** It is a test that sounds as a critical alert does, and asks for a response. */
        TEST_PAGE,
        /** It says something about another way of the person. */
        NOTICE,
        /** It is the weekly report, which has several lines and goes to no way of a person. */
        REPORT;

        /** Whether the text tests a way. */
        public boolean isTest() {
            return this == TEST || this == TEST_PAGE;
        }
    }

    /** Without the text and the number. */
    @Override
    public String toString() {
        return "PlainText[" + purpose + "]";
    }
}
