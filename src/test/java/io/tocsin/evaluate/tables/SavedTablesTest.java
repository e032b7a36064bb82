package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A limit table that a spreadsheet opened and saved means the same as before. */
class SavedTablesTest {
    private static final String TABLE = """
            # Limits, and why
            # a comment, with a comma

            metric,node,direction,limit,clear,hold,severity,runbook
            queue_depth,batch-*,max,10000,8000.5,5m,warning,docs/x.md
            certificate_days_left,*,min,0.5,,10m,warning,"none: one, two"
            """;

    @TempDir
    Path folder;

    private List<String> rules(String text, Charset encoding) throws IOException {
        Files.write(folder.resolve("LIMITS.CSV"), text.getBytes(encoding));
        RuleFolder read = RuleFolder.read(folder, false);
        assertThat(read.problems()).isEmpty();
        RuleFiles files = new RuleFiles(read.texts());
        assertThat(files.errors()).as(text).isEmpty();
        return files.rules().values().stream()
                .map(RuleInfo::text)
                .map(row -> row.replace("\"", ""))
                .toList();
    }

    private static String separatedBy(char separator) {
        return TABLE.lines()
                .map(line -> CsvReader.row(line, ',').values().stream()
                        .map(cell -> cell.indexOf(separator) < 0 ? cell : '"' + cell + '"')
                        .collect(Collectors.joining(String.valueOf(separator))))
                .collect(Collectors.joining("\r\n"));
    }

    @Test
    void savedTableMeansTheSame() throws IOException {
        List<String> before = rules(TABLE, StandardCharsets.UTF_8);
        assertThat(before).hasSize(2);
        assertThat(rules("\ufeff" + TABLE.replace("\n", "\r\n"), StandardCharsets.UTF_8))
                .as("Windows")
                .isEqualTo(before);
        assertThat(rules(TABLE.replace("\n", ",,,,,,,\n"), StandardCharsets.UTF_8))
                .as("empty cells at the end of every line, and rows of them")
                .isEqualTo(before);
        assertThat(rules("sep=;\r\n" + separatedBy(';'), StandardCharsets.UTF_8))
                .as("semicolons, declared")
                .isEqualTo(before);
        assertThat(rules(separatedBy(';').replace("0.5", "0,5").replace("8000.5", "8.000,5"), StandardCharsets.UTF_8))
                .as("semicolons and decimal commas")
                .isEqualTo(before);
        assertThat(rules("\ufeff" + separatedBy('\t'), StandardCharsets.UTF_16LE))
                .as("Unicode text")
                .isEqualTo(before);
        assertThat(rules(TABLE.replaceAll("(?m)^#(.*)$", "\"#$1\""), StandardCharsets.UTF_8))
                .as("comments in quotes")
                .isEqualTo(before);
    }
}
