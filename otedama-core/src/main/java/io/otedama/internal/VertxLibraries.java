package io.otedama.internal;

import io.otedama.error.PoolException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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
        Map<String, String> versions = versions(caller.getClassLoader());
        if (versions.values().stream().anyMatch(version -> version.matches("[0-4]\\..*"))) {
            throw new PoolException("The dashboard needs Vert.x 5, and the class path has "
                    + versions.entrySet().stream()
                            .map(jar -> jar.getKey() + " " + jar.getValue())
                            .collect(Collectors.joining(", "))
                    + ". Import the BOM of Vert.x 5, io.vertx:vertx-dependencies, before any other if the application does not"
                    + " need Vert.x 4. If it does, as Quarkus 3 does, set http to off");
        }
        // Since 5.2, Vert.x refers to this constant, which Netty added in 4.2.16.
        if (hasQueryMethod(caller, "io.vertx.core.http.HttpMethod")
                && !hasQueryMethod(caller, "io.netty.handler.codec.http.HttpMethod")) {
            throw new PoolException("The dashboard needs Netty " + Libraries.NETTY_FOR_HTTP
                    + " or later, and the class path has " + Libraries.describeNetty(caller) + ". "
                    + Libraries.NETTY_REMEDY + ". Without the dashboard, with http set to off, any Netty 4.2 works");
        }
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
                String version = mavenVersion(loader, jar);
                if (version != null) {
                    versions.put(jar, version);
                }
            }
        } catch (IOException e) {
            throw new PoolException("The Vert.x jars on the class path cannot be read: " + e, e);
        }
        return versions;
    }

    private static @Nullable String mavenVersion(ClassLoader loader, String jar) throws IOException {
        Properties pom = new Properties();
        try (InputStream in = loader.getResourceAsStream("META-INF/maven/io.vertx/" + jar + "/pom.properties")) {
            if (in != null) {
                pom.load(in);
            }
        }
        return pom.getProperty("version");
    }
}
