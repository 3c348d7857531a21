package io.otedama.bench.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Runs external programs to completion for a measurement. */
public final class Programs {
    private Programs() {}

    /** A program of the JDK that runs this process. */
    public static String ofJdk(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /**
     * What a program writes to both streams.
     *
     * @throws IOException when there is no such program, or it fails
     */
    public static String output(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.onExit().join().exitValue();
        if (code != 0) {
            throw new IOException(command.get(0) + " exited with code " + code + ": " + output);
        }
        return output;
    }
}
