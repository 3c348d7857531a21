package io.otedama.internal;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The libraries that only some features need, with the Maven coordinates that bring them. {@code otedama-pool-slim} has
 * none of them. The class that a caller passes selects the class loader. Thread-safe.
 *
 * <p>Where one of Otedama's modules depends on the libraries, the coordinates name that module. Declared directly, it
 * is nearer to the application than the copy whose dependencies are excluded, so Maven resolves it with all of them,
 * in the tested versions.
 */
public enum OptionalLibrary {
    HTTP_SERVER(
            "the HTTP server",
            module(
                    "otedama-gateway",
                    "io.otedama.gateway.view.PoolCard",
                    "io.vertx.core.VertxException",
                    "io.vertx.ext.web.Route",
                    "io.netty.handler.codec.http.HttpMethod",
                    "io.micrometer.prometheusmetrics.PrometheusConfig",
                    "com.nimbusds.jose.JOSEException",
                    "de.siegmar.fastcsv.writer.CsvWriter")),
    STRATUM_V2(
            "the cryptography of Stratum V2",
            module("otedama-stratum", Libraries.NOISE_JARS.values().toArray(String[]::new))),
    FEDERATION(
            "the federation module",
            module("otedama-p2p", "io.otedama.p2p.FederationBuilder", Artifact.BOUNCY_CASTLE_CLASS)),
    MONERO("the Monero module", module("otedama-monero", "io.otedama.monero.MoneroFamily")),
    REGTEST("the simulated chain", module("otedama-regtest", "io.otedama.node.regtest.RegtestChain")),
    S3("the S3 adapter", module("otedama-s3", "io.otedama.s3.S3Target")),
    KAFKA(
            "the Kafka adapter",
            "With the runnable pool, copy the folder otedama-kafka from the distribution beside otedama-pool.jar",
            module("otedama-kafka", "io.otedama.kafka.KafkaTransport", "org.apache.kafka.clients.producer.Producer")),
    SQLITE("SQLite", library("org.xerial:sqlite-jdbc:3.55.0.0", "org.sqlite.SQLiteJDBCLoader"), Artifact.CAFFEINE),
    POSTGRESQL(
            "the PostgreSQL driver",
            library("org.postgresql:postgresql:42.7.15", "org.postgresql.Driver"),
            library("com.zaxxer:HikariCP:7.1.0", "com.zaxxer.hikari.HikariConfig"),
            Artifact.CAFFEINE),
    ZMQ("JeroMQ", library("org.zeromq:jeromq:0.6.0", "org.zeromq.ZContext")),
    YAML("a YAML parser", library("org.yaml:snakeyaml:2.7", "org.yaml.snakeyaml.Yaml")),
    MAIL(
            "a mail client",
            library("org.eclipse.angus:jakarta.mail:2.0.5", "org.eclipse.angus.mail.smtp.SMTPSendFailedException")),
    SIGNER_TLS("Bouncy Castle", Artifact.BOUNCY_CASTLE),
    /** The cluster's certificates are issued with Bouncy Castle. */
    RAFT(
            "Apache Ratis",
            "With the runnable pool, copy the folder otedama-replica from the distribution beside otedama-pool.jar",
            library("org.apache.ratis:ratis-server:3.3.0", "org.apache.ratis.server.impl.RaftServerProxy"),
            library("org.apache.ratis:ratis-grpc:3.3.0", "org.apache.ratis.grpc.GrpcConfigKeys"),
            library(
                    "org.apache.ratis:ratis-metrics-default:3.3.0",
                    "org.apache.ratis.metrics.impl.MetricRegistriesImpl"),
            Artifact.BOUNCY_CASTLE),
    /** The parts of Chronicle Map ask for other versions of the last three libraries than the tested ones. */
    CHRONICLE(
            "Chronicle Map",
            "Exclude net.openhft:chronicle-analytics from them, because it sends usage data. With the runnable pool,"
                    + " copy the folder otedama-chronicle from the distribution beside otedama-pool.jar",
            library("net.openhft:chronicle-map:2026.1", "net.openhft.chronicle.map.ChronicleMapBuilder"),
            library("net.openhft:chronicle-core:2026.3", "net.openhft.chronicle.core.Jvm"),
            library("net.openhft:chronicle-bytes:2026.3", "net.openhft.chronicle.bytes.Bytes"),
            library("net.java.dev.jna:jna:5.19.1", "com.sun.jna.Pointer"));

    private static final String OTEDAMA = "io.otedama:";

    private final String description;
    private final String advice;

    @SuppressWarnings("ImmutableEnumChecker") // An immutable list of immutable records.
    private final List<Artifact> artifacts;

    OptionalLibrary(String description, Artifact... artifacts) {
        this(description, "", artifacts);
    }

    /** @param advice what the remedy says after the coordinates */
    OptionalLibrary(String description, String advice, Artifact... artifacts) {
        this.description = description;
        this.advice = advice;
        this.artifacts = List.of(artifacts);
    }

    /** A dependency to declare, and one class from each jar that shows whether it is there. */
    private record Artifact(String name, List<String> markers) {
        static final Artifact CAFFEINE = new Artifact(
                "com.github.ben-manes.caffeine:caffeine:3.3.1", List.of("com.github.benmanes.caffeine.cache.Caffeine"));
        static final String BOUNCY_CASTLE_CLASS = "org.bouncycastle.asn1.ASN1Encodable";
        static final Artifact BOUNCY_CASTLE =
                new Artifact("org.bouncycastle:bcprov-jdk18on:1.87", List.of(BOUNCY_CASTLE_CLASS));

        boolean isPresent(Class<?> caller) {
            return markers.stream().allMatch(marker -> Libraries.hasClass(caller, marker));
        }

        String coordinates() {
            return name.startsWith(OTEDAMA) ? name + ":" + ownVersion() : name;
        }
    }

    private static Artifact module(String artifactId, String... markers) {
        return new Artifact(OTEDAMA + artifactId, List.of(markers));
    }

    private static Artifact library(String coordinates, String marker) {
        return new Artifact(coordinates, List.of(marker));
    }

    /** Reads Maven's descriptor, because the manifest of a fat jar has the application's version. */
    private static String ownVersion() {
        String version = FoundVersion.inMetadata(OptionalLibrary.class.getClassLoader(), OTEDAMA + "otedama-core");
        return version.isEmpty() ? "VERSION" : version;
    }

    public boolean isPresent(Class<?> caller) {
        return artifacts.stream().allMatch(artifact -> artifact.isPresent(caller));
    }

    /** Returns the coordinates of what is missing, separated by commas; empty if nothing is. */
    public String missing(Class<?> caller) {
        return artifacts.stream()
                .filter(artifact -> !artifact.isPresent(caller))
                .map(Artifact::coordinates)
                .collect(Collectors.joining(", "));
    }

    /** Returns a problem for each of this feature's libraries that is there, but too old. */
    public List<ConfigProblem> outdated(Class<?> caller) {
        List<MinimumVersion> libraries = switch (this) {
            case HTTP_SERVER ->
                List.of(
                        MinimumVersion.MICROMETER,
                        MinimumVersion.PROMETHEUS,
                        MinimumVersion.NIMBUS,
                        MinimumVersion.FASTCSV);
            case STRATUM_V2 -> List.of(MinimumVersion.BOUNCY_CASTLE, MinimumVersion.KOTLIN);
            case FEDERATION, SIGNER_TLS -> List.of(MinimumVersion.BOUNCY_CASTLE);
            case MONERO -> List.of(MinimumVersion.BOUNCY_CASTLE, MinimumVersion.JNA);
            case S3 -> List.of(MinimumVersion.S3_CLIENT, MinimumVersion.HTTP_CLIENT, MinimumVersion.HTTP_CORE);
            case KAFKA -> List.of(MinimumVersion.KAFKA);
            case SQLITE -> List.of(MinimumVersion.SQLITE, MinimumVersion.CAFFEINE);
            case POSTGRESQL -> List.of(MinimumVersion.POSTGRESQL, MinimumVersion.HIKARI, MinimumVersion.CAFFEINE);
            case REGTEST -> List.of();
            case ZMQ -> List.of(MinimumVersion.JEROMQ);
            case YAML -> List.of(MinimumVersion.SNAKEYAML);
            case MAIL -> List.of(MinimumVersion.MAIL);
            case RAFT -> List.of(MinimumVersion.RATIS, MinimumVersion.BOUNCY_CASTLE);
            case CHRONICLE -> List.of(); // The application declares these itself, in the versions above.
        };
        return MinimumVersion.problems(caller, libraries);
    }

    /** Returns the problem of a setting that needs this library; empty if it is there and recent enough. */
    public Optional<ConfigProblem> problem(Class<?> caller, String key) {
        return problems(caller, key).stream().findFirst();
    }

    /** Like {@link #problem}, with every outdated library. Their old versions can look like missing ones. */
    public List<ConfigProblem> problems(Class<?> caller, String key) {
        List<ConfigProblem> outdated = outdated(caller);
        return outdated.isEmpty() ? absence(caller, key).stream().toList() : outdated;
    }

    private Optional<ConfigProblem> absence(Class<?> caller, String key) {
        String missing = missing(caller);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String remedy = "Add " + missing + " to your dependencies" + (advice.isEmpty() ? "" : ". " + advice);
        if (caller.getModule().isNamed()) { // An automatic module cannot make Java resolve the modules that it needs.
            remedy += ". On the module path, start Java with --add-modules ALL-MODULE-PATH";
        }
        return Optional.of(new ConfigProblem(key, "needs " + description + ", which is not on the class path", remedy));
    }

    /**
     * Checks that a setting can use this library.
     *
     * @throws ConfigurationException with the coordinates to add
     */
    public void require(Class<?> caller, String key) {
        problem(caller, key).ifPresent(problem -> {
            throw new ConfigurationException(List.of(problem));
        });
    }
}
