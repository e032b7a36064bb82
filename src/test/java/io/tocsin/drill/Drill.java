package io.tocsin.drill;

import io.tocsin.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each drill a {@link Lab}. Its commands find free ports in {@code $PORT}, {@code $OTHER} and {@code $METRICS}. */
abstract class Drill {
    final int port = FreePorts.free();
    final int other = FreePorts.free();
    final int metrics = FreePorts.free();
    Lab lab;

    @BeforeEach
    void openLab(@TempDir Path folder) throws IOException {
        lab = new Lab(folder).set("PORT", port).set("OTHER", other).set("METRICS", metrics);
    }

    @AfterEach
    void closeLab() {
        lab.close();
    }

    /** Records the page at {@code $METRICS} of a drill that runs some Debian packages. */
    Recorder record(String... packages) {
        return new Recorder(lab, lab.versions(packages), metrics, "/metrics");
    }

    /** Sets {@code $CONDA} to the environment of a package from conda-forge, and returns the package's name and version. */
    String conda(String name) {
        return lab.set("CONDA", Path.of(System.getProperty("tocsin.conda", "/opt/drills"), name))
                .run("cd $CONDA/conda-meta && ls " + name + "-[0-9]*.json | cut -d- -f1,2 | tr - ' '");
    }
}
