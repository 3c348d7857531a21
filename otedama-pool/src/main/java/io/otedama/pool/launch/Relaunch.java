package io.otedama.pool.launch;

import com.sun.jna.NativeLibrary;
import com.sun.jna.StringArray;
import io.otedama.annotation.Internal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Replaces this process with a JVM that has the pool's {@link JvmOptions}, through {@code execv}. The process ID,
 * standard streams, environment and working directory stay the same, and no second JVM remains. It requires HotSpot on
 * Linux with glibc.
 */
@Internal
public final class Relaunch {
    private static final Path PROCESS = Path.of("/proc/self");

    /** glibc's default is eight arenas per core, each of which keeps the memory that was freed in it. */
    private static final String MALLOC_ARENAS = "2";

    private Relaunch() {}

    /** Returns only if this JVM is to be kept or cannot be replaced. The pool then runs in it, and uses more memory. */
    public static void withPoolOptions() {
        try {
            Optional<List<String>> command = JvmOptions.addTo(
                    commandLine(), System.getenv(), Runtime.getRuntime().maxMemory());
            if (command.isPresent() && isHotSpotOnGlibc()) {
                exec(command.get());
            }
        } catch (IOException | LinkageError | RuntimeException e) {
            return; // not Linux, or the temporary directory does not allow native libraries
        }
    }

    private static List<String> commandLine() throws IOException {
        List<String> terminated = List.of(read("cmdline").split("\0", -1));
        return terminated.subList(0, terminated.size() - 1);
    }

    private static boolean isHotSpotOnGlibc() throws IOException {
        String libraries = read("maps");
        return System.getProperty("java.vm.name", "").endsWith("Server VM")
                && (libraries.contains("/libc.so.6") || libraries.contains("/libc-2."));
    }

    /** Latin-1 maps every byte to one character and back, so arguments survive in any locale. */
    private static String read(String file) throws IOException {
        return Files.readString(PROCESS.resolve(file), StandardCharsets.ISO_8859_1);
    }

    private static void exec(List<String> command) throws IOException {
        String java = PROCESS.resolve("exe").toRealPath().toString();
        // otherwise JNA creates a cache directory in the user's home
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        NativeLibrary libc = NativeLibrary.getProcess();
        libc.getFunction("setenv").invokeInt(new Object[] {"MALLOC_ARENA_MAX", MALLOC_ARENAS, /* overwrite */ 0});
        StringArray arguments = new StringArray(command.toArray(String[]::new), StandardCharsets.ISO_8859_1.name());
        libc.getFunction("execv").invokeInt(new Object[] {java, arguments});
    }
}
