package io.tocsin.cli.admin.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a backup contains: the file {@code manifest.json} in it.
 *
 * @param format the version of the layout; a higher one cannot be read
 * @param version the version of Tocsin that made it
 * @param created when, such as {@code 2026-01-02T03:04:05Z}
 * @param files every other file in the backup
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Manifest(int format, String version, String created, List<Entry> files) {
    static final String NAME = "manifest.json";
    static final int FORMAT = 1;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_BYTES = 64 << 20;

    Manifest {
        files = List.copyOf(files);
        if (Stream.of(version, created).anyMatch(text -> text == null || text.length() > 100)) {
            throw new IllegalArgumentException("no version or time");
        }
    }

    /**
     * A file in a backup.
     *
     * @param name its name there, which says what it is; see {@link FileLocations}
     * @param bytes its size
     * @param sha256 its checksum, in hexadecimal digits
     * @param mode its permissions, such as {@code rw-r--r--}
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Entry(String name, long bytes, String sha256, String mode) {
        Entry {
            if (name == null || sha256 == null || mode == null || !mode.matches("([r-][w-][x-]){3}")) {
                throw new IllegalArgumentException("an incomplete entry");
            }
        }
    }

    static Manifest read(InputStream in) throws IOException {
        return JSON.readValue(in.readNBytes(MAX_BYTES), Manifest.class);
    }

    byte[] json() throws IOException {
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this).getBytes(StandardCharsets.UTF_8);
    }
}
