package io.otedama.examples;

import io.otedama.pool.PluginFolder;
import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.jar.JarFile;

/**
 * The launcher agent of the runnable jar. It adds the plug-ins next to the jar to the class path, and then those in the
 * directory that the variable {@code POOL_PLUGINS} names, which in the container image is on the data volume.
 */
public final class LauncherAgent {
    private LauncherAgent() {}

    /** Called by the JVM before {@code main}. */
    public static void agentmain(String arguments, Instrumentation instrumentation) throws URISyntaxException {
        PluginFolder.agentmain(arguments, instrumentation);
        String directory = System.getenv("POOL_PLUGINS");
        if (directory != null && !directory.isEmpty()) {
            addJars(new File(directory).getAbsoluteFile(), instrumentation);
        }
    }

    private static void addJars(File directory, Instrumentation instrumentation) {
        File[] jars = directory.listFiles((parent, name) -> name.endsWith(".jar"));
        if (jars == null) {
            if (directory.exists()) { // A mounted volume need not have the directory.
                warn(directory + " is not a readable directory; no plug-ins are loaded from it");
            }
            return;
        }
        Arrays.sort(jars);
        for (File jar : jars) {
            try {
                instrumentation.appendToSystemClassLoaderSearch(new JarFile(jar));
                // Child processes are started with this property, which the JVM does not update.
                System.setProperty("java.class.path", System.getProperty("java.class.path") + File.pathSeparator + jar);
            } catch (IOException e) {
                warn(jar + " cannot be read and is skipped: " + e.getMessage());
            }
        }
    }

    private static void warn(String message) {
        System.err.println("otedama-pool: " + message);
    }
}
