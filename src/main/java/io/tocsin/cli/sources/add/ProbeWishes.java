package io.tocsin.cli.sources.add;

import io.tocsin.cli.output.Exit;
import io.tocsin.collect.probe.StartTls;
import io.tocsin.connect.ClientTls;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.model.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The options of {@code add} for probes; each is null if it was not given.
 *
 * @param port the TCP port that is probed on each host
 * @param starttls the protocol in which that port is asked for TLS
 * @param status the one that each page must return
 * @param ca the authority of the certificates, PEM
 * @param texts what each page must and must not contain; never null
 */
public record ProbeWishes(Integer port, String starttls, Integer status, Path ca, TextWishes texts) {
    /** Returns itself, or ends the command if an option is invalid or applies to none of the addresses. */
    public ProbeWishes checked(List<Address> addresses) {
        require(port == null || port >= 1 && port <= 65_535, "--port " + port + ": is no port; allowed: 1 to 65535");
        require(
                starttls == null || StartTls.named(starttls).isPresent(),
                "--starttls " + Text.quoted(String.valueOf(starttls), 40)
                        + ": is no known protocol; allowed: smtp, imap or postgres");
        require(
                starttls == null || port != null,
                "--starttls needs --port, as in ./tocsin add mail --port 587 --starttls smtp");
        require(
                status == null || status >= 100 && status <= 599,
                "--status " + status + ": is no status; allowed: 100 to 599");
        require(
                ca == null || Files.isRegularFile(ca) && Files.isReadable(ca),
                "--ca " + ca + ": is no file that can be read");
        require(
                port == null || addresses.stream().anyMatch(this::probesPortOf),
                "--port needs a host without a port, as in ./tocsin add printer --port 631");
        require(
                status == null || addresses.stream().anyMatch(Address.Page.class::isInstance),
                "--status needs the URL of a page");
        require(
                ca == null || addresses.stream().anyMatch(this::hasCaFor),
                "--ca needs a URL with https://, or --starttls");
        checkText("--contains", texts.contains(), addresses);
        checkText("--not-contains", texts.notContains(), addresses);
        require(
                texts.contains() == null
                        || texts.notContains() == null
                        || !texts.contains().contains(texts.notContains()),
                "--contains has the text of --not-contains in it, so no page could pass");
        return this;
    }

    private static void checkText(String option, String text, List<Address> addresses) {
        if (text != null) {
            require(
                    !text.isBlank(),
                    option + " is empty; write the text in quotes, as in " + option + " \"two words\"");
            require(addresses.stream().anyMatch(Address.Page.class::isInstance), option + " needs the URL of a page");
        }
    }

    /** Ends the command unless a probe can use the authority, as one that cannot start raises a critical alert. Blocks. */
    void checkCa(Connector connector) {
        if (ca == null) {
            return;
        }
        try {
            ClientTls.read(connector.vertx(), new ClientTlsSettings(ca, null, null, null));
        } catch (IOException unusable) {
            throw Exit.failure("--ca " + ca
                    + ": has no valid certificate; expected PEM, which begins with -----BEGIN CERTIFICATE-----"
                    + ConfigEdit.UNCHANGED);
        }
    }

    boolean probesPortOf(Address address) {
        return port != null && address instanceof Address.Host host && host.port() == 0;
    }

    boolean hasCaFor(Address address) {
        return ca != null
                && (address instanceof Address.Page page
                        ? "https".equalsIgnoreCase(page.url().getScheme())
                        : starttls != null && probesPortOf(address));
    }

    private static void require(boolean condition, String mistake) {
        if (!condition) {
            throw Exit.failure(mistake + ConfigEdit.UNCHANGED);
        }
    }
}
