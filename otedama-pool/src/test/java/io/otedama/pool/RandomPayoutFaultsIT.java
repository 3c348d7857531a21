package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.error.PoolException;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.PayoutTerms;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a pool against Litecoin Core through a random mix of fee spikes, fee bumps, abandoned and cancelled payments, restarts,
 * reorganisations, withdrawals and restores of the wallet or the data directory. No address may ever receive more than it
 * earned, and each must have received everything once the faults stop.
 *
 * <p>CI runs one short episode per payout scheme, and {@code -Plong-runs} many long ones. {@code -Dotedama.seed=N}
 * repeats the choices of a run; a failure prints the steps that led to it.
 */
@Timeout(3_600)
@Tag(Tags.DAEMON)
class RandomPayoutFaultsIT {
    private static final int CHAINS = Integer.getInteger("otedama.chains", SeededRandom.rounds(1, 6));
    private static final int STEPS = Integer.getInteger("otedama.steps", SeededRandom.rounds(6, 60));
    private static final int CANCELLATIONS = SeededRandom.rounds(0, 1);
    private static final String PPLNS = "pplns:window=0.25,underfull=scale";
    private static final String PPS = "pps:reserve=10000000000000";

    /** Deep enough to undo a final payment, but not a mature block. */
    private static final int MAX_REORG = 3;

    private static final int CONFIRMATIONS = 2;
    private static final long MAX_FEE_RATE = 100_000;
    private static final int MAX_RECOVERY_ROUNDS = 40;

    /** Blocks from a certain height on would need an MWEB transaction. */
    private static final String WITHOUT_MWEB = "-vbparams=mweb:9000000000:9999999999";

    @TempDir
    private Path directory;

    private final SeededRandom random = SeededRandom.forTest(RandomPayoutFaultsIT.class);

    @Test
    void everyAddressReceivesWhatItEarnedAndNoMore() throws Exception {
        for (int i = 0; i < CHAINS; i++) {
            Path nodes = directory.resolve("chain" + i);
            try (LitecoinRegtest chain =
                    LitecoinRegtest.start(nodes, 2, "-mempoolreplacement=1", "-persistmempool=0", WITHOUT_MWEB)) {
                Daemon daemon = new Daemon(chain, nodes.resolve("node0"));
                for (String terms : List.of(PPLNS, PPS)) {
                    new Episode(daemon, terms).play();
                }
            }
        }
    }

    /**
     * Returns a fresh address that belongs to no wallet, since a payee's wallet would rebroadcast transactions itself.
     */
    private String newAddress() {
        byte[] script = Hex.decode("0014" + Hex.encode(random.bytes(20)));
        return Address.ofScript(script, Network.LITECOIN_REGTEST).orElseThrow().toString();
    }

    /** The daemon that has the pool's wallet. */
    private final class Daemon {
        static final String WALLET = "pool";

        private final LitecoinRegtest chain;
        private final LitecoinNode node;
        private final Path home;
        private final String address;
        private boolean hasFeeSpike;

        Daemon(LitecoinRegtest chain, Path home) {
            this.chain = chain;
            this.node = chain.node(0);
            this.home = home;
            node.call("createwallet", WALLET);
            address = chain.newAddress(0, WALLET);
            node.call("generatetoaddress", Network.COINBASE_MATURITY + 30, address);
        }

        JsonNode wallet(String method, Object... parameters) {
            return node.callWallet(WALLET, method, parameters);
        }

        /** Empties the mempool; the wallet then rebroadcasts what it has not abandoned, if that pays enough. */
        void restart(boolean feeSpike) throws IOException {
            node.stop();
            hasFeeSpike = feeSpike;
            Files.writeString(home.resolve("litecoin.conf"), feeSpike ? "minrelaytxfee=0.005\n" : "");
            chain.restart(0);
            node.call("loadwallet", WALLET);
        }

        void restoreWallet(Path backup) throws IOException {
            node.call("unloadwallet", WALLET);
            Path wallets = home.resolve("regtest/wallets");
            Files.copy(backup, wallets.resolve(WALLET).resolve("wallet.dat"), StandardCopyOption.REPLACE_EXISTING);
            node.call("loadwallet", WALLET);
        }

        /** Returns the wallet's outgoing outputs that are neither confirmed nor in conflict with the chain. */
        List<JsonNode> unconfirmedSends() {
            return wallet("listtransactions", "*", 10_000)
                    .valueStream()
                    .filter(entry -> entry.path("category").asText().equals("send"))
                    .filter(entry -> entry.path("confirmations").asInt() == 0)
                    .toList();
        }
    }

    private interface Action {
        void run() throws Exception;
    }

    private record Step(String name, int weight, Action action) {}

    /** One pool with a new data directory, from its first share until everybody is paid. */
    private final class Episode {
        private final Daemon daemon;
        private final LitecoinNode node;
        private final RestorablePool pool;
        private final PayoutOracle oracle;
        private final List<String> history = new ArrayList<>();
        private final List<String> miners = new ArrayList<>(List.of(newAddress(), newAddress(), newAddress()));
        private final Set<String> withdrawals = new LinkedHashSet<>();

        /** Raw transactions by id that some other node has seen, and may relay at any time. */
        private final Map<String, String> seenByOthers = new LinkedHashMap<>();

        private final List<Step> steps = List.of(
                new Step("share", 4, this::share),
                new Step("earn and pay", 6, this::earnAndPay),
                new Step("blocks", 3, () -> mine(1 + random.nextInt(3))),
                new Step("payout run", 2, () -> runAction("run", PayoutRun::runNow)),
                new Step("bump", 2, this::bump),
                new Step("bumpfee in the wallet", 1, this::bumpInWallet),
                new Step("evicted payment", 4, this::evictPayment),
                new Step("daemon restart", 2, () -> restartDaemon(false)),
                new Step("pool restart", 1, () -> whileStopped(() -> {})),
                new Step("abandon", 1, () -> abandon(false)),
                new Step("operator", 3, this::followAdvice),
                new Step("relay by another node", 2, this::relayOldTransactions),
                new Step("reorganisation", 2, this::reorganise),
                new Step("withdrawal", 2, this::withdraw),
                new Step("data backup", 1, () -> whileStopped(this::backUpData)),
                new Step("data restore", 2, this::restoreData),
                new Step("forgotten payment", 3, this::forgetPayment),
                new Step("wallet backup", 1, this::backUpWallet),
                new Step("wallet restore", 2, this::restoreWallet));

        private Path dataBackup;
        private PayoutOracle.Entitlements entitlementsAtBackup;
        private Path walletBackup;
        private int runs;

        Episode(Daemon daemon, String terms) throws IOException {
            this.daemon = daemon;
            this.node = daemon.node;
            this.pool = new RestorablePool(node, Daemon.WALLET, daemon.address, PayoutTerms.parse(terms), directory);
            this.oracle = new PayoutOracle(node, terms.equals(PPS));
            history.add(terms);
        }

        void play() throws Exception {
            try (pool) {
                startPool();
                share(miners.get(0));
                whileStopped(this::backUpData);
                backUpWallet();
                earnAndPay();
                for (int i = 0; i < STEPS; i++) {
                    Step step = nextStep();
                    history.add("height " + node.height() + ": " + step.name());
                    step.action().run();
                    oracle.assertNobodyIsOverpaid();
                }
                recover(); // Recover before the next restore can hide a shortfall.
                for (int i = 0; i < CANCELLATIONS; i++) {
                    cancelBumpedPayment();
                    recover();
                }
                forgetPayment(); // This scenario needs too many steps to coincide to be left to chance.
                recover();
                System.out.println(String.join("\n", history));
            } catch (Exception | AssertionError e) {
                throw new AssertionError(e + "\nafter these steps:\n" + String.join("\n", history), e);
            }
        }

        private Step nextStep() {
            int choice = random.nextInt(steps.stream().mapToInt(Step::weight).sum());
            for (Step step : steps) {
                choice -= step.weight();
                if (choice < 0) {
                    return step;
                }
            }
            throw new AssertionError(choice);
        }

        /** Stops the faults and follows the instructions in the pool's messages. */
        private void recover() throws Exception {
            history.add("recovery");
            if (daemon.hasFeeSpike) {
                restartDaemon(false);
            }
            mine(RestorablePool.MATURITY);
            for (int round = 0; round < MAX_RECOVERY_ROUNDS && !isSettled(); round++) {
                if (runAction("run", PayoutRun::runNow).state() == PayoutStatus.State.HELD) {
                    abandon(true);
                    followAdvice();
                }
                mine(CONFIRMATIONS);
                oracle.assertNobodyIsOverpaid();
            }
            assertThat(oracle.unpaid()).as("still unpaid").isEmpty();
            assertThat(isSettled()).as("settled: %s", pool.payouts().status()).isTrue();
            abandon(true);
            relayOldTransactions();
            mine(MAX_REORG + 1); // Buries these blocks beyond the next episode's reorganisations.
            oracle.assertNobodyIsOverpaid();
        }

        private boolean isSettled() {
            PayoutStatus status = pool.payouts().refresh().join();
            return status.state() == PayoutStatus.State.IDLE
                    && status.openPayments() == 0
                    && pool.payouts().plan().isEmpty()
                    && oracle.unpaid().isEmpty();
        }

        /** With a limit on the fee rate, a spike makes payouts wait; without one, the pool bumps their fees. */
        private void startPool() {
            startPool(random.nextInt(3) == 0 ? 0 : MAX_FEE_RATE);
        }

        private void startPool(long maxFeeRate) {
            history.add("  started with maxFeeRate " + maxFeeRate);
            pool.start(PaymentPolicy.defaults().withConfirmations(CONFIRMATIONS).withMaxFeeRate(maxFeeRate));
        }

        private void whileStopped(Action action) throws Exception {
            pool.close();
            action.run();
            startPool();
        }

        private void restartDaemon(boolean feeSpike) throws Exception {
            whileStopped(() -> daemon.restart(feeSpike));
        }

        private void mine(int blocks) {
            node.call("generatetoaddress", blocks, newAddress());
            pool.awaitTip();
        }

        private void share() throws Exception {
            share(miners.get(random.nextInt(miners.size())));
        }

        private void share(String miner) throws Exception {
            history.add("  share of " + miner);
            oracle.onShare(miner, pool.mine(miner));
        }

        private void earnAndPay() throws Exception {
            share();
            mine(RestorablePool.MATURITY);
            runAction("run", PayoutRun::runNow);
        }

        private void evictPayment() throws Exception {
            if (daemon.hasFeeSpike) {
                restartDaemon(false);
            }
            followAdvice(); // Releases any hold, so that there is a payment to evict.
            earnAndPay();
            if (random.nextBoolean()) {
                bump();
            }
            restartDaemon(true);
            abandon(random.nextBoolean());
            if (random.nextInt(4) > 0) {
                followAdvice();
            }
            if (random.nextBoolean()) {
                restartDaemon(false);
            }
        }

        /**
         * A version of a cancelled payment returns while the process that cancelled it is still running. The random steps
         * cannot produce this, because they stop the pool whenever they restart the daemon.
         */
        private void cancelBumpedPayment() throws Exception {
            history.add("cancel a bumped payment after abandoning only its newest version");
            earnAndPay();
            RestorablePool.until(() -> pool.payouts().runNow().join().openPayments() > 0);
            String first = node.call("getrawmempool").get(0).asText();
            String raw = node.call("getrawtransaction", first).asText();
            bump();
            String newest = node.call("getrawmempool").get(0).asText();
            assertThat(newest).as("the bumped version").isNotEqualTo(first);

            pool.close();
            daemon.restart(true);
            startPool(MAX_FEE_RATE); // Without a limit, the pool would bump the payment past the fee spike.
            daemon.wallet("abandontransaction", newest);
            followAdvice();

            daemon.restart(false);
            node.call("sendrawtransaction", raw);
            mine(CONFIRMATIONS);
            RestorablePool.until(() -> pool.payouts().runNow().join().state() != PayoutStatus.State.RETRYING);
            runs++;
            mine(CONFIRMATIONS);
            oracle.assertNobodyIsOverpaid();
        }

        /** Payment numbers start at 1; the pool rejects those that are not open. */
        private List<Long> paymentNumbers() {
            return LongStream.rangeClosed(1, 2L * runs + 1).boxed().toList();
        }

        private void bump() {
            paymentNumbers().forEach(id -> runAction("raise " + id, run -> run.raise(id)));
        }

        private void bumpInWallet() {
            node.call("getrawmempool")
                    .valueStream()
                    .map(JsonNode::asText)
                    .filter(txid -> !withdrawals.contains(txid))
                    .forEach(txid -> attempt("bumpfee " + txid, () -> daemon.wallet("bumpfee", txid)));
        }

        private void abandon(boolean all) {
            daemon.unconfirmedSends().stream()
                    .filter(entry -> !entry.path("abandoned").asBoolean())
                    .map(entry -> entry.path("txid").asText())
                    .distinct()
                    .filter(txid -> all || random.nextBoolean())
                    .forEach(txid -> attempt("abandon " + txid, () -> daemon.wallet("abandontransaction", txid)));
        }

        /** Tries every decision; the pool must reject those that are not safe. */
        private void followAdvice() {
            String reason = runAction("refresh", PayoutRun::refresh).reason();
            if (!reason.isEmpty()) {
                withdrawals.forEach(txid -> runAction(
                        "ignore " + txid, run -> run.ignoreSends(List.of(Hash256.ofDisplay(txid)), "withdrawal")));
            }
            runAction("book", run -> run.bookSends(List.of()));
            paymentNumbers().forEach(id -> runAction("cancel " + id, run -> run.cancel(id)));
        }

        private void relayOldTransactions() {
            seenByOthers.forEach((txid, raw) -> attempt("relay " + txid, () -> node.call("sendrawtransaction", raw)));
        }

        /** The new branch is empty, so the transactions of the old one return to the mempool. */
        private void reorganise() {
            int depth = 1 + random.nextInt(MAX_REORG);
            node.call(
                    "invalidateblock",
                    node.call("getblockhash", node.height() - depth + 1).asText());
            for (int i = 0; i <= depth; i++) {
                node.call("generateblock", newAddress(), List.of());
            }
            pool.awaitTip();
        }

        /** Withdraws to a new address, to which a miner may mine afterwards. */
        private void withdraw() {
            String address = newAddress();
            attempt("withdraw to " + address, () -> {
                String txid = daemon.wallet("sendtoaddress", address, 1).asText();
                withdrawals.add(txid);
                oracle.onWithdrawal(txid);
                miners.add(address);
            });
        }

        private void backUpData() throws IOException {
            dataBackup = pool.backup();
            entitlementsAtBackup = oracle.backup();
        }

        private void restoreData() throws Exception {
            whileStopped(() -> {
                long stopped = System.currentTimeMillis();
                Map<String, Long> unconfirmed = new HashMap<>();
                daemon.unconfirmedSends().stream()
                        .filter(entry ->
                                !withdrawals.contains(entry.path("txid").asText()))
                        .forEach(entry -> unconfirmed.merge(
                                entry.path("address").asText(),
                                -LitecoinWallet.units(entry.path("amount")),
                                Long::sum));
                oracle.onRestore(entitlementsAtBackup, MAX_REORG + 1, unconfirmed);
                pool.restore(dataBackup);
                // The wallet's timestamps have whole seconds, and a real restore takes longer than one
                RestorablePool.until(() -> System.currentTimeMillis() / 1_000 > stopped / 1_000);
            });
        }

        /** A miner is paid for work that the backup lacks, and earns more after the restore before the operator reacts. */
        private void forgetPayment() throws Exception {
            String miner = miners.get(0);
            followAdvice();
            share(miner);
            mine(RestorablePool.MATURITY);
            runAction("run", PayoutRun::runNow);
            mine(MAX_REORG + 1);
            restoreData();
            share(miner);
            mine(RestorablePool.MATURITY);
        }

        private void backUpWallet() throws IOException {
            walletBackup = Files.createTempDirectory(directory, "wallet").resolve("wallet.dat");
            daemon.wallet("backupwallet", walletBackup.toString());
        }

        private void restoreWallet() throws IOException {
            daemon.restoreWallet(walletBackup);
            // Nothing can guard against a transaction that only other nodes remember, once the journal has lost it too
            seenByOthers.keySet().removeIf(txid -> !attempt("", () -> daemon.wallet("gettransaction", txid)));
        }

        /** Runs an operator action that the pool may reject, and returns the pool's status afterwards. */
        private PayoutStatus runAction(String name, Function<PayoutRun, CompletableFuture<PayoutStatus>> action) {
            runs += name.equals("run") ? 1 : 0;
            try {
                history.add("  " + name + ": " + action.apply(pool.payouts()).join());
                node.call("getrawmempool")
                        .forEach(txid -> seenByOthers.computeIfAbsent(
                                txid.asText(),
                                id -> node.call("getrawtransaction", id).asText()));
            } catch (CompletionException e) {
                assertThat(e.getCause()).isInstanceOf(PoolException.class);
                if (!e.getMessage().contains("no open payment")) {
                    history.add("  " + name + " rejected: " + e.getCause().getMessage());
                }
            }
            return pool.payouts().status();
        }

        /** Makes a call that the daemon may reject; returns whether it succeeded. */
        private boolean attempt(String name, Runnable call) {
            try {
                call.run();
            } catch (LitecoinRpc.RpcFailure e) {
                return false;
            }
            if (!name.isEmpty()) {
                history.add("  " + name);
            }
            return true;
        }
    }
}
