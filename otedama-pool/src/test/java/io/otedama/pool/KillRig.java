package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.account.Account;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.ledger.BlockBook;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.drill.AckMiner;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pow.Sha256dProofOfWork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs a {@link KillPoolProcess} repeatedly on one data directory, and checks the invariants after each run.
 * Single-threaded.
 */
final class KillRig {
    private static final String DONEE = "bcrt1pfwxjqvtt4tcxrtdluukfmy2dv7xd2qzdfy6kajv5nwn4yam3wxkq3553uh";
    private static final List<String> MINERS =
            List.of("bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080");

    /** The accounts that mine instead of the addresses if the logins are names. */
    static final List<Account> NAMES = List.of(
            Account.named("alice")
                    .withPayout("BTC", Payout.to(MINERS.get(0), 9_000).and(MINERS.get(1), 1_000)),
            Account.named("bob").withPayout("BTC", Payout.to(MINERS.get(0))));

    private static final long TIMEOUT_S = 60;

    /** A limit in shares would not do: a busy host accepts thousands before the pool's first payout round ends. */
    private static final Duration RECONCILIATION_TIMEOUT = Duration.ofMinutes(5);

    /** A payment that has been pending this long gets an automatic fee bump. */
    private static final int MAX_HOURS = 12;

    private final Path data;
    private final Path twin;
    private final Logins logins;
    private final AckMiner miner = new AckMiner(Duration.ZERO);
    private final KillCopy copy;

    /** A copy that includes the daemon and its wallet. */
    private final KillCopy hostCopy;

    private int runs;
    private String terms = "pplns:fee=100,donation=50,donation-to=" + DONEE;
    private String wallet = "all";

    /** How far the pool's clock is ahead. The daemon's clock is correct. */
    private int hoursAhead;

    private List<String> lastOutput = List.of();

    /** Whether there are payments that the ledger has not recorded yet. */
    private boolean hasUnrecordedPayments;

    /** The payments that the directory lacked when it was restored, and its last record at that time. */
    private Set<Hash256> unrecorded = Set.of();

    private long restoredAt;

    /** Whether the ledger has every account. A payment to an unknown account cannot be recorded. */
    private boolean hasAllAccounts;

    KillRig(Path directory, Logins logins) {
        this.logins = logins;
        this.data = directory.resolve("data");
        this.twin = directory.resolve("twin");
        this.copy = new KillCopy(data, directory.resolve("copy"), false);
        this.hostCopy = new KillCopy(data, directory.resolve("machine"), true);
    }

    /**
     * Makes random changes that an operator might make between runs: another payout scheme, another wallet, or
     * restoring an old copy.
     */
    void changeRandomly(Random random) throws IOException {
        if (!hasAllAccounts) {
            return;
        }
        terms = List.of("pplns:", "prop:", "tides:").get(random.nextInt(3));
        terms += "fee=" + random.nextInt(500);
        terms += random.nextBoolean() ? ",donation=" + (1 + random.nextInt(200)) + ",donation-to=" + DONEE : "";
        if (copy.exists() && !isBehind() && random.nextInt(3) == 0) {
            copy.restore(miner.acknowledged());
            findUnrecordedPayments();
        } else if (hostCopy.exists() && !isBehind() && random.nextInt(4) == 0) {
            restoreHost();
        } else if (!hasUnrecordedPayments && random.nextInt(3) == 0) {
            copy.take(miner.acknowledged());
        } else if (!hasUnrecordedPayments && random.nextInt(3) == 0) {
            hostCopy.take(miner.acknowledged());
        }
        if (!isBehind() && random.nextInt(4) == 0) {
            payConcurrently(random.nextBoolean());
        }
        hoursAhead = random.nextInt(4) == 0 ? 1 + random.nextInt(MAX_HOURS) : 0;
        // Only the wallet that sent a payment can report it.
        wallet = hasUnrecordedPayments ? "all" : List.of("all", "0", "1").get(random.nextInt(3));
    }

    /** Whether the daemon lacks blocks. */
    private boolean isBehind() {
        return Files.exists(KillNetwork.directory(data));
    }

    /** Restores daemon, wallet and directory to one earlier moment. The other nodes keep the blocks mined since. */
    private void restoreHost() throws IOException {
        unrecorded = KillNetwork.rollBackHost(data, hostCopy, miner.acknowledged());
        restoredAt = KillChecks.lastRecord(data);
        hasUnrecordedPayments = true;
    }

    /** Finds the payments that the restored directory lacks because it is older than the chain. */
    private void findUnrecordedPayments() {
        try (RegtestChain chain = KillPoolProcess.chain(data);
                RegtestServer node = RegtestServer.start(chain)) {
            unrecorded = KillChecks.unrecordedSends(node, data);
        }
        restoredAt = KillChecks.lastRecord(data);
        hasUnrecordedPayments = !unrecorded.isEmpty();
    }

    /**
     * Runs a payout from the directory and from a copy of it concurrently.
     *
     * @param keepCopy whether the pool continues with the copy
     */
    private void payConcurrently(boolean keepCopy) throws IOException {
        KillCopy twinCopy = new KillCopy(data, twin, false);
        twinCopy.take(miner.acknowledged());
        boolean isPaidByCopy = KillTwins.pay(data, twin);
        if (keepCopy) {
            twinCopy.restore(miner.acknowledged());
        }
        if (isPaidByCopy != keepCopy) {
            findUnrecordedPayments();
        }
    }

    /** Returns how often an old copy was restored. */
    int restoreCount() {
        return copy.restoreCount();
    }

    int acknowledged() {
        return miner.acknowledged().size();
    }

    /** Runs the pool without a kill point, and kills it once this many shares are acknowledged. */
    void runUntil(int shares) throws Exception {
        runAndKill("never", 1, pool -> acknowledged() >= shares);
    }

    /**
     * Like {@link #runUntil}, but continues until the ledger has recorded every payment again, which must happen as
     * long as blocks are found.
     */
    void runUntilReconciled(int shares) throws Exception {
        long deadline = System.nanoTime() + RECONCILIATION_TIMEOUT.toNanos();
        BooleanSupplier isOverdue = () -> System.nanoTime() - deadline > 0;
        List<String> output = runAndKill(
                "never",
                1,
                pool -> isOverdue.getAsBoolean()
                        || (acknowledged() >= shares && !leavesUnrecordedPayments(pool.out())));
        assertThat(hasUnrecordedPayments && isOverdue.getAsBoolean())
                .as("payments cannot be booked: " + output)
                .isFalse();
    }

    /**
     * Runs the pool once and kills it.
     *
     * @param point the kill point at which it stops if it gets there for the {@code hit}-th time
     * @param shouldStop evaluated between shares
     * @return the lines of its standard output
     */
    List<String> runAndKill(String point, int hit, Predicate<PoolProcess> shouldStop) throws Exception {
        String account = MINERS.get(runs++ % MINERS.size());
        List<String> output;
        try (PoolProcess pool = start(point, Integer.toString(hit))) {
            String first = pool.awaitLine(l -> l.startsWith("at ") || l.startsWith("stratum: "));
            if (first.startsWith("stratum: ")) {
                mine(pool, account, shouldStop);
            }
            pool.kill();
            output = pool.out();
            lastOutput = output;
            processOutput(output);
        }
        check("kill " + runs + ", point " + point + ", " + terms + ", wallet " + wallet + ", clock ahead " + hoursAhead
                + " h");
        return output;
    }

    /** Updates the state from what a run printed about unrecorded payments. */
    private void processOutput(List<String> output) throws IOException {
        assertThat(output).doesNotContain(KillOperator.TOO_EARLY);
        hasUnrecordedPayments = leavesUnrecordedPayments(output);
        if (output.contains(KillNetwork.SYNCED)) {
            KillNetwork.delete(data);
        }
    }

    /** Returns whether unrecorded payments remain after a run with this output. */
    private boolean leavesUnrecordedPayments(List<String> output) {
        int syncedIndex = output.indexOf(KillNetwork.SYNCED);
        int reconciledIndex = output.lastIndexOf(KillOperator.RECONCILED);
        int manualPaymentIndex = output.lastIndexOf(KillOperator.MANUAL_PAYMENT);
        return manualPaymentIndex > reconciledIndex
                || (hasUnrecordedPayments
                        && (reconciledIndex < 0 || (isBehind() && syncedIndex < 0) || reconciledIndex < syncedIndex));
    }

    /** Mines concurrently over Stratum V1 and Stratum V2, for the same address or for one name each. */
    private void mine(PoolProcess pool, String address, Predicate<PoolProcess> shouldStop) throws Exception {
        String v1Account = logins == Logins.NAMES ? NAMES.get(0).name() : address;
        String v2Account = logins == Logins.NAMES ? NAMES.get(1).name() : address;
        int port = pool.awaitPort();
        AtomicBoolean stopped = new AtomicBoolean();
        V2StepMiner.Kind kind = runs % 2 == 0 ? V2StepMiner.Kind.STANDARD : V2StepMiner.Kind.EXTENDED;
        CompletableFuture<Void> second = CompletableFuture.runAsync(() -> {
            try (V2StepMiner v2 = new V2StepMiner(port, null, new Sha256dProofOfWork(), kind, v2Account + ".v2")) {
                v2.mineShares(miner.acknowledged(), () -> stopped.get() || shouldStop.test(pool));
            } catch (IOException e) {
                // The pool stopped before this miner could start.
            } catch (AssertionError e) {
                if (!stopped.get()) { // Ignore failures caused by the pool stopping while the miner was running.
                    throw e;
                }
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        });
        miner.mine(port, v1Account, () -> shouldStop.test(pool));
        stopped.set(true);
        pool.kill();
        second.get(TIMEOUT_S, TimeUnit.SECONDS);
    }

    private PoolProcess start(String... arguments) {
        List<String> all =
                new ArrayList<>(List.of(data.toString(), terms, wallet, Integer.toString(hoursAhead), logins.name()));
        all.addAll(Arrays.asList(arguments));
        return PoolProcess.start(KillPoolProcess.class, all.toArray(String[]::new));
    }

    private OfflineLedger check(String when) {
        try {
            OfflineLedger ledger = KillChecks.verifyJournal(data, miner.acknowledged());
            hasAllAccounts = ledger.balance(DONEE).isPresent()
                    && MINERS.stream().allMatch(m -> ledger.balance(m).isPresent());
            try (RegtestChain chain = KillPoolProcess.chain(data)) {
                KillChecks.assertRecordedBeforeNewPayments(data, restoredAt, KillChecks.mined(chain, unrecorded));
                if (!hasUnrecordedPayments) {
                    MINERS.forEach(account -> KillChecks.assertPaidOnce(ledger, chain, account));
                }
            }
            return ledger;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("after " + when + "; it had said " + lastOutput, e);
        }
    }

    /** Runs the pool a last time to pay everyone. The ledger must then match the chain exactly. */
    OfflineLedger settle() throws Exception {
        wallet = "all";
        hoursAhead = 0;
        try (PoolProcess pool = start("settle")) {
            pool.awaitLine("settled"::equals);
            assertThat(pool.awaitExit()).as(pool.err()).isZero();
        }
        hasUnrecordedPayments = false;
        OfflineLedger ledger = check("settling");
        try (RegtestChain chain = KillPoolProcess.chain(data)) {
            for (String account : MINERS) {
                if (ledger.balance(account).isEmpty()) { // After only a few runs, some accounts have not mined yet.
                    assertThat(PaymentAudit.received(chain, account)).isZero();
                    continue;
                }
                Balance balance = ledger.balance(account).orElseThrow();
                assertThat(balance.paid()).isEqualTo(received(ledger, chain, account));
                assertThat(balance.paying()).isZero();
                assertThat(balance.immature()).isZero();
                assertThat(balance.payable()).isLessThan(KillPoolProcess.THRESHOLD);
            }
            assertThat(ledger.balance(DONEE).map(Balance::paid).orElse(0L)).isEqualTo(received(ledger, chain, DONEE));
            if (logins == Logins.NAMES) {
                assertNamesReceivedTheirCredits(ledger, chain);
            }
            assertThat(KillChecks.sum(ledger) + KillChecks.paymentFees(data))
                    .as("the ledger knows every block of the pool")
                    .isEqualTo(earned(chain, ledger));
        }
        assertThat(ledger.payments()).isEmpty();
        assertThat(CommandRun.of("ledger", "verify", "--data", data.toString()).exitCode())
                .isZero();
        return ledger;
    }

    private void assertNamesReceivedTheirCredits(OfflineLedger ledger, RegtestChain chain) {
        long alice = KillChecks.credits(data, NAMES.get(0).name());
        long bob = KillChecks.credits(data, NAMES.get(1).name());
        long shared = received(ledger, chain, MINERS.get(0));
        long tenth = received(ledger, chain, MINERS.get(1));
        assertThat(shared + tenth).isPositive().isEqualTo(alice + bob);
        assertThat(tenth)
                .as("a transfer rounds by less than one unit, and each needs a new block")
                .isCloseTo(alice / 10, within((long) ledger.blocks().size()));
    }

    private static long received(OfflineLedger ledger, RegtestChain chain, String account) {
        return PaymentAudit.received(chain, account) + PaymentAudit.receivedDirectly(ledger, chain, account);
    }

    /**
     * Returns the total reward of all blocks in the chain whose coinbase pays the same scripts as the ledger's blocks.
     */
    private static long earned(RegtestChain chain, OfflineLedger ledger) {
        Set<Hash256> ledgerBlocks =
                ledger.blocks().stream().map(BlockBook.Entry::hash).collect(Collectors.toSet());
        Set<String> scripts = new HashSet<>();
        ledgerBlocks.forEach(hash -> chain.block(hash).ifPresent(block -> scripts.add(script(block))));
        long sum = 0;
        for (int height = 1; height <= chain.height(); height++) {
            RegtestBlock block = chain.blockAt(height).orElseThrow();
            sum += scripts.contains(script(block)) ? block.coinbase().outputValue() : 0;
        }
        return sum;
    }

    private static String script(RegtestBlock block) {
        return Hex.encode(block.coinbase().outputs().get(0).script());
    }
}
