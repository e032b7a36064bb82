package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.notify.mail.MailSettings;
import io.tocsin.notify.mail.MailSettings.Address;
import io.tocsin.notify.mail.MailSettings.Encryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Receivers of type {@code mail}. */
class MailConfigTest {
    @TempDir
    Path folder;

    private LoadedConfig load(String receiver) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), "receivers: {mail: {" + receiver + "}}\n");
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
    }

    private static MailSettings mail(LoadedConfig config) {
        return (MailSettings) config.settings().receivers().get(1);
    }

    @Test
    void serverSenderAndRecipientAreEnough() throws Exception {
        MailSettings mail =
                mail(load("server: \"mx:587\", from: 'Tocsin <a@b.org>', to: ['\"Ann, Ops\" <c@d.org>', e@f.org]"));
        assertThat(mail.server()).isEqualTo(new MailSettings.Server("mx", 587, Encryption.STARTTLS, null));
        assertThat(mail.login()).isNull();
        assertThat(mail.from()).isEqualTo(new Address("Tocsin", "a@b.org"));
        assertThat(mail.to()).containsExactly(new Address("Ann, Ops", "c@d.org"), new Address("", "e@f.org"));
        assertThat(mail.link()).isEqualTo("http://127.0.0.1:8626");
    }

    @Test
    void oneRecipientNeedsNoBrackets() throws Exception {
        assertThat(mail(load("server: \"mx:587\", from: a@b.org, to: c@d.org")).to())
                .containsExactly(new Address("", "c@d.org"));
    }

    @ParameterizedTest
    @CsvSource({"mx:465, TLS", "mx:25, STARTTLS", "localhost:25, NONE", "127.0.0.1:465, TLS"})
    void encryptionFollowsFromTheServer(String server, Encryption encryption) throws Exception {
        MailSettings mail = mail(load("server: \"" + server + "\", from: a@b.org, to: [c@d.org]"));
        assertThat(mail.server().encryption()).isEqualTo(encryption);
    }

    @Test
    void relayWithoutALogInNeedsNoEncryption() throws Exception {
        MailSettings mail = mail(load("server: \"relay:25\", encryption: none, from: a@b.org, to: c@d.org"));
        assertThat(mail.server().encryption()).isEqualTo(Encryption.NONE);
    }

    @Test
    void microsoft365NeedsATenantInPlaceOfThePassword() throws Exception {
        String receiver = "server: \"smtp.office365.com:587\", from: a@b.org, to: [c@d.org], user: a@b.org, ";
        assertThat(load(receiver + "password: p").warnings().toString()).contains("replace it by oauth");
        assertThat(mail(load(receiver + "oauth: {tenant: b.org, client_id: c, client_secret: s}"))
                        .login()
                        .oauth()
                        .tokenUrl())
                .isEqualTo("https://login.microsoftonline.com/b.org/oauth2/v2.0/token");
    }

    @Test
    void passwordIsNeverShown() throws Exception {
        LoadedConfig config = load("server: \"mx:587\", from: a@b.org, to: [c@d.org], user: u, password: SECRETMARK");
        assertThat(mail(config).login().password().reveal()).isEqualTo("SECRETMARK");
        assertThat(config.values().toString() + config.settings()).doesNotContain("SECRETMARK");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            from: a@b.org                    | .server: is missing; write host:port of the mail server, such as smtp.example.org:587
            server: mx                       | .server: is not host:port; write the port too, such as smtp.example.org:587
            server: "mx:25", encryption: ssl | .encryption: unknown value ssl; allowed: starttls, tls, none
            server: "mx:25", encryption: none, user: u | .encryption: none would send the log-in to another host unencrypted
            server: "mx:25", ca: none.pem    | .ca: names a file that does not exist or cannot be read; it must be a PEM file
            password: p                      | .user: is missing; a password needs one
            user: u                          | .password: is missing; write it, or name a file in password_file
            oauth: {tenant: t}               | .oauth.client_id: is missing; write the id of the application
            oauth: {tenant: t}               | .user: is missing; write the address of the mailbox that sends
            oauth: {tenant: "a/b"}           | .oauth.tenant: is not a tenant
            oauth: {tenant: t}, password: p  | .oauth: set either password or oauth, not both
            oauth: {client_id: c}            | .oauth: names no provider
            oauth: {tenat: t}                | .oauth.tenat: unknown key
            oauth: {service_account: "{}"}   | .oauth.service_account: lacks client_email or private_key
            oauth: {token_url: "http://h/t"} | .oauth.token_url:
            from: ann                        | .from: "ann" is not a mail address; write ann@example.org or Ann <ann@example.org>
            to: ["a@b.org, c@d.org"]         | .to: "a@b.org, c@d.org" is not a mail address; write ann@example.org or Ann <ann@example.org>
            to: ["a@b.org\\r\\nDATA"]        | .to: "a@b.org\\r\\nDATA" is not a mail address
            to: [a@b.org, a@b.org]           | .to: lists a@b.org more than once
            recipients: [a@b.org]            | .recipients: unknown key
            """)
    void mistakesAreNamed(String receiver, String problem) {
        ConfigProblems problems = catchThrowableOfType(ConfigProblems.class, () -> load(receiver));
        assertThat(problems).hasMessageContaining("receivers.mail" + problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{type: mail}", "{server: \"mx:25\", from: a@b.org, to: [c, d]}"})
    void severalMistakesLeaveOutThisReceiverAlone(String receiver) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "receivers: {mail: " + receiver + ", slack: {url: \"https://h/x\"}}\n");
        Settings settings = ConfigLoader.loadValidParts(file, Map.of(), Map.of(), Overrides.NONE)
                .settings();
        assertThat(settings.receivers()).extracting("name").containsExactly("log", "slack");
    }
}
