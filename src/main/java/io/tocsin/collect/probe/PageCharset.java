package io.tocsin.collect.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.htmlunit.cyberneko.HTMLScanner;
import org.htmlunit.cyberneko.parsers.SAXParser;
import org.htmlunit.cyberneko.xerces.util.StandardEncodingTranslator;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Decodes a page by the first charset that is known, in <a
 * href="https://html.spec.whatwg.org/multipage/parsing.html#determining-the-character-encoding">the order of browsers</a>: the byte
 * order mark, the header {@code Content-Type}, and a {@code meta} tag or XML declaration. If that is Latin-1 or there is none, the
 * bytes decide between UTF-8 and Latin-1, because many servers call every page Latin-1.
 */
final class PageCharset {
    /** A tag should be in the first 1,024 bytes, but browsers also honour a later one. */
    private static final int HEAD_BYTES = 16 * 1024;

    private static final Charset LATIN = Charset.forName("windows-1252");

    /** Browsers read each of these as a larger charset, which pages rely on: a page in "Latin-1" has a euro sign. */
    private static final Map<String, String> MEANT = Map.of(
            "ISO-8859-1", "windows-1252",
            "US-ASCII", "windows-1252",
            "ISO-8859-9", "windows-1254",
            "GB2312", "GB18030",
            "GBK", "GB18030",
            "Shift_JIS", "windows-31j",
            "EUC-KR", "x-windows-949",
            "UTF-16", "UTF-16LE");

    private static final Pattern NAMED =
            Pattern.compile("(?:charset|encoding)\\s{0,20}+=[\\s\"']{0,20}+([\\w.:-]{1,40}+)");

    /** @param remark for an error, if the page names a charset that is unknown; else empty */
    record Decoded(String text, String remark) {}

    private PageCharset() {}

    /** @param contentType the header; null for none */
    static Decoded decode(byte[] page, String contentType) {
        String head = new String(page, 0, Math.min(page.length, HEAD_BYTES), ISO_8859_1);
        for (Charset marked : new Charset[] {UTF_8, UTF_16LE, UTF_16BE}) {
            String mark = new String("\ufeff".getBytes(marked), ISO_8859_1);
            if (head.startsWith(mark)) {
                return new Decoded(new String(page, mark.length(), page.length - mark.length(), marked), "");
            }
        }
        String type = contentType == null ? "" : contentType.toLowerCase(Locale.ROOT);
        String name = named(type);
        Charset charset = known(name);
        if (charset == null) {
            String own = namedInPage(head.toLowerCase(Locale.ROOT), type);
            name = own == null ? name : own;
            charset = known(own);
            // a tag that could be read as ASCII is not in UTF-16
            charset = UTF_16LE.equals(charset) || UTF_16BE.equals(charset) ? UTF_8 : charset;
        }
        if (charset != null && !charset.equals(LATIN)) {
            return new Decoded(new String(page, charset), "");
        }
        String text = new String(page, UTF_8);
        boolean utf8 = isMostlyValid(text);
        String remark = name == null || charset != null
                ? ""
                : "; its charset " + name + " is unknown, so it was read as " + (utf8 ? "UTF-8" : "Latin-1");
        return new Decoded(utf8 ? text : new String(page, LATIN), remark);
    }

    /** Text in Latin-1 is hardly ever valid UTF-8, while a page in UTF-8 may have a stray byte, or be cut within a character. */
    private static boolean isMostlyValid(String decoded) {
        if (decoded.indexOf('\ufffd') < 0) {
            return true;
        }
        long invalid = decoded.chars().filter(c -> c == '\ufffd').count();
        return decoded.chars().filter(c -> c > 127).count() - invalid > invalid;
    }

    /** Null if the page names none. Other types than HTML may well quote a tag, and a comment may have a former one. */
    private static String namedInPage(String head, String type) {
        String name = head.startsWith("<?xml") ? named(head.split(">", 2)[0]) : null;
        return name == null && (type.isEmpty() || type.contains("html")) ? namedInMeta(head) : name;
    }

    private static String namedInMeta(String head) {
        List<String> names = new ArrayList<>();
        SAXParser parser = new SAXParser();
        parser.setContentHandler(new DefaultHandler() {
            @Override
            public void startElement(String uri, String localName, String element, Attributes tag) {
                if (element.equalsIgnoreCase("meta")) {
                    names.add(named("charset=" + Objects.toString(tag.getValue("charset"), "")));
                    // a description that speaks of a charset names none
                    names.add(tag.getIndex("http-equiv") < 0 ? null : named(String.valueOf(tag.getValue("content"))));
                }
            }
        });
        try {
            parser.setFeature(HTMLScanner.ALLOW_SELFCLOSING_SCRIPT, true);
            parser.parse(new InputSource(new StringReader(head)));
        } catch (IOException | SAXException unreadable) {
            return null;
        }
        return names.stream().filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static String named(String text) {
        Matcher name = NAMED.matcher(text);
        return name.find() ? name.group(1) : null;
    }

    /** Browsers know more names than Java, such as {@code x-cp1251}. */
    private static String javaName(String name) {
        return Charset.isSupported(name) ? name : StandardEncodingTranslator.INSTANCE.encodingNameFromLabel(name);
    }

    /** Null if there is no such charset. */
    private static Charset known(String name) {
        try {
            Charset named = name == null ? null : Charset.forName(javaName(name));
            return named == null ? null : Charset.forName(MEANT.getOrDefault(named.name(), named.name()));
        } catch (IllegalArgumentException unknown) {
            return null;
        }
    }
}
