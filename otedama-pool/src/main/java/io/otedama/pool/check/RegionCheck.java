package io.otedama.pool.check;

import static io.otedama.operation.Operation.REGIONS_ACCEPT_LOSS;
import static io.otedama.operation.Operation.REGIONS_KEY;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.pool.input.Problems;
import io.otedama.pool.run.RegionalServer;
import io.otedama.pool.settings.BitcoinSettings;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.KafkaSettings;
import io.otedama.pool.settings.MainPoolSettings;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.RegionSettings;
import io.otedama.region.MainPoolLink;
import io.otedama.region.ServerConfig;
import io.otedama.region.SharedSettings;
import io.otedama.region.SigningKey;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks a regional server or a main pool: its key, the broker, and whether a server fits its main pool. It changes no
 * file, and does not disturb a running server of the same name. Blocks; not thread-safe.
 */
final class RegionCheck {
    private static final Log LOG = Log.of(RegionCheck.class);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(30);

    private final PoolSettings settings;
    private final Problems problems;
    private final Problems hints;
    private @Nullable SharedSettings shared;

    RegionCheck(PoolSettings settings, Problems problems, Problems hints) {
        this.settings = settings;
        this.problems = problems;
        this.hints = hints;
    }

    /** Checks only what a start needs, which excludes the broker. A server uses its saved copy of the settings. */
    void checkOffline() {
        MainPoolSettings main = settings.regions();
        if (main != null) {
            checkMain(main, line -> {});
            KafkaSettings kafka = main.kafka();
            if (kafka != null) {
                problems.attempt(key -> key, kafka::open);
            }
        }
        RegionSettings region = settings.region();
        if (region != null) {
            shared = serverConfig(region, copyFile())
                    .flatMap(MainPoolLink::savedSettings)
                    .orElse(null);
        }
    }

    /** Checks the broker too. A server asks its main pool for the settings, which proves both keys. */
    void checkOnline(Consumer<String> lines) {
        MainPoolSettings main = settings.regions();
        if (main != null) {
            checkMain(main, lines);
            checkBroker(main.kafka(), lines);
            if (settings.coin() instanceof BitcoinSettings coin) {
                requireBlockAccess("nodes", coin.nodes());
            }
            settings.merged().forEach(coin -> requireBlockAccess(coin.key(), coin.nodes()));
        }
        RegionSettings region = settings.region();
        if (region != null) {
            Optional<ServerConfig> config = serverConfig(region, null);
            if (checkBroker(region.kafka(), lines)) {
                config.ifPresent(valid -> askMainPool(valid, lines));
            }
            compareLedgers(region);
        }
    }

    /** Returns whether this is a regional server without usable settings of its main pool, so that it could not mine. */
    boolean needsMainPool() {
        return settings.region() != null && shared == null;
    }

    private Path copyFile() {
        return DataDirectory.MAIN_POOL_COPY.in(Objects.requireNonNull(settings.data()));
    }

    private void requireBlockAccess(String key, List<NodeEndpoint> nodes) {
        for (NodeEndpoint node : nodes) {
            try (JsonRpcClient client = new JsonRpcClient(node, RpcLimits.DEFAULT)) {
                if (!new RpcRights(client).allowsReadingBlocks()) {
                    problems.add(
                            key,
                            node.name()
                                    + ": the RPC user may not call getblock, which verifies the regional servers' blocks",
                            "Add getblock to its rpcwhitelist");
                }
            } catch (NodeException e) {
                LOG.debug("{}", e.getMessage()); // An unreachable node is reported elsewhere.
            }
        }
    }

    private void compareLedgers(RegionSettings region) {
        SharedSettings main = shared;
        if (main != null
                && serverConfig(region, copyFile())
                        .filter(config -> MainPoolLink.lastServedOtherLedger(config, main))
                        .isPresent()) {
            hints.add(
                    "data",
                    "has worked for another ledger. This main pool does not"
                            + " book those shares, and later ones wait for " + REGIONS_ACCEPT_LOSS.command(),
                    "Check region.mainKey and topicPrefix, restore the main pool, or give this server an empty data directory");
        }
    }

    private void checkMain(MainPoolSettings main, Consumer<String> lines) {
        if (settings.replica() == null && Files.notExists(main.keyFile())) {
            hints.add(
                    "regions.keyFile",
                    main.keyFile() + " does not exist, so the start creates a new key",
                    "Run " + REGIONS_KEY.command()
                            + ", and set region.mainKey on each regional server to what it prints");
            return;
        }
        load("regions.keyFile", () -> main.key(settings))
                .map(SigningKey::publicKey)
                .ifPresent(own -> {
                    lines.accept("regions servers=" + main.servers().size() + " key=" + own);
                    main.servers().stream()
                            .filter(server -> server.key().equals(own))
                            .forEach(server -> hints.add(
                                    "regions.servers",
                                    "lists this pool's own key for " + server.name(),
                                    "Use the key that " + REGIONS_KEY.command().elsewhere()
                                            + " prints on that server"));
                });
    }

    private Optional<ServerConfig> serverConfig(RegionSettings region, @Nullable Path copy) {
        if (Files.notExists(region.keyFile())) {
            problems.add(
                    "region.keyFile",
                    region.keyFile() + " does not exist",
                    "Run " + REGIONS_KEY.command()
                            + ", and add the key that it prints to regions.servers on the main pool");
            return Optional.empty();
        }
        return load("region.keyFile", () -> region.config(settings, SigningKey.load(region.keyFile()), copy));
    }

    private <T> Optional<T> load(String keyFile, Supplier<T> loader) {
        try {
            return Optional.ofNullable(problems.attempt(key -> key, loader));
        } catch (PoolException e) {
            problems.add(keyFile, String.valueOf(e.getMessage()), "The pool cannot start until this is fixed");
            return Optional.empty();
        }
    }

    /** Returns whether messages could pass. */
    private boolean checkBroker(@Nullable KafkaSettings kafka, Consumer<String> lines) {
        if (kafka == null) {
            return true;
        }
        List<ComponentHealth> findings = problems.attempt(key -> key, kafka::check);
        if (findings == null) {
            return false;
        }
        for (ComponentHealth finding : findings) {
            if (finding.status() == ComponentHealth.Status.UP) {
                lines.accept("kafka: " + finding.detail());
            } else {
                (finding.status() == ComponentHealth.Status.DOWN ? problems : hints)
                        .add(
                                kafka.section() + ".kafka",
                                finding.detail(),
                                finding.remedy().replaceFirst("\\.$", ""));
            }
        }
        return findings.stream().noneMatch(finding -> finding.status() == ComponentHealth.Status.DOWN);
    }

    private void askMainPool(ServerConfig config, Consumer<String> lines) {
        Duration timeout =
                Collections.min(List.of(REPLY_TIMEOUT, settings.engine().startTimeout()));
        try (MainPoolLink link = MainPoolLink.open(config, PoolClock.system())) {
            SharedSettings received = link.awaitSettings(timeout).orElse(null);
            shared = received;
            if (received == null) {
                problems.add(
                        "region",
                        "got no valid reply from the main pool within " + timeout.toSeconds() + " s",
                        RegionalServer.diagnose(link, config.key().publicKey()));
            } else {
                lines.accept("region " + config.name() + " chain=" + received.chain() + " address="
                        + (received.address().isEmpty() ? "none" : received.address()));
                link.clockHealth()
                        .ifPresent(clock -> problems.add(
                                "region", clock.detail(), clock.remedy().replaceFirst("\\.$", "")));
            }
        }
    }

    /** Returns the settings for all other checks. Without the main pool's addresses, merged coins cannot be tested. */
    PoolSettings effectiveSettings() {
        if (shared != null) {
            return settings.withShared(shared);
        }
        return settings.region() == null
                ? settings
                : settings.toBuilder().merged(List.of()).build();
    }

    /** Compares a server's chain, login and merged coins with the main pool's, if both are known. */
    void compare(@Nullable Network chain) {
        SharedSettings main = shared;
        if (main == null || chain == null) {
            return;
        }
        String algorithm = Objects.requireNonNullElse(effectiveSettings().algorithmName(), chain.algorithm());
        problems.addForNewKeys(
                main.problemsOf(chain, algorithm, settings.plugins().hasCustomLogin()));
        Set<String> missing = new TreeSet<>(main.mergedAddresses().keySet());
        for (MergedSettings coin : settings.merged()) {
            if (!missing.remove(coin.chain().name())) {
                hints.add(
                        coin.key(),
                        "is ignored, because the main pool does not mine "
                                + coin.chain().name(),
                        "Add the coin to merged on the main pool, or remove it here");
            }
        }
        missing.forEach(name -> hints.add(
                "merged",
                "lacks " + name + ", which the main pool mines, so this server finds none of its blocks",
                "Add the coin with its chain and nodes"));
    }
}
