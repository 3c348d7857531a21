package io.otedama.testkit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line of a short-lived JVM that a test starts. */
public final class QuickJvm {
    /** The launcher of the JDK that runs the tests. */
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** As for the tests' own JVMs: the optimising compiler and bytecode verification cost more than they save. */
    private static final List<String> LAUNCH = List.of(
            JAVA,
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    private QuickJvm() {}

    /** Returns a modifiable command line that ends with these arguments. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(LAUNCH);
        command.addAll(List.of(arguments));
        return command;
    }

    /** Like {@link #command}, with the tests' class path. */
    public static List<String> onTestClassPath(String... arguments) {
        List<String> command = command("-cp", System.getProperty("java.class.path"));
        command.addAll(List.of(arguments));
        return command;
    }
}
