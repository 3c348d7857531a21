package io.otedama.internal;

import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Loads plug-ins through {@link ServiceLoader} and looks them up by name. Every error names the jar responsible. */
public final class Providers {
    /** The remedy for a missing plug-in. */
    public static final String REMEDY =
            "put the jar that has it on the class path, or into the folder plugins beside otedama-pool.jar";

    private static final String SERVICES = "META-INF/services/";

    private Providers() {}

    /** One provider class listed in a jar's {@code META-INF/services} file. */
    public record Entry(String className, String jar) {}

    /**
     * Instantiates every provider of a service.
     *
     * @param setting the setting to name in an error message
     * @throws ConfigurationException if a provider cannot be loaded
     */
    public static <T> List<T> load(Class<T> service, @Nullable ClassLoader loader, String setting) {
        List<T> found = new ArrayList<>();
        try {
            ServiceLoader.load(service, loader).forEach(found::add);
        } catch (ServiceConfigurationError | LinkageError e) {
            // A LinkageError means that the provider was built for a newer Java or lacks its libraries. ServiceLoader
            // loads entries in order, so the first one not loaded is the cause.
            Set<String> loaded = found.stream()
                    .map(provider -> provider.getClass().getName())
                    .collect(Collectors.toSet());
            String culprit = entries(service, loader).stream()
                    .filter(entry -> !loaded.contains(entry.className()))
                    .map(entry -> entry.className() + " in " + entry.jar())
                    .findFirst()
                    .orElse("a plug-in (" + service.getSimpleName() + ")");
            throw providerFailed(setting, culprit + " cannot be loaded", e);
        }
        return found;
    }

    /** Returns the providers that the jars declare, without loading them. */
    public static List<Entry> entries(Class<?> service, @Nullable ClassLoader loader) {
        List<Entry> entries = new ArrayList<>();
        ClassLoader effectiveLoader = loader == null ? ClassLoader.getSystemClassLoader() : loader;
        try {
            for (URL file : Collections.list(effectiveLoader.getResources(SERVICES + service.getName()))) {
                URLConnection connection = file.openConnection();
                connection.setUseCaches(false); // Otherwise the jar stays open.
                try (InputStream in = connection.getInputStream()) {
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .replaceAll("#.*", "")
                            .lines()
                            .filter(name -> !name.isBlank())
                            .forEach(name -> entries.add(new Entry(name.strip(), jar(file))));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }

    private static String jar(URL location) {
        String path = location.toString().replaceAll("^(jar:)?(file:)?|!?/(" + SERVICES + ".*)?$", "");
        return URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Returns a provider's class name, and its jar unless that is Otedama's own. */
    public static String describe(Object provider) {
        return provider.getClass().getName() + location(provider, " in %s");
    }

    private static String location(Object provider, String format) {
        CodeSource source = provider.getClass().getProtectionDomain().getCodeSource();
        boolean isBuiltIn =
                Objects.equals(source, Providers.class.getProtectionDomain().getCodeSource());
        return isBuiltIn || source == null || source.getLocation() == null
                ? ""
                : format.formatted(jar(source.getLocation()));
    }

    /**
     * Returns the provider with this name. A duplicate name is an error, so that the result never depends on the order
     * of jars.
     *
     * @param missing creates the exception for an unknown name, from the list of available providers
     */
    public static <T> T named(
            String setting,
            String name,
            Collection<T> all,
            Function<T, String> names,
            Function<String, ConfigurationException> missing) {
        List<T> found = all.stream()
                .filter(provider -> nameOf(setting, provider, names).equals(name))
                .toList();
        if (found.size() > 1) {
            throw duplicateName(setting, name, found.get(0), found.get(1));
        }
        if (found.isEmpty()) {
            throw missing.apply(all.stream()
                    .map(provider -> names.apply(provider) + location(provider, " (%s)"))
                    .sorted()
                    .collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    /** Returns the name that a provider reports. */
    public static <T> String nameOf(String setting, T provider, Function<T, String> names) {
        try {
            return Objects.requireNonNull(names.apply(provider), "name() returned null");
        } catch (RuntimeException | LinkageError e) {
            throw providerFailed(setting, describe(provider) + " failed to report its name", e);
        }
    }

    /** Creates the configuration error for an exception that a provider has thrown. */
    public static ConfigurationException providerFailed(String setting, String problem, Throwable thrown) {
        Throwable reason = thrown.getCause() == null ? thrown : thrown.getCause();
        ConfigurationException exception = new ConfigurationException(setting, problem + ": " + reason, remedy(reason));
        exception.initCause(thrown);
        return exception;
    }

    /** Returns the remedy for an exception that a provider has thrown. */
    public static String remedy(Throwable thrown) {
        if (thrown instanceof UnsupportedClassVersionError) {
            return "Build its jar for Java " + Runtime.version().feature() + ", or run the pool with a newer Java";
        }
        return thrown instanceof NoClassDefFoundError || thrown instanceof ClassNotFoundException
                ? "Put the libraries that it needs beside its jar"
                : "Repair or remove its jar";
    }

    /** Creates the configuration error for two providers with the same name. */
    public static ConfigurationException duplicateName(String setting, String name, Object first, Object second) {
        return new ConfigurationException(
                setting,
                "both " + describe(first) + " and " + describe(second) + " are called '" + name + "'",
                "Remove one of them from the class path, or its jar from the folder plugins");
    }
}
