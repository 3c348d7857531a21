package io.otedama.pool.console;

import java.io.File;

/** The parts of a command line that is printed for the operator to paste. */
public final class ShellCommand {
    private ShellCommand() {}

    /** Returns the program in the form in which this process was started. */
    public static String program() {
        String startScript = System.getProperty("otedama.command");
        if (startScript != null) {
            return quote(startScript);
        }
        String classPath = System.getProperty("java.class.path", "");
        boolean isJar = classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator);
        return isJar ? "java -jar " + quote(classPath) : "otedama";
    }

    /** Uses double quotes, which Windows shells understand too. */
    public static String quote(String path) {
        return path.matches("(?s).*[ '()&;].*") ? '"' + path + '"' : path;
    }
}
