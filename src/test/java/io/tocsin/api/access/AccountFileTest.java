package io.tocsin.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads, checks and changes files of users and tokens. */
class AccountFileTest {
    private static final String HASH = "$2a$12$" + "a".repeat(53);
    private static final String SHA = "sha256:" + "0".repeat(64);

    @TempDir
    Path folder;

    private Path write(String text) throws IOException {
        return Files.writeString(folder.resolve("accounts"), text);
    }

    @Test
    void commentsAndSpacesAreIgnored() throws Exception {
        Path file = write("# ours\n\n  ann   responder\t" + HASH + "\n#bob viewer x\n");

        assertThat(AccountFile.users(file).read())
                .containsExactly(java.util.Map.entry("ann", new User("ann", Role.RESPONDER, HASH, List.of())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ann responder                | has 2 words; expected NAME ROLE HASH
            ann responder secret         | the third word is not a bcrypt hash
            ann respnder HASH            | "respnder" is not a role; allowed: ingest, viewer, responder, admin
            _ann viewer HASH             | "_ann" is not a valid name
            ann admin HASH match:team=a  | an admin may do everything, and so takes no matchers
            ann viewer HASH match:team   | matcher: found "team"; allowed: name=value
            ann viewer HASH match:a=1 match:a=2 | no alert can satisfy all of a="1" a="2"
            ann viewer HASH match:a=1 b=2 | has 5 words
            ann viewer HASH more         | has 4 words
            """)
    void wrongLineOfAUserIsReported(String line, String what) throws Exception {
        Path file = write("# one\n" + line.replace("HASH", HASH) + "\n");

        assertThatThrownBy(() -> AccountFile.users(file).read())
                .isInstanceOf(AccountException.class)
                .hasMessageStartingWith(file + ":2: " + what)
                .message()
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop ingest                         | has 2 words
            shop ingest sha256:00               | the third word is not sha256:
            shop ingest SHA expires=soon        | "expires=soon" is not an expiry; expected expires=TIME
            shop ingest SHA match:team=a        | the role ingest may send readings and alerts for any team
            shop ingest SHA until=2027          | "until=2027" is not an expiry
            """)
    void wrongLineOfATokenIsReported(String line, String what) throws Exception {
        Path file = write(line.replace("SHA", SHA));

        assertThatThrownBy(() -> AccountFile.tokens(file).read()).hasMessageStartingWith(file + ":1: " + what);
    }

    @Test
    void duplicateNameIsRefused() throws Exception {
        Path file = write("ann viewer " + HASH + "\nann admin " + HASH + "\n");

        assertThatThrownBy(() -> AccountFile.users(file).read()).hasMessageContaining(":2: ann is defined twice");
    }

    @Test
    void unreadableFileIsRefused() throws Exception {
        Path file = Files.write(folder.resolve("binary"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});

        assertThatThrownBy(() -> AccountFile.users(file).read()).hasMessageContaining("is not UTF-8 text");
        assertThatThrownBy(() -> AccountFile.users(folder).read()).hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> AccountFile.users(folder.resolve("none")).read())
                .isInstanceOf(AccountException.Missing.class)
                .hasMessageContaining("does not exist");
    }

    @Test
    void newFileIsReadableForItsOwnerOnly() throws Exception {
        Path file = folder.resolve("secrets/users");
        AccountFile.users(file).add(new User("ann", Role.ADMIN, HASH, List.of()), "user");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readAllLines(file)).hasSize(2).endsWith("ann admin " + HASH);
        assertThat(file.resolveSibling("users.new")).doesNotExist();
    }

    @Test
    void changeKeepsOtherLinesAndPermissions() throws Exception {
        Path file = write("# ours\nann viewer " + HASH + "  \n\nbob viewer " + HASH + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        AccountFile<User> users = AccountFile.users(file);
        users.add(new User("eve", Role.ADMIN, HASH, List.of()), "user");

        assertThat(users.remove("bob")).isTrue();
        assertThat(users.remove("bob")).isFalse();
        assertThat(Files.readAllLines(file))
                .isEqualTo(List.of("# ours", "ann viewer " + HASH + "  ", "", "eve admin " + HASH));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
        assertThatThrownBy(() -> users.add(new User("ann", Role.ADMIN, HASH, List.of()), "user"))
                .hasMessageContaining("there is a user ann already");
    }

    @Test
    void accountIsRemovedAlthoughAnotherLineHasAMistake() throws Exception {
        Path file = write("ann vewer " + HASH + "\nbob viewer " + HASH + "\n");

        assertThat(AccountFile.users(file).remove("bob")).isTrue();
        assertThat(file).hasContent("ann vewer " + HASH);
    }

    @Test
    void fileThatRootChangesKeepsItsOwner() throws Exception {
        Path file = write("ann viewer " + HASH + "\n");
        assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "only root may give a file away");
        Files.setAttribute(file, "unix:uid", 4711);
        Files.setAttribute(file, "unix:gid", 4712);
        AccountFile.users(file).add(new User("eve", Role.ADMIN, HASH, List.of()), "user");

        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(4711);
        assertThat(Files.getAttribute(file, "unix:gid")).isEqualTo(4712);
    }

    @Test
    void firstFileThatRootWritesBelongsToTheOwnerOfTheFolder() throws Exception {
        assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "only root may give a file away");
        Files.setAttribute(folder, "unix:uid", 4711);
        Files.setAttribute(folder, "unix:gid", 4712);
        Path file = folder.resolve("users");
        AccountFile.users(file).add(new User("eve", Role.ADMIN, HASH, List.of()), "user");

        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(4711);
        assertThat(Files.getAttribute(file, "unix:gid")).isEqualTo(4712);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void symbolicLinkIsKept() throws Exception {
        Path real = write("ann viewer " + HASH + "\n");
        Path link = Files.createSymbolicLink(folder.resolve("link"), real);
        AccountFile.users(link).remove("ann");

        assertThat(link).isSymbolicLink();
        assertThat(Files.readString(real).strip()).isEmpty();
    }

    @Test
    void concurrentChangeIsRefused() throws Exception {
        Path file = write("ann viewer " + HASH + "\n");
        Files.createFile(folder.resolve("accounts.new"));

        assertThatThrownBy(() -> AccountFile.users(file).remove("ann"))
                .hasMessageContaining("accounts.new exists: another process is changing the accounts");
        assertThat(AccountFile.users(file).read()).containsOnlyKeys("ann");
    }

    @Test
    void onlyTheHashOfATokenIsStored() throws Exception {
        String secret = Token.newSecret("shop");
        Instant end = Instant.parse("2027-01-31T00:00:00Z");
        Token token = Token.of(secret, "shop", Role.INGEST, end, List.of());
        Path file = folder.resolve("tokens");
        AccountFile.tokens(file).add(token, "token");

        assertThat(Files.readString(file)).doesNotContain(secret.substring(12));
        assertThat(AccountFile.tokens(file).read().get("shop")).isEqualTo(token);
        assertThat(Token.nameOf(secret)).isEqualTo("shop");
        assertThat(token.matches(secret)).isTrue();
        assertThat(token.matches(secret + "x")).isFalse();
        assertThat(token.matches(Token.newSecret("shop"))).isFalse();
        assertThat(token.expired(end.minusMillis(1))).isFalse();
        assertThat(token.expired(end)).isTrue();
    }
}
