package io.tocsin.it.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.DebianPackage;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The real Alertmanager, for tests that run it beside Tocsin. */
final class AlertmanagerProgram {
    private AlertmanagerProgram() {}

    /** Starts it in a folder, on a {@code host:port}, and waits until it is ready. */
    static ChildProcess start(Path folder, Path configuration, String address) throws IOException {
        ChildProcess process = new ChildProcess(
                folder.resolve("alertmanager.log"),
                List.of(
                        in(folder).toString(),
                        "--config.file=" + configuration,
                        "--storage.path=" + folder.resolve("alertmanager"),
                        "--web.listen-address=" + address,
                        "--cluster.listen-address="));
        await().ignoreExceptions()
                .until(() -> new HttpCaller("http://" + address)
                                .get("/api/v2/status")
                                .status()
                        == 200);
        return process;
    }

    /** Imports its file into a folder, and returns an appliance with the result, which is not started yet. */
    static LocalAppliance imported(Path folder, Path configuration) throws IOException {
        Path imported = folder.resolve("imported");
        var result = LocalAppliance.command(
                Map.of(), "import", configuration.toString(), imported.toString(), "--amtool-sets=0");
        assertThat(result.code()).as("%s", result).isZero();
        return new LocalAppliance(folder.resolve("tocsin"), imported.resolve("rules"))
                .config(Files.readString(imported.resolve("config/tocsin.yaml")));
    }

    /**
     * A copy of the program, which must run in the given folder. Debian's build reads its templates from where the package would be
     * installed, and has no option for that. The copy has a relative path of the same length instead.
     */
    static Path in(Path folder) throws IOException {
        Path program = DebianPackage.program("/usr/bin/prometheus-alertmanager", "prometheus-alertmanager");
        String templates = "share/prometheus/alertmanager";
        Path copies = Files.createDirectories(folder.resolve("root").resolve(templates));
        for (String name : List.of("default.tmpl", "email.tmpl")) {
            Files.copy(program.getParent().resolveSibling(templates).resolve(name), copies.resolve(name));
        }
        String relocated = Files.readString(program, StandardCharsets.ISO_8859_1)
                .replace("/usr/" + templates, "root/" + templates);
        Path copy =
                Files.writeString(folder.resolve("prometheus-alertmanager"), relocated, StandardCharsets.ISO_8859_1);
        return Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(program));
    }
}
