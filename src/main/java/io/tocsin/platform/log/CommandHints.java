package io.tocsin.platform.log;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Words hints for the Debian package, whose users type {@code tocsin} where all texts say {@code ./tocsin}. */
public final class CommandHints {
    /** Only the launcher of the package sets this property. */
    private static final boolean PACKAGED = System.getProperty("tocsin.start") != null;

    private static final Pattern LOCAL = Pattern.compile("(?<![./])\\./(?=tocsin )");

    private CommandHints() {}

    /** A text for people, with its commands as they are typed in this installation. */
    public static String asTyped(String text) {
        return PACKAGED ? LOCAL.matcher(text).replaceAll("") : text;
    }

    /** The same for each piece that is written to a stream. All other bytes stay as they are. */
    public static OutputStream asTyped(OutputStream stream) {
        return !PACKAGED
                ? stream
                : new FilterOutputStream(stream) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        out.write(asTyped(new String(bytes, offset, length, StandardCharsets.ISO_8859_1))
                                .getBytes(StandardCharsets.ISO_8859_1));
                    }
                };
    }
}
