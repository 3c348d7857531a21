package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ProofOfWorks;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code check} and {@code run} against a coin's real daemon: mines blocks before and after a daemon restart, pays
 * from its wallet, and repeats this with the coin as a merged chain. Each result is a table row in the manual.
 *
 * <p>{@code -Dotedama.coins=dash,bells} selects the coins. {@code all} tests every coin and rewrites their rows.
 */
@Timeout(600)
@Tag(Tags.DAEMON)
@Tag(Tags.ALL_COINS)
class RealDaemonsIT {
    private static final String COINS = System.getProperty("otedama.coins", "bitcoin,dash,ecash,namecoin");
    private static final String MINER = "76a914f5bf48b397dae70be82b3cca4793f8eb2b6cdac988ac";
    private static final String MERGED_MINER = "76a91476a04053bda0a88bda5177b86a15c3b29f55987388ac";
    private static final String STAKER = "76a914798038c8969512b74e82124a9a7364192893237188ac";
    private static final String PAYMENTS = "{interval: 0, confirmations: 2}";

    /** Namecoin accepts no merged block below this height, and all of Dash's rules are active by then. */
    private static final int FIRST_BLOCKS = 17;

    private final List<RealDaemon> daemons = new ArrayList<>();

    @TempDir
    private Path directory;

    static Stream<RealCoin> coins() {
        return COINS.equals("all")
                ? Stream.of(RealCoin.values())
                : Stream.of(COINS.toUpperCase(Locale.ROOT).split(",")).map(RealCoin::valueOf);
    }

    @AfterEach
    void stopDaemons() {
        daemons.forEach(RealDaemon::close);
    }

    @ParameterizedTest
    @MethodSource("coins")
    void coinIsMinedPaidAndMergeMinedOnItsRealDaemon(RealCoin coin) throws Exception {
        RealDaemon daemon = start(coin).orElseGet(() -> RealNode.skipWithout(coin.toString()));
        Path settings = settings("own", coin, daemon, "wallet: " + daemon.url() + "\npayments: " + PAYMENTS);
        String directResult = "not run | not run";
        if (coin.isSlowToMine()) {
            check(settings, coin == RealCoin.JUNKCOIN ? "work=no" : "block=taken");
        } else {
            mineAndPay(coin, daemon, settings);
            directResult = "yes | yes";
        }
        Optional<String> merged = coin.regtest().rules().chainId().isEmpty() ? Optional.of("") : merge(coin, daemon);
        if (merged.isPresent()) {
            checkManualRow(
                    "| " + coin + " | `" + daemon.version() + "` |", " " + directResult + " | " + merged.get() + " |");
        }
    }

    private Optional<RealDaemon> start(RealCoin coin) throws IOException {
        Optional<Path> executable = RealNode.find(coin.toString(), System.getenv(), directory);
        if (executable.isEmpty()) {
            return Optional.empty();
        }
        RealDaemon daemon = new RealDaemon(executable.get(), directory.resolve(coin.toString()), coin);
        daemons.add(daemon);
        daemon.start();
        if (!coin.isSlowToMine()) {
            generate(daemon, coin.regtest(), FIRST_BLOCKS);
        }
        return Optional.of(daemon);
    }

    private Path settings(String name, RealCoin coin, RealDaemon daemon, String extraSettings) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(name));
        return Files.writeString(folder.resolve("pool.yaml"), """
            nodes: %s
            address: '%s'
            algorithm: %s
            listen: 127.0.0.1:0
            http: off
            payout: prop:fee=100
            data: %s
            %s
            """.formatted(
                daemon.url(), daemon.newAddress(), coin.regtest().algorithm(), folder.resolve("data"), extraSettings));
    }

    private static void check(Path settings, String expectedText) {
        CommandRun check = CommandRun.of("check", "--config", settings.toString());
        assertThat(check.out().get(0)).as(check.err()).contains("-regtest ", expectedText);
        assertThat(check.out()).as(check.err()).contains("check: ok");
    }

    private void mineAndPay(RealCoin coin, RealDaemon daemon, Path settings) throws Exception {
        Network chain = coin.regtest();
        List<String> requiredParts = requiredCoinbaseParts(coin, daemon);
        check(settings, "block=taken");
        try (CommandThread pool = CommandThread.start("run", "--config", settings.toString());
                StepMiner miner = miner(pool, chain, address(MINER, chain))) {
            miner.mine(1);
            awaitUnlessRejected(pool).until(() -> daemon.node().height() == FIRST_BLOCKS + 1);
            assertThat(requiredParts)
                    .allSatisfy(part -> assertThat(daemon.bestBlock()).contains(part));

            daemon.node().stop();
            daemon.start();
            miner.mine(1);
            awaitUnlessRejected(pool).until(() -> daemon.node().height() == FIRST_BLOCKS + 2);

            awaitPayment(pool, daemon, chain, MINER, settings);
        }
    }

    /** Returns what the daemon requires in the next coinbase besides the miner's output, in hex. */
    private static List<String> requiredCoinbaseParts(RealCoin coin, RealDaemon daemon) {
        if (coin == RealCoin.ECASH) {
            daemon.call("setstakingreward", daemon.node().tip(), STAKER);
            String fund =
                    template(daemon).at("/coinbasetxn/minerfund/addresses/0").asText();
            return List.of(
                    STAKER,
                    daemon.call("validateaddress", fund)
                            .required("scriptPubKey")
                            .asText());
        }
        if (coin == RealCoin.DASH) {
            JsonNode template = template(daemon);
            long burnt = template.requiredAt("/masternode/0/amount").asLong();
            return List.of(
                    template.required("coinbase_payload").asText(), "%016x016a".formatted(Long.reverseBytes(burnt)));
        }
        return List.of();
    }

    private static JsonNode template(RealDaemon daemon) {
        return daemon.call("getblocktemplate", Map.of());
    }

    /**
     * Merge-mines and pays the coin, and returns the result for the table. Empty if the parent chain's daemon is not
     * installed.
     */
    private Optional<String> merge(RealCoin coin, RealDaemon child) throws Exception {
        if (coin == RealCoin.LUCKYCOIN) {
            return Optional.of("not run"); // Its regtest accepts no merged block below height 240.
        }
        Network chain = coin.regtest();
        RealCoin parent = chain.algorithm().equals("scrypt") ? RealCoin.LITECOIN : RealCoin.BITCOIN;
        Optional<RealDaemon> daemon = start(parent);
        if (daemon.isEmpty()) {
            return Optional.empty();
        }
        String merged = "merged: [{chain: %s, nodes: '%s', wallet: '%2$s', address: %s, payments: %s}]"
                .formatted(chain.name(), child.url(), child.newAddress(), PAYMENTS);
        Path settings = settings("merged", parent, daemon.get(), merged);
        check(settings, "block=taken");
        if (coin.isSlowToMine()) {
            return Optional.of("not run");
        }
        String ticker = chain.rules().ticker();
        String user = address(MINER, parent.regtest()) + "." + ticker + "=" + address(MERGED_MINER, chain);
        int before = child.node().height();
        try (CommandThread pool = CommandThread.start("run", "--config", settings.toString());
                StepMiner miner = miner(pool, parent.regtest(), user)) {
            awaitUnlessRejected(pool).until(() -> {
                if (child.node().height() > before) {
                    return true; // Another proof would race with the blocks that are generated next.
                }
                miner.mine(1); // Not every parent block also solves a child block.
                return false;
            });
            awaitPayment(pool, child, chain, MERGED_MINER, settings, "--coin", ticker);
        }
        return Optional.of("beside " + parent);
    }

    /** Waits until the reward matures, a block includes the payment, and the pool sees it become final. */
    private static void awaitPayment(
            CommandThread pool, RealDaemon daemon, Network chain, String script, Path settings, String... coin) {
        generate(daemon, chain, chain.rules().coinbaseMaturity() + 1);
        awaitUnlessRejected(pool).until(() -> !daemon.call("getrawmempool").isEmpty());
        generate(daemon, chain, 1);
        assertThat(daemon.bestBlock()).contains(script);
        generate(daemon, chain, 1);
        DataCommands commands = new DataCommands(settings.resolveSibling("data"));
        awaitUnlessRejected(pool).until(() -> {
            if (!daemon.call("getrawmempool").isEmpty()) {
                generate(daemon, chain, 3); // Confirms the payment for a further block of the miner.
            }
            return commands.payout("status", coin).required("open").isEmpty();
        });
    }

    private static void generate(RealDaemon daemon, Network chain, int blocks) {
        daemon.call("generatetoaddress", blocks, address(STAKER, chain));
    }

    private static StepMiner miner(CommandThread pool, Network chain, String user) throws Exception {
        return new StepMiner(pool.awaitPort(), ProofOfWorks.of(chain), user, "step/1.0");
    }

    private static String address(String script, Network chain) {
        return Address.ofScript(Hex.decode(script), chain).orElseThrow().toString();
    }

    private static ConditionFactory awaitUnlessRejected(CommandThread pool) {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(200))
                .failFast(() -> assertThat(pool.err()).doesNotContain("REJECTED"));
    }

    /**
     * Writes the coin's row when all coins are tested. Otherwise compares it with the manual, if the manual lists this
     * daemon version.
     */
    private static void checkManualRow(String daemon, String result) throws IOException {
        Path page = SourceTree.ofRepository().root().resolve("docs/reference/chains.md");
        List<String> lines = new ArrayList<>(Files.readAllLines(page));
        String row = daemon + result.replace("|  |", "| |");
        if (COINS.equals("all")) {
            String coin = daemon.substring(0, daemon.indexOf('`') + 1);
            lines.removeIf(line -> line.startsWith(coin));
            int end = lines.indexOf("| coin | daemon | mined | paid | merged and paid |");
            while (!lines.get(end).isEmpty()) {
                end++;
            }
            lines.add(end, row);
            Files.write(page, lines);
        }
        assertThat(lines).filteredOn(line -> line.startsWith(daemon)).isSubsetOf(row);
    }
}
