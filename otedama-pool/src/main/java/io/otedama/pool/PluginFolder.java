package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Providers;
import io.otedama.payout.PayoutScheme;
import io.otedama.plugin.ListenerPlugin;
import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.MetricsPlugin;
import io.otedama.pool.input.Problems;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorkSource;
import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.jar.JarFile;

/**
 * Adds the jars in the {@code plugins} directory next to the runnable jar to the class path, and then those in the
 * directory that the variable {@code POOL_PLUGINS} names. The jar's manifest names this class
 * as its launcher agent, so it runs before {@code main}.
 */
public final class PluginFolder {
    private static final String FOLDER = "plugins";
    private static final String FOLDER_VARIABLE = "POOL_PLUGINS";

    private static final List<Class<?>> PLUGIN_TYPES = List.of(
            PayoutScheme.class,
            ProofOfWork.class,
            ProofOfWorkSource.class,
            LoginPlugin.class,
            ListenerPlugin.class,
            MetricsPlugin.class);

    private PluginFolder() {}

    /**
     * Adds the plug-in jars to the class path. This has to be an agent, because there is no other way to extend the
     * class path of {@code java -jar}.
     */
    public static void agentmain(String unused, Instrumentation instrumentation) throws IOException {
        // The class path is still only the runnable jar. A class from a class data archive has no code source to ask.
        Path jar = Path.of(System.getProperty("java.class.path")).toRealPath();
        addJars(jar.resolveSibling(FOLDER), instrumentation::appendToSystemClassLoaderSearch);
        String further = System.getenv(FOLDER_VARIABLE);
        if (further != null && !further.isEmpty()) {
            addJars(Path.of(further).toAbsolutePath(), instrumentation::appendToSystemClassLoaderSearch);
        }
    }

    /**
     * Adds each jar to the class loader and to {@code java.class.path}. The JVM does not update that property itself,
     * and the child processes of {@code demo --members} are started with it.
     */
    static void addJars(Path folder, Consumer<JarFile> classLoader) {
        for (Path plugin : jarsIn(folder)) {
            try {
                classLoader.accept(new JarFile(plugin.toFile()));
                System.setProperty(
                        "java.class.path", System.getProperty("java.class.path") + File.pathSeparator + plugin);
            } catch (IOException e) {
                warn(unreadableMessage(plugin, e));
            }
        }
    }

    private static String unreadableMessage(Path plugin, IOException e) {
        return plugin + " cannot be read and is skipped: " + e.getMessage();
    }

    /**
     * Returns a warning for each unreadable plug-in jar on the class path. If a plug-in directory is named
     * with {@code -cp}, the JVM silently skips such jars.
     */
    static List<String> unreadableJarWarnings(String classPath) {
        List<String> warnings = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            Path jar = entry.endsWith(".jar") ? Path.of(entry).toAbsolutePath() : null;
            if (jar != null && jar.resolveSibling("").endsWith(FOLDER)) {
                try {
                    new JarFile(jar.toFile()).close();
                } catch (IOException e) {
                    warnings.add(unreadableMessage(jar, e));
                }
            }
        }
        return warnings;
    }

    /** Returns the jars in a directory, in alphabetical order. */
    private static Set<Path> jarsIn(Path folder) {
        TreeSet<Path> jars = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
            files.forEach(jars::add);
        } catch (NoSuchFileException e) {
            return Set.of(); // Most pools have no plug-ins.
        } catch (IOException | DirectoryIteratorException e) {
            warn(folder + " is not a readable directory; no plug-ins are loaded");
        }
        return jars;
    }

    /** Prints a warning. The pool still starts; a setting that needs the missing plug-in reports it by name. */
    private static void warn(String message) {
        System.err.println("otedama: " + message);
    }

    /**
     * Rejects two jars that provide the same plug-in. Java loads whichever class it finds first, so an upgrade next to
     * the old jar would have no effect, or a container could change its payout scheme between restarts.
     *
     * @throws ConfigurationException when two jars have the same plug-in
     */
    static void requireNoDuplicatePlugins(ClassLoader loader) {
        Problems problems = new Problems(key -> key);
        Map<String, String> jars = new HashMap<>();
        for (Class<?> pluginType : PLUGIN_TYPES) {
            for (Providers.Entry entry : Providers.entries(pluginType, loader)) {
                String firstJar = jars.putIfAbsent(entry.className(), entry.jar());
                if (firstJar != null && !firstJar.equals(entry.jar())) {
                    problems.add(
                            "plugins",
                            entry.className() + " is in " + firstJar + " and in " + entry.jar(),
                            "Remove the jar that is out of date");
                }
            }
        }
        problems.throwIfAny();
    }
}
