package io.otedama.bench.cases;

import io.otedama.PoolBuilder;
import io.otedama.RegionStatus;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.kafka.KafkaTransport;
import io.otedama.payout.PayoutTerms;
import io.otedama.region.MainConfig;
import io.otedama.region.ServerConfig;
import io.otedama.region.SigningKey;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.RegionTransport;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Base class of the measurements that connect regional servers to a main pool. */
abstract class RegionCase extends CaseCommand {
    static final int TIMEOUT_SECONDS = 120;
    static final MockNodeConfig CHAIN = MockNodeConfig.of(Network.BITCOIN_REGTEST, 2_000);

    private final SigningKey mainKey = SigningKey.generate();
    private final SigningKey serverKey = SigningKey.generate();

    @Option(
            names = "--kafka",
            paramLabel = "HOST:PORT",
            converter = LoopbackAddress.class,
            description =
                    "a Kafka broker on loopback, in which each run leaves two new topics (default: the in-memory transport)")
    private @Nullable InetSocketAddress kafka;

    @Option(names = "--payout", paramLabel = "SCHEME", description = "the main pool's payout scheme and its parameters")
    private String payout = "pplns:window=2,fee=100";

    @Option(names = "--directory", description = "directory for the data, on the disk to measure (default: temporary)")
    private @Nullable Path directory;

    final BenchResult newResult(String name) {
        return new BenchResult(name)
                .parameter("transport", kafka == null ? "memory" : "kafka")
                .parameter("payout", payout);
    }

    final ScratchDirectory newDirectory() throws IOException {
        return new ScratchDirectory(directory);
    }

    final RegionTransport newTransport() {
        return kafka == null
                ? new InMemoryRegionTransport()
                : new KafkaTransport(
                        kafka.getHostString() + ":" + kafka.getPort(), Map.of(), "bench-" + UUID.randomUUID());
    }

    final List<ServerConfig> servers(RegionTransport transport, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> new ServerConfig(
                        "region" + n, transport, serverKey, mainKey.publicKey(), null, Duration.ZERO, null))
                .toList();
    }

    /** Starts a main pool with snapshots. The customizer supplies its journal. */
    final MeasuredPool startMain(
            List<ServerConfig> servers, PayoutTerms terms, Path data, UnaryOperator<PoolBuilder> customizer)
            throws IOException {
        MainConfig regions = new MainConfig(
                servers.get(0).transport(),
                mainKey,
                servers.stream()
                        .map(server -> new MainConfig.Server(server.name(), serverKey.publicKey(), ""))
                        .toList());
        return new MeasuredPool(
                CHAIN,
                new StratumServer(MeasuredPool.server().build()),
                MeasuredPool.EVERY_HASH,
                pool -> customizer.apply(pool.payout(terms)
                        .manualPayments(true)
                        .regions(regions)
                        .dataDirectory(data)
                        .ledgerStore(FileLedgerStore.open(data.resolve("snapshots")))));
    }

    /** Fails with a usage error if {@code --payout} is invalid. */
    final PayoutTerms terms() {
        try {
            PayoutTerms terms = PayoutTerms.parse(payout);
            if (!terms.problems().isEmpty()) {
                throw new ConfigurationException(terms.problems());
            }
            return terms;
        } catch (ConfigurationException e) {
            throw output.usageError("--payout: " + e.getMessage());
        }
    }

    static long bookedShares(MeasuredPool main) {
        return main.pool.regions().stream()
                .mapToLong(RegionStatus::bookedShares)
                .sum();
    }
}
