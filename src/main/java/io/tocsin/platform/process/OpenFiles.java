package io.tocsin.platform.process;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The file descriptors of this process. */
public final class OpenFiles {
    private OpenFiles() {}

    /** How many files and sockets it may have open; {@link Long#MAX_VALUE} if the system names no limit. */
    public static long limit() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
        return limit > 0 ? limit : Long.MAX_VALUE;
    }
}
