package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvReaderTest {
    @Test
    void quotedValueMayHoldCommasQuotesAndLineBreaks() throws IOException {
        CsvReader reader = new CsvReader(new StringReader("a, \"b,\"\"c\"\"\nd\" ,\n\n , \"\"\nx"), ',', 1);
        assertThat(reader.next().values()).containsExactly("a", "b,\"c\"\nd", "");
        assertThat(reader.line()).isEqualTo(1);
        assertThat(reader.next().values()).containsExactly("", "");
        assertThat(reader.line()).as("the empty row is skipped").isEqualTo(4);
        assertThat(reader.next().values()).containsExactly("x");
        assertThat(reader.next()).isNull();
    }

    @Test
    void valueBeginsAtItsFirstCharacterOrQuote() {
        assertThat(CsvReader.row("a,  b, \"c\",,", ',').starts()).isEqualTo(List.of(0, 4, 7, 11, 12));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a,b \"c\" | INSIDE_VALUE | 4 | b \"c\"",
                "a,\"b\" c | TEXT_AFTER_QUOTES | 6 | b c",
                "a,\"b,c | NOT_CLOSED | 2 | b,c"
            })
    void quoteOutOfPlaceIsTakenAsTextAndReported(String row, CsvReader.FlawKind kind, int at, String value) {
        CsvReader.Row read = CsvReader.row(row, ',');
        assertThat(read.flaw()).isEqualTo(new CsvReader.Flaw(kind, at));
        assertThat(read.values()).containsExactly("a", value);
    }
}
