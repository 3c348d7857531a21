package io.otedama.examples;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Arrays;
import java.util.jar.JarFile;

/**
 * The launcher agent of the runnable jar. It adds the jars in the {@code plugins} directory next to that jar to the
 * class path, and then those in the directory that the variable {@code POOL_PLUGINS} names.
 */
public final class LauncherAgent {
    private static final String CLASS_PATH = "java.class.path";

    private LauncherAgent() {}

    /** Called by the JVM before {@code main}, when the class path is still only the runnable jar. */
    public static void agentmain(String unused, Instrumentation instrumentation) throws IOException {
        // A class from a class data archive has no code source location once its jar has moved.
        File jar = new File(System.getProperty(CLASS_PATH)).getCanonicalFile();
        addJars(new File(jar.getParentFile(), "plugins"), instrumentation);
        String directory = System.getenv("POOL_PLUGINS");
        if (directory != null && !directory.isEmpty()) {
            addJars(new File(directory).getAbsoluteFile(), instrumentation);
        }
    }

    private static void addJars(File directory, Instrumentation instrumentation) {
        File[] jars = directory.listFiles((parent, name) -> name.endsWith(".jar"));
        if (jars == null) {
            if (directory.exists()) {
                warn(directory + " is not a readable directory; no plug-ins are loaded");
            }
            return;
        }
        Arrays.sort(jars);
        for (File jar : jars) {
            try {
                instrumentation.appendToSystemClassLoaderSearch(new JarFile(jar));
                // Child processes are started with this property, which the JVM does not update.
                System.setProperty(CLASS_PATH, System.getProperty(CLASS_PATH) + File.pathSeparator + jar);
            } catch (IOException e) {
                warn(jar + " cannot be read and is skipped: " + e.getMessage());
            }
        }
    }

    private static void warn(String message) {
        System.err.println("otedama-pool: " + message);
    }
}
