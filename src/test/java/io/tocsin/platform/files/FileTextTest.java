package io.tocsin.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileTextTest {
    private static final String TEXT = "Gr\u00fc\u00dfe \ud83d\udea8\n2";

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void encodingIsRecognizedByItsMark(String encoding, boolean marked) throws IOException {
        byte[] bytes = ((marked ? "\ufeff" : "") + TEXT).getBytes(Charset.forName(encoding));
        assertThat(FileText.decode(bytes)).isEqualTo(TEXT);
        assertThat(FileText.beginning(bytes)).isEqualTo(TEXT);
        try (BufferedReader lines = new BufferedReader(FileText.reader(new ByteArrayInputStream(bytes)))) {
            assertThat(String.join("\n", lines.lines().toList())).isEqualTo(TEXT);
        }
    }

    @Test
    void fileMayBeEmptyOrCutOff() throws IOException {
        assertThat(FileText.decode(new byte[0])).isEmpty();
        assertThat(FileText.beginning(new byte[0])).isEmpty();
        byte[] cut = {(byte) 0xff, (byte) 0xfe, 'a', 0, 'b'};
        assertThat(FileText.beginning(cut)).isEqualTo("a\ufffd");
        assertThatThrownBy(() -> FileText.decode(cut)).hasMessage("not UTF-8 text: byte 0x62 in line 1");
    }

    @Test
    void otherEncodingIsNamedWithItsPlace() {
        byte[] bytes = "a\nbb\u00fc".getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> FileText.decode(bytes))
                .isInstanceOfSatisfying(FileText.UnknownEncodingException.class, fault -> {
                    assertThat(fault.line()).isEqualTo(2);
                    assertThat(fault.column()).isEqualTo(3);
                })
                .hasMessage("not UTF-8 text: byte 0xfc in line 2");
        assertThatThrownBy(
                        () -> FileText.reader(new ByteArrayInputStream(bytes)).transferTo(Writer.nullWriter()))
                .isInstanceOf(CharacterCodingException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"geheim", "\ufeffgeheim", " geheim\r\n", "\u00a0geheim\u200b\n\n", "\tgeheim\0"})
    void valueIsWithoutWhatStandsAroundIt(String file) throws IOException {
        assertThat(FileText.value(file.getBytes(StandardCharsets.UTF_8))).isEqualTo("geheim");
        assertThat(FileText.value(("\ufeff" + file).getBytes(StandardCharsets.UTF_16LE)))
                .isEqualTo("geheim");
    }

    @Test
    void blanksInsideAValueStay() {
        assertThat(FileText.value(" two words ")).isEqualTo("two words");
        assertThat(FileText.value(" \r\n")).isEmpty();
    }
}
