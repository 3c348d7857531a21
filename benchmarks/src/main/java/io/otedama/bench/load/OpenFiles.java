package io.otedama.bench.load;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;

/** The system's limit of open files, which is one of connections. */
public final class OpenFiles {
    /** Files that the process has open besides its connections. */
    private static final int OTHERS = 200;

    private OpenFiles() {}

    /**
     * Whether so many connections fit.
     *
     * @param option that asked for them
     * @param wrong hears when they do not
     */
    public static void check(String option, int connections, Consumer<String> wrong) {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        if (connections > limit - OTHERS) {
            wrong.accept(option + ": " + connections + " connections do not fit into the limit of " + limit
                    + " open files (ulimit -n); use several processes");
        }
    }
}
