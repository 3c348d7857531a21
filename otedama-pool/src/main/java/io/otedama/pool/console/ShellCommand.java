package io.otedama.pool.console;

import io.otedama.operation.PrintedCommand;
import java.io.File;

/** The name of this program in a command that is printed for the operator to paste. */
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

    /** PowerShell does not run a quoted program, so a backslash alone is no reason to quote on Windows. */
    private static String quote(String path) {
        String portable = path.replace(File.separatorChar, '/');
        return PrintedCommand.quote(portable).equals(portable) ? path : PrintedCommand.quote(path);
    }
}
