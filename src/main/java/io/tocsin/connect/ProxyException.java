package io.tocsin.connect;

import java.io.IOException;

/** A proxy cannot be reached or refuses to connect; the text names it. */
final class ProxyException extends IOException {
    ProxyException(String message, Throwable cause) {
        super(message, cause);
    }
}
