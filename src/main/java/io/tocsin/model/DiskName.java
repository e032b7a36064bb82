package io.tocsin.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds what a disk is called among the labels of its reading. Any other label, such as {@code team=db}, is no name. */
public final class DiskName {
    private static final List<String> LABELS = List.of(
            "mount",
            "mountpoint",
            "mount_point",
            "path",
            "volume",
            "drive",
            "filesystem",
            "partition",
            "device",
            "disk");

    private DiskName() {}

    /** The mount, or else the device; empty if no label has either. */
    public static Optional<String> of(Map<String, String> labels) {
        return label(labels).map(labels::get);
    }

    /** The label that has the name. */
    static Optional<String> label(Map<String, String> labels) {
        return LABELS.stream().filter(labels::containsKey).findFirst();
    }
}
