package io.otedama.internal;

import io.otedama.error.ConfigProblem;
import io.otedama.error.PoolException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the application's class path has compatible versions of Netty and the Stratum V2 cryptography libraries.
 * Modules call it before using them, so the developer sees a remedy instead of a {@link LinkageError}. The given class
 * selects the class loader. Thread-safe.
 */
public final class Libraries {
    /** The oldest Netty version that all modules support; see {@link VertxLibraries}. */
    static final String NETTY_FOR_HTTP = "4.2.16.Final";

    static final String NETTY_REMEDY = "With Spring Boot's parent POM or Gradle plugin, set netty.version to "
            + NETTY_FOR_HTTP + " or later. Otherwise import that version of io.netty:netty-bom before any other BOM;"
            + " io.otedama:otedama-parent includes it, with the tested versions of all other libraries";

    /**
     * One marker class per jar. Netty's own version list is unreliable, because libraries with a shaded copy of Netty
     * also contribute to it.
     */
    private static final Map<String, String> NETTY_JARS = Map.of(
            "netty-common", "io.netty.util.Version",
            "netty-buffer", "io.netty.buffer.ByteBuf",
            "netty-transport", "io.netty.channel.Channel",
            "netty-transport-classes-epoll", "io.netty.channel.epoll.Epoll",
            "netty-codec", "io.netty.handler.codec.DecoderException",
            "netty-handler", "io.netty.handler.ssl.SslProvider",
            "netty-codec-http", "io.netty.handler.codec.http.HttpMethod");

    /** The jars that cannot be version 4.1. The others work at 4.1, although Netty does not guarantee that. */
    private static final List<String> NETTY_BASE = List.of("netty-common", "netty-buffer", "netty-transport");

    /**
     * Classes added in 4.2. They reveal the version even in an application's fat jar, which lacks Netty's manifests.
     */
    private static final List<String> NETTY_CLASSES =
            List.of("io.netty.util.concurrent.ThreadAwareExecutor", "io.netty.channel.MultiThreadIoEventLoopGroup");

    static final Map<String, String> NOISE_JARS = Map.of(
            "secp256k1-kmp", "fr.acinq.secp256k1.Secp256k1",
            "kotlin-stdlib", "kotlin.Unit",
            "bcprov-jdk18on", "org.bouncycastle.crypto.macs.Poly1305");

    /** Ensures that an application with thousands of clients is checked, and warned, only once. */
    private static final ClassValue<Boolean> NETTY_CHECKED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> caller) {
            checkNetty(caller);
            return true;
        }
    };

    private Libraries() {}

    /**
     * Checks the Netty version.
     *
     * @throws PoolException if Netty is older than 4.2
     */
    public static void requireNetty(Class<?> caller) {
        NETTY_CHECKED.get(caller);
    }

    private static void checkNetty(Class<?> caller) {
        nettyProblem(caller).ifPresent(Libraries::fail);
        if (Set.copyOf(nettyVersions(caller).values()).size() > 1) {
            Log.of(caller)
                    .warn(
                            "Netty's jars should all have one version, but found {}. {}",
                            describeNetty(caller),
                            NETTY_REMEDY);
        }
    }

    /** Returns the problem of a Netty that is too old for any use. */
    public static Optional<ConfigProblem> nettyProblem(Class<?> caller) {
        if (caller.getModule().isNamed()) {
            requireResolved(caller, "Netty", missing(caller, NETTY_JARS, NETTY_BASE));
        }
        Map<String, String> versions = nettyVersions(caller);
        if (NETTY_BASE.stream().noneMatch(jar -> MinimumVersion.NETTY.isAbove(versions.getOrDefault(jar, "")))
                && NETTY_CLASSES.stream().allMatch(name -> hasClass(caller, name))) {
            return Optional.empty();
        }
        return Optional.of(new ConfigProblem(
                "Netty",
                "Otedama needs Netty " + MinimumVersion.NETTY.version() + " or later, and the class path has "
                        + describeNetty(caller),
                NETTY_REMEDY));
    }

    static void fail(ConfigProblem problem) {
        throw new PoolException(problem.problem() + ". " + problem.remedy());
    }

    private static Map<String, String> nettyVersions(Class<?> caller) {
        Map<String, String> versions = new TreeMap<>();
        NETTY_JARS.forEach((jar, name) -> {
            Class<?> type = find(caller, name);
            Package pkg = type == null ? null : type.getPackage();
            if (pkg != null
                    && pkg.getImplementationVersion() != null
                    && String.valueOf(pkg.getImplementationTitle()).startsWith("Netty/")) {
                versions.put(jar, pkg.getImplementationVersion());
            }
        });
        return versions;
    }

    /** Lists Netty's jars with their versions, for a message. */
    static String describeNetty(Class<?> caller) {
        String found = nettyVersions(caller).entrySet().stream()
                .map(jar -> jar.getKey() + " " + jar.getValue())
                .collect(Collectors.joining(", "));
        if (found.isEmpty()) { // a shaded jar
            String version = FoundVersion.inMetadata(caller.getClassLoader(), MinimumVersion.NETTY.artifact());
            return version.isEmpty() ? "an older one or none" : "netty-transport " + version;
        }
        return found;
    }

    /**
     * Checks the cryptography libraries.
     *
     * @throws PoolException if the application lacks those needed for Stratum V2 keys and encryption
     */
    public static void requireNoise(Class<?> caller) {
        String missing = missing(caller, NOISE_JARS, NOISE_JARS.keySet());
        if (caller.getModule().isNamed()) {
            requireResolved(caller, "the libraries of Stratum V2", missing);
        }
        if (!missing.isEmpty()) {
            throw new PoolException("Stratum V2 needs libraries that are not on the class path: " + missing
                    + ". Depend on io.otedama:otedama-stratum, without exclusions, in place of otedama-stratum-v1");
        }
    }

    /** Lists the required jars whose marker class cannot be loaded. */
    private static String missing(Class<?> caller, Map<String, String> classByJar, Collection<String> required) {
        return classByJar.entrySet().stream()
                .filter(jar -> required.contains(jar.getKey()) && !hasClass(caller, jar.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /**
     * Throws if a module cannot see its libraries. The adapters are automatic modules, which cannot declare the
     * explicit modules that they need.
     */
    private static void requireResolved(Class<?> caller, String libraries, String missing) {
        if (!missing.isEmpty()) {
            throw new PoolException("Module " + caller.getModule().getName() + " is on the module path and cannot see "
                    + libraries + " (" + missing + "). Put Otedama and its dependencies on the class path, or start"
                    + " Java with --add-modules ALL-MODULE-PATH and only the secp256k1 jars on the class path");
        }
    }

    /** Returns whether the class loader of {@code caller} can load the named class. */
    public static boolean hasClass(Class<?> caller, String name) {
        return find(caller, name) != null;
    }

    static @Nullable Class<?> find(Class<?> caller, String name) {
        try {
            return Class.forName(name, false, caller.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            return null;
        }
    }
}
