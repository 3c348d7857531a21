package io.otedama.internal;

import io.otedama.error.ConfigProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The oldest version of each library that Otedama runs with. An application's build chooses the versions, and an
 * older one would otherwise fail only when a call is reached, possibly that for a found block. The manual's table and
 * the jars that CI runs with are checked against this list. A check loads no class of the library. Thread-safe.
 */
public enum MinimumVersion {
    SLF4J("org.slf4j:slf4j-api:1.7.25", "org.slf4j.", "Logger", "event.Level"),
    /** Version 4 has no WorkProcessor, so it needs no ThreadHints, which it does not use. */
    DISRUPTOR("com.lmax:disruptor:3.4.0", "com.lmax.disruptor.", "WorkProcessor", "util.ThreadHints"),
    AGRONA("org.agrona:agrona:1.17.0", "org.agrona.", "BitUtil", "collections.IntIntFunction"),
    JACKSON_CORE(
            "com.fasterxml.jackson.core:jackson-core:2.15.2",
            "com.fasterxml.jackson.core.",
            "JsonParser",
            "StreamReadConstraints"),
    JACKSON_DATABIND(
            "com.fasterxml.jackson.core:jackson-databind:2.15.2",
            "com.fasterxml.jackson.databind.",
            "JsonNode",
            "EnumNamingStrategy"),
    JACKSON_ANNOTATIONS(
            "com.fasterxml.jackson.core:jackson-annotations:2.15.2",
            "com.fasterxml.jackson.annotation.",
            "JsonValue",
            ""),
    HTTP_CLIENT(
            "org.apache.httpcomponents.client5:httpclient5:5.2.1",
            "org.apache.hc.client5.http.",
            "HttpRoute",
            "config.ConnectionConfig"),
    HTTP_CORE("org.apache.httpcomponents.core5:httpcore5:5.2", "org.apache.hc.core5.http.", "HttpHost", ""),
    CIRCUIT_BREAKER(
            "io.github.resilience4j:resilience4j-circuitbreaker:1.7.0",
            "io.github.resilience4j.circuitbreaker.",
            "CircuitBreaker",
            "ResultRecordedAsFailureException"),
    RESILIENCE4J(
            "io.github.resilience4j:resilience4j-core:1.7.0", "io.github.resilience4j.core.", "IntervalFunction", ""),
    /** Netty's jars are checked together, by {@link Libraries}. */
    NETTY("io.netty:netty-transport:4.2.0.Final", "io.netty.channel.", "Channel", "MultiThreadIoEventLoopGroup"),
    /** The jars of Vert.x are checked together, by {@link VertxLibraries}. */
    VERTX("io.vertx:vertx-core:5.0.0", "io.vertx.core.", "Vertx", ""),
    MICROMETER("io.micrometer:micrometer-core:1.12.0", "io.micrometer.core.instrument.", "MeterRegistry", ""),
    /** Version 1.13 moved every class to another package. */
    PROMETHEUS(
            "io.micrometer:micrometer-registry-prometheus:1.13.0",
            "io.micrometer.",
            "prometheus.PrometheusConfig",
            "prometheusmetrics.PrometheusConfig"),
    NIMBUS("com.nimbusds:nimbus-jose-jwt:9.24", "com.nimbusds.jose.", "JOSEException", ""),
    FASTCSV("de.siegmar:fastcsv:4.0.0", "de.siegmar.fastcsv.reader.", "CsvReader", "RecordType"),
    SQLITE("org.xerial:sqlite-jdbc:3.39.2.0", "org.sqlite.", "JDBC", ""),
    CAFFEINE(
            "com.github.ben-manes.caffeine:caffeine:2.8.0",
            "com.github.benmanes.caffeine.cache.",
            "Caffeine",
            "Scheduler"),
    POSTGRESQL(
            "org.postgresql:postgresql:42.3.0",
            "org.postgresql.",
            "Driver",
            "core.v3.adaptivefetch.AdaptiveFetchCache"),
    HIKARI("com.zaxxer:HikariCP:4.0.3", "com.zaxxer.hikari.", "HikariConfig", ""),
    SNAKEYAML("org.yaml:snakeyaml:1.33", "org.yaml.snakeyaml.", "Yaml", ""),
    BOUNCY_CASTLE("org.bouncycastle:bcprov-jdk18on:1.71", "org.bouncycastle.", "asn1.ASN1Encodable", "util.Exceptions"),
    KOTLIN("org.jetbrains.kotlin:kotlin-stdlib:1.6.0", "kotlin.", "Unit", "time.DurationUnit"),
    JNA("net.java.dev.jna:jna:5.0.0", "com.sun.jna.", "Pointer", "Structure$FieldOrder"),
    JEROMQ("org.zeromq:jeromq:0.6.0", "org.zeromq.", "ZContext", ""),
    MAIL("org.eclipse.angus:jakarta.mail:2.0.1", "org.eclipse.angus.mail.smtp.", "SMTPTransport", ""),
    KAFKA("org.apache.kafka:kafka-clients:3.4.0", "org.apache.kafka.clients.", "producer.Producer", ""),
    RATIS("org.apache.ratis:ratis-server:3.3.0", "org.apache.ratis.server.impl.", "RaftServerProxy", ""),
    S3_CLIENT(
            "com.github.davidmoten:aws-lightweight-client-java:0.1.24",
            "com.github.davidmoten.aws.lw.client.",
            "Client",
            "");

    /** What every engine uses. */
    public static final List<MinimumVersion> ENGINE = List.of(SLF4J, DISRUPTOR, AGRONA);

    /** What Stratum V1 uses, besides Netty. */
    public static final List<MinimumVersion> JSON = List.of(JACKSON_CORE, JACKSON_DATABIND, JACKSON_ANNOTATIONS);

    /** What the client of a node or wallet uses, besides {@link #JSON}. */
    public static final List<MinimumVersion> RPC = List.of(HTTP_CLIENT, HTTP_CORE, CIRCUIT_BREAKER, RESILIENCE4J);

    /** From a version on, one library needs more of another than Otedama does. The highest needs come first. */
    private record Pairing(MinimumVersion user, String from, MinimumVersion used, String needs) {
        static final List<Pairing> ALL = List.of(
                new Pairing(JACKSON_DATABIND, "2.18", JACKSON_CORE, "2.18.0"),
                new Pairing(JACKSON_DATABIND, "2.21", JACKSON_ANNOTATIONS, "2.21"),
                new Pairing(HTTP_CLIENT, "5.7", HTTP_CORE, "5.5"),
                new Pairing(HTTP_CLIENT, "5.6", HTTP_CORE, "5.4"),
                new Pairing(HTTP_CLIENT, "5.4", HTTP_CORE, "5.3"));
    }

    private final String artifact;
    private final String version;
    private final String oldClass;
    private final String newClass;

    /**
     * @param oldClass a class that the versions below the minimum have
     * @param newClass a class that they lack, which identifies them in a shaded jar; empty to rely on their metadata.
     *     It must be in use, or a minimized jar lacks it too
     */
    MinimumVersion(String coordinates, String packagePrefix, String oldClass, String newClass) {
        int colon = coordinates.lastIndexOf(':');
        this.artifact = coordinates.substring(0, colon);
        this.version = coordinates.substring(colon + 1);
        this.oldClass = (packagePrefix + oldClass).replace('.', '/');
        this.newClass = newClass.isEmpty() ? "" : (packagePrefix + newClass).replace('.', '/');
    }

    /** Returns {@code groupId:artifactId}. */
    public String artifact() {
        return artifact;
    }

    public String version() {
        return version;
    }

    /** Returns a problem for each library that is too old in the caller's class loader. A missing one has none. */
    public static List<ConfigProblem> problems(Class<?> caller, List<MinimumVersion> libraries) {
        List<ConfigProblem> problems = new ArrayList<>();
        for (MinimumVersion library : libraries) {
            library.problem(caller.getClassLoader()).ifPresent(problems::add);
        }
        return problems;
    }

    public Optional<ConfigProblem> problem(ClassLoader loader) {
        FoundVersion found = FoundVersion.of(loader, artifact, oldClass);
        if (found == null) {
            return Optional.empty();
        }
        for (Pairing pairing : Pairing.ALL) {
            if (pairing.used == this && found.isBelow(pairing.needs)) {
                FoundVersion user = FoundVersion.of(loader, pairing.user.artifact, pairing.user.oldClass);
                if (user != null && user.isAtLeast(pairing.from)) {
                    return tooOld(found, pairing.user.artifact + " " + user.text(), pairing.needs);
                }
            }
        }
        // Metadata in a shaded jar can stem from another library's relocated copy, so there the classes count more.
        boolean isTooOld = (found.isOwnJar() || newClass.isEmpty())
                ? found.isBelow(version)
                : !found.isAtLeast(version) && loader.getResource(newClass + ".class") == null;
        return isTooOld ? tooOld(found, "Otedama", version) : Optional.empty();
    }

    /** Returns whether the minimum is above the given version; false if that is empty. */
    boolean isAbove(String found) {
        return new FoundVersion(found, true).isBelow(version);
    }

    private Optional<ConfigProblem> tooOld(FoundVersion found, String user, String needed) {
        return Optional.of(new ConfigProblem(
                artifact,
                "the class path has " + (found.text().isEmpty() ? "an older version" : "version " + found.text())
                        + ", but " + user + " needs " + needed + " or later",
                "Declare " + artifact + ":" + needed + " or later in your own dependencies"));
    }
}
