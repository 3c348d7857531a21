package io.otedama.internal;

import io.otedama.error.ConfigProblem;
import io.otedama.error.PoolException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks that the application's class path has a Vert.x that can serve the dashboard, and a Netty that this Vert.x can
 * use. Without the check, a wrong Vert.x fails on a request, and a wrong Netty while Vert.x starts. Thread-safe.
 */
public final class VertxLibraries {
    private static final List<String> WEB_JARS =
            List.of("vertx-web", "vertx-web-common", "vertx-auth-common", "vertx-bridge-common");

    private VertxLibraries() {}

    /**
     * Checks the versions.
     *
     * @throws PoolException naming the incompatible jars and the remedy
     */
    public static void require(Class<?> caller) {
        Libraries.requireNetty(caller);
        if (!Libraries.hasClass(caller, "io.vertx.core.VertxException")) {
            OptionalLibrary.HTTP_SERVER.require(caller, "http");
        }
        problem(caller).ifPresent(Libraries::fail);
    }

    /** Returns the problem of an old Vert.x, or of a Netty that is too old for this one. */
    public static Optional<ConfigProblem> problem(Class<?> caller) {
        Map<String, String> versions = versions(caller.getClassLoader());
        if (versions.values().stream().anyMatch(MinimumVersion.VERTX::isAbove)) {
            return Optional.of(new ConfigProblem(
                    "Vert.x",
                    "The dashboard needs Vert.x " + MinimumVersion.VERTX.version()
                            + " or later, and the class path has "
                            + versions.entrySet().stream()
                                    .map(jar -> jar.getKey() + " " + jar.getValue())
                                    .collect(Collectors.joining(", ")),
                    "Import the BOM of Vert.x 5, io.vertx:vertx-dependencies, before any other if the application does not"
                            + " need Vert.x 4. If it does, as Quarkus 3 does, set http to off"));
        }
        // Since 5.2, Vert.x refers to this constant, which Netty added in 4.2.16.
        if (hasQueryMethod(caller, "io.vertx.core.http.HttpMethod")
                && !hasQueryMethod(caller, "io.netty.handler.codec.http.HttpMethod")) {
            return Optional.of(new ConfigProblem(
                    "Netty",
                    "The dashboard needs Netty " + Libraries.NETTY_FOR_HTTP + " or later, and the class path has "
                            + Libraries.describeNetty(caller),
                    Libraries.NETTY_REMEDY + ". Without the dashboard, with http set to off, any Netty 4.2 works"));
        }
        return Optional.empty();
    }

    private static boolean hasQueryMethod(Class<?> caller, String className) {
        Class<?> type = Libraries.find(caller, className);
        try {
            return type != null && type.getDeclaredField("QUERY").getType() == type;
        } catch (NoSuchFieldException | LinkageError e) {
            return false;
        }
    }

    /** Returns the version of each Vert.x jar, omitting those that do not state one. */
    private static Map<String, String> versions(ClassLoader loader) {
        Map<String, String> versions = new TreeMap<>();
        try {
            try (InputStream core = loader.getResourceAsStream("META-INF/vertx/vertx-version.txt")) {
                if (core != null) {
                    versions.put("vertx-core", new String(core.readAllBytes(), StandardCharsets.UTF_8).strip());
                }
            }
            for (String jar : WEB_JARS) {
                String version = FoundVersion.inMetadata(loader, "io.vertx:" + jar);
                if (!version.isEmpty()) {
                    versions.put(jar, version);
                }
            }
        } catch (IOException e) {
            throw new PoolException("The Vert.x jars on the class path cannot be read: " + e, e);
        }
        return versions;
    }
}
