package io.otedama.bench.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Runs external programs to completion for a measurement. */
public final class Programs {
    private Programs() {}

    /** Returns the path of a tool in the JDK that runs this process. */
    public static String ofJdk(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /**
     * Runs a program and returns its combined standard output and error.
     *
     * @throws IOException if the program does not exist, or fails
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
