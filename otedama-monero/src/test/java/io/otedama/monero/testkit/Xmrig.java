package io.otedama.monero.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A real xmrig on one thread, configured to connect only to a pool on loopback and to leave the CPU's settings alone. */
public final class Xmrig implements AutoCloseable {
    private final Process process;
    private final Thread shutdownHook = new Thread(this::kill, "xmrig-last-resort");

    /** Returns the program that the environment variable {@code OTEDAMA_XMRIG} names. */
    public static Optional<Path> program() {
        return Optional.ofNullable(System.getenv("OTEDAMA_XMRIG"))
                .filter(path -> !path.isBlank())
                .map(Path::of);
    }

    public Xmrig(Path program, Path directory, int port, String user) throws IOException {
        String settings = String.join("\n", MoneroSamples.lines("xmrig-config.json"))
                .replace("PORT", Integer.toString(port))
                .replace("USER", user);
        Path file = Files.writeString(directory.resolve("xmrig.json"), settings);
        process = new ProcessBuilder(program.toString(), "--config=" + file)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("xmrig.log").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    private void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
}
