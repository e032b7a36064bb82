package io.tocsin.connect;

import java.time.Instant;

/**
 * Whose a certificate is, and when it is valid.
 *
 * @param subject such as {@code CN=shop.example.org}; empty if it has alternative names only
 * @param start the first instant at which it is valid
 * @param end the last one
 */
public record CertificateValidity(String subject, Instant start, Instant end) {}
