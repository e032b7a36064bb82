package io.tocsin.api.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunbooksTest {
    @TempDir
    Path home;

    private Runbooks runbooks;

    @BeforeEach
    void write() throws IOException {
        Path folder = Files.createDirectories(home.resolve("books/db")).getParent();
        Files.writeString(folder.resolve("backup.md"), "# Backup");
        Files.writeString(folder.resolve("db/restore.md"), "# Restore");
        Files.writeString(folder.resolve("password"), "private");
        Files.writeString(folder.resolve("long.md"), "x".repeat(256 * 1024 + 1));
        Files.writeString(home.resolve("private.md"), "private");
        Files.createSymbolicLink(folder.resolve("out.md"), home.resolve("private.md"));
        Files.createSymbolicLink(folder.resolve("password.md"), folder.resolve("password"));
        Files.createSymbolicLink(folder.resolve("up"), home);
        runbooks = Runbooks.beside(home.resolve("rules"));
    }

    private static String html(String file, String markdown) {
        return new Runbook(file, markdown).html(other -> "?runbook=" + other).strip();
    }

    @Test
    void runbookAndOthersOfItsFolderAreRead() throws Exception {
        assertThat(runbooks.read("./books/backup.md", null)).isEqualTo(new Runbook("backup.md", "# Backup"));
        assertThat(runbooks.read("books/backup.md", "db/restore.md").markdown()).isEqualTo("# Restore");
    }

    @Test
    void alertOpensItsOwnSectionBelowTheIntroduction() throws Exception {
        String down = "## `redis_down`\n\n```sh\n## no heading\n```\n\n### Repair\n\nStart it.\n\n";
        String whole = "# Redis\n\nFirst this.\n\n## No leader?\n\nWait.\n\n" + down + "## Other\n";
        Files.writeString(home.resolve("books/redis.md"), whole);
        String named = "books/redis.md#redis_down";
        assertThat(runbooks.read(named, null).markdown())
                .isEqualTo("# Redis\n\nFirst this.\n\n" + down + "[The whole runbook](redis.md)\n");
        assertThat(runbooks.read(named, "redis.md#no-leader").markdown())
                .contains("Wait.")
                .doesNotContain("Start it.");
        assertThat(runbooks.read(named, "redis.md").markdown()).isEqualTo(whole);
        assertThat(runbooks.read("books/redis.md#renamed", null).markdown()).isEqualTo(whole);
    }

    @Test
    void editedRunbookReplacesTheShippedOneAlsoInAnotherEncoding() throws Exception {
        assertThat(Runbooks.SHIPPED.read("docs/runbooks/disk.md", null).markdown())
                .startsWith("# ");
        Files.writeString(
                Files.createDirectories(home.resolve("docs/runbooks")).resolve("disk.md"),
                "Call Jürgen",
                StandardCharsets.ISO_8859_1);
        assertThat(runbooks.read("docs/runbooks/disk.md", null).markdown()).matches("Call J.rgen");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            books/backup.md     | ../private.md        | a file that ends in .md, in the folder
            books/backup.md     | db/../../private.md  | a file that ends in .md, in the folder
            books/backup.md     | ..\\private.md       | a file that ends in .md, in the folder
            books/backup.md     | /private.md          | a file that ends in .md, in the folder
            books/backup.md     | password             | a file that ends in .md, in the folder
            books/backup.md     | out.md               | symbolic link
            books/backup.md     | up/private.md        | symbolic link
            books/password.md   |                      | symbolic link
            books/../private.md |                      | by a relative path without ..
            books/password      |                      | a file that ends in .md
            books/none.md       |                      | the runbook none.md does not exist
            books/none.md       | backup.md            | the runbook backup.md does not exist
            private.md          | docs/api.md          | the runbook docs/api.md does not exist
            books/long.md       |                      | is too long; allowed: 256 KiB
            """)
    void nothingElseIsRead(String named, String file, String why) {
        assertThatThrownBy(() -> runbooks.read(named, file))
                .isInstanceOf(Runbooks.UnavailableException.class)
                .hasMessageContaining(why)
                .hasMessageNotContaining(home.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.md    | [x](b.md#act)                     | <a href="?runbook=b.md%23act">x</a>
            db/a.md | [x](../b%20c.md)                  | <a href="?runbook=b+c.md">x</a>
            a.md    | [x](https://example.org/?a=1&b=2) | <a href="https://example.org/?a=1&amp;b=2">x</a>
            a.md    | [x](tel:+15550100)                | <a href="tel:+15550100">x</a>
            a.md    | [*x* y](../private.md)            | <em>x</em> y
            a.md    | [x](/etc/private.md)              | x
            a.md    | [x](//example.org/b.md)           | x
            a.md    | [x](javascript:alert(1))          | x
            a.md    | [x](#act)                         | <a href="?runbook=a.md%23act">x</a>
            a.md    | ![x](https://example.org/x.png)   | <a href="https://example.org/x.png">x</a>
            a.md    | ![x](x.png)                       | x
            a.md    | <script>alert(1)</script>         | &lt;script&gt;alert(1)&lt;/script&gt;
            """)
    void linksLeadToTheWebOrStayInTheFolderAndHtmlStaysText(String file, String markdown, String html) {
        assertThat(html(file, markdown)).isEqualTo("<p>" + html + "</p>");
    }

    @Test
    void headingsStandBelowThoseOfThePageAndTablesAreTables() {
        assertThat(html("a.md", "# Disk\n\n| a |\n|---|\n| b |")).contains("<h3>Disk</h3>", "<td>b</td>");
    }

    @Test
    void deepNestingIsShown() {
        assertThat(html("a.md", ">".repeat(50_000) + " quote")).contains("quote");
        assertThat(html("a.md", "*".repeat(50_000) + "word" + "*".repeat(50_000)))
                .contains("word");
    }
}
