package io.tocsin.platform.files;

import io.tocsin.model.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes files as editors and spreadsheets save them: UTF-8, with or without a byte order mark, or UTF-16 with one. The mark
 * is not part of the text. Meant for Tocsin and its verticles: the client jar does not bring the library SnakeYAML that it needs.
 */
public final class FileText {
    private static final char MARK = '\ufeff';

    private FileText() {}

    /** A file in another encoding; the message names the first byte that is not valid, and its line. */
    public static final class UnknownEncodingException extends CharacterCodingException {
        private static final long serialVersionUID = 1;

        private final int line;
        private final int column;
        private final int found;

        private UnknownEncodingException(byte[] bytes, int invalid) {
            String before = beginning(Arrays.copyOf(bytes, invalid));
            this.line = (int) before.chars().filter(c -> c == '\n').count() + 1;
            this.column = before.codePointCount(before.lastIndexOf('\n') + 1, before.length()) + 1;
            this.found = bytes[invalid] & 0xff;
        }

        /** The line of the byte, from 1. */
        public int line() {
            return line;
        }

        /** The column of the byte in characters, from 1. */
        public int column() {
            return column;
        }

        /** {@code not UTF-8 text: byte 0xfc}. */
        public String what() {
            return "not UTF-8 text: byte 0x" + Integer.toHexString(found);
        }

        @Override
        public String getMessage() {
            return what() + " in line " + line;
        }
    }

    /**
     * The text of a file.
     *
     * @throws UnknownEncodingException if it has another encoding
     */
    public static String decode(byte[] bytes) throws UnknownEncodingException {
        return Text.decode(bytes, 0, bytes.length, charset(bytes), at -> new UnknownEncodingException(bytes, at))
                .replaceFirst("^" + MARK, "");
    }

    /** The text of a file or of its first bytes, in which a character that is invalid or cut off is replaced. */
    public static String beginning(byte[] bytes) {
        return new String(bytes, charset(bytes)).replaceFirst("^" + MARK, "");
    }

    /** Reads a large file; fails with a {@link CharacterCodingException} if it has another encoding. */
    public static Reader reader(InputStream file) throws IOException {
        return new UnicodeReader(file);
    }

    /** The encoding in which a file is read, so that an edit can keep it. */
    public static Charset charset(byte[] bytes) {
        try (UnicodeReader in = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            in.read(new char[0]);
            return Charset.forName(in.getEncoding());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /**
     * The only value of a file, such as a password: without the line end and blanks around it.
     *
     * @throws UnknownEncodingException if it has another encoding
     */
    public static String value(byte[] bytes) throws UnknownEncodingException {
        return value(decode(bytes));
    }

    /** A value without the blanks, line ends and invisible marks around it that copying leaves. */
    public static String value(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (from < to && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isBlank(char c) {
        return c <= ' ' || Character.isWhitespace(c) || Character.isSpaceChar(c) || c == MARK || c == '\u200b';
    }
}
