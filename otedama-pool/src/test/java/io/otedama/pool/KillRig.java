package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One data directory, the lives of a {@link KillPoolProcess} in it, and what must hold after each. One thread. */
final class KillRig {
    private static final String DONEE = "bcrt1pfwxjqvtt4tcxrtdluukfmy2dv7xd2qzdfy6kajv5nwn4yam3wxkq3553uh";
    private static final List<String> MINERS =
            List.of("bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080");

    private static final long PATIENCE_S = 60;

    /** Shares, of which every tenth is a block. */
    private static final int MOST_UNTIL_EXPLAINED = 3_000;

    /** A payment that waits for so long is raised by itself. */
    private static final int MAX_HOURS = 12;

    private final Path data;
    private final Path twin;
    private final AckMiner miner = new AckMiner(Duration.ZERO);
    private final KillCopy copy;

    /** With the daemon and its wallet. */
    private final KillCopy machine;

    private int lives;
    private String terms = "pplns:fee=100,donation=50,donation-to=" + DONEE;
    private String wallet = "all";

    /** Of the pool's clock; the daemon's is right. */
    private int hoursAhead;

    private List<String> lastSaid = List.of();

    /** Whether the directory has forgotten payments that nobody has explained yet. */
    private boolean forgetful;

    /** Those that it had forgotten when it was restored, and its last record then. */
    private Set<Hash256> forgotten = Set.of();

    private long restoredAt;

    /** Whether the books have every account: a payment to nobody that they know cannot be booked. */
    private boolean knowsAll;

    KillRig(Path directory) {
        this.data = directory.resolve("data");
        this.twin = directory.resolve("twin");
        this.copy = new KillCopy(data, directory.resolve("copy"), false);
        this.machine = new KillCopy(data, directory.resolve("machine"), true);
    }

    /** What an operator may do between two lives: other terms, another wallet, an old copy of the directory in its place. */
    void change(Random random) throws IOException {
        if (!knowsAll) {
            return;
        }
        terms = List.of("pplns:", "prop:", "tides:").get(random.nextInt(3));
        terms += "fee=" + random.nextInt(500);
        terms += random.nextBoolean() ? ",donation=" + (1 + random.nextInt(200)) + ",donation-to=" + DONEE : "";
        if (copy.isThere() && !isBehind() && random.nextInt(3) == 0) {
            copy.restore(miner.acknowledged());
            forget();
        } else if (machine.isThere() && !isBehind() && random.nextInt(4) == 0) {
            restoreMachine();
        } else if (!forgetful && random.nextInt(3) == 0) {
            copy.take(miner.acknowledged());
        } else if (!forgetful && random.nextInt(3) == 0) {
            machine.take(miner.acknowledged());
        }
        if (!isBehind() && random.nextInt(4) == 0) {
            payAtOnce(random.nextBoolean());
        }
        hoursAhead = random.nextInt(4) == 0 ? 1 + random.nextInt(MAX_HOURS) : 0;
        wallet = forgetful ? "all" : List.of("all", "0", "1").get(random.nextInt(3)); // only who has sent it can tell
    }

    /** Whether the daemon lacks blocks. */
    private boolean isBehind() {
        return Files.exists(KillNetwork.directory(data));
    }

    /** Daemon, wallet and directory are as they were at one moment; other nodes have what happened since. */
    private void restoreMachine() throws IOException {
        forgotten = KillNetwork.goOn(data, machine, miner.acknowledged());
        restoredAt = KillChecks.lastRecord(data);
        forgetful = true;
    }

    /** The directory is older than the chain. */
    private void forget() {
        try (RegtestChain chain = KillPoolProcess.chain(data);
                RegtestServer node = RegtestServer.start(chain)) {
            forgotten = KillChecks.forgotten(node, data);
        }
        restoredAt = KillChecks.lastRecord(data);
        forgetful = !forgotten.isEmpty();
    }

    /**
     * The directory and a copy of it pay at the same moment.
     *
     * @param copyLives whether the pool goes on with the copy
     */
    private void payAtOnce(boolean copyLives) throws IOException {
        KillCopy both = new KillCopy(data, twin, false);
        both.take(miner.acknowledged());
        boolean isPaidByCopy = KillTwins.pay(data, twin);
        if (copyLives) {
            both.restore(miner.acknowledged());
        }
        if (isPaidByCopy != copyLives) {
            forget();
        }
    }

    /** How often an old copy was put in place. */
    int restored() {
        return copy.restored();
    }

    int acknowledged() {
        return miner.acknowledged().size();
    }

    /** A life without a trap, killed when so many shares are acknowledged. */
    void liveUntil(int shares) throws Exception {
        live("never", 1, pool -> acknowledged() >= shares);
    }

    /** As {@link #liveUntil}, but it goes on until the books know every payment again: that comes to an end while blocks are found. */
    void liveUntilExplained(int shares) throws Exception {
        AtomicInteger most = new AtomicInteger(Integer.MAX_VALUE);
        List<String> said = live("never", 1, pool -> {
            if (!isBehind() || pool.out().contains(KillNetwork.WHOLE)) {
                most.compareAndSet(Integer.MAX_VALUE, Math.max(shares, acknowledged()) + MOST_UNTIL_EXPLAINED);
            }
            return acknowledged() >= most.get() || (acknowledged() >= shares && !isForgetful(pool.out()));
        });
        assertThat(forgetful && acknowledged() >= most.get())
                .as("payments cannot be booked: " + said)
                .isFalse();
    }

    /**
     * A life that ends by a kill.
     *
     * @param point where it stops by itself, if it gets there, and at which time it does
     * @param isOver asked between two shares
     * @return what it has said
     */
    List<String> live(String point, int hit, Predicate<PoolProcess> isOver) throws Exception {
        String account = MINERS.get(lives++ % MINERS.size());
        List<String> said;
        try (PoolProcess pool = start(point, Integer.toString(hit))) {
            String first = pool.awaitLine(l -> l.startsWith("at ") || l.startsWith("stratum: "));
            if (first.startsWith("stratum: ")) {
                mine(pool, account, isOver);
            }
            pool.kill();
            said = pool.out();
            lastSaid = said;
            listen(said);
        }
        check("kill " + lives + ", point " + point + ", " + terms + ", wallet " + wallet + ", clock ahead " + hoursAhead
                + " h");
        return said;
    }

    /** What the life has said about payments that the books may not know. */
    private void listen(List<String> said) throws IOException {
        assertThat(said).doesNotContain(KillOperator.TOO_EARLY);
        forgetful = isForgetful(said);
        if (said.contains(KillNetwork.WHOLE)) {
            KillNetwork.forget(data);
        }
    }

    /** Whether there are payments that the books do not know after a life that has said this. */
    private boolean isForgetful(List<String> said) {
        int whole = said.indexOf(KillNetwork.WHOLE);
        int explained = said.lastIndexOf(KillOperator.EXPLAINED);
        int byHand = said.lastIndexOf(KillOperator.BY_HAND);
        return byHand > explained || (forgetful && (explained < 0 || (isBehind() && whole < 0) || explained < whole));
    }

    /** One miner speaks Stratum V1, another one Stratum V2, at the same time and for the same account. */
    private void mine(PoolProcess pool, String account, Predicate<PoolProcess> isOver) throws Exception {
        int port = pool.awaitPort();
        AtomicBoolean over = new AtomicBoolean();
        V2StepMiner.Kind kind = lives % 2 == 0 ? V2StepMiner.Kind.STANDARD : V2StepMiner.Kind.EXTENDED;
        CompletableFuture<Void> second = CompletableFuture.runAsync(() -> {
            try (V2StepMiner v2 = new V2StepMiner(port, null, new Sha256dProofOfWork(), kind, account + ".v2")) {
                v2.mineShares(miner.acknowledged(), () -> over.get() || isOver.test(pool));
            } catch (IOException e) {
                // the pool stopped before this one could begin
            } catch (AssertionError e) {
                if (!over.get()) { // or while it did
                    throw e;
                }
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        });
        miner.mine(port, account, () -> isOver.test(pool));
        over.set(true);
        pool.kill();
        second.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    private PoolProcess start(String... arguments) {
        List<String> all = new ArrayList<>(List.of(data.toString(), terms, wallet, Integer.toString(hoursAhead)));
        all.addAll(Arrays.asList(arguments));
        return PoolProcess.start(KillPoolProcess.class, all.toArray(String[]::new));
    }

    private OfflineLedger check(String when) {
        try {
            OfflineLedger books = KillChecks.journal(data, miner.acknowledged());
            knowsAll = books.balance(DONEE).isPresent()
                    && MINERS.stream().allMatch(m -> books.balance(m).isPresent());
            try (RegtestChain chain = KillPoolProcess.chain(data)) {
                KillChecks.bookedFirst(data, restoredAt, KillChecks.mined(chain, forgotten));
                if (!forgetful) {
                    MINERS.forEach(account -> KillChecks.paidOnce(books, chain, account));
                }
            }
            return books;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("after " + when + "; it had said " + lastSaid, e);
        }
    }

    /** A last life that pays everybody: then books and chain must be equal, to the unit. */
    OfflineLedger settle() throws Exception {
        wallet = "all";
        hoursAhead = 0;
        try (PoolProcess pool = start("settle")) {
            pool.awaitLine("settled"::equals);
            assertThat(pool.awaitExit()).as(pool.err()).isZero();
        }
        forgetful = false;
        OfflineLedger books = check("settling");
        try (RegtestChain chain = KillPoolProcess.chain(data)) {
            for (String account : MINERS) {
                if (books.balance(account).isEmpty()) { // after a few lives not everybody has mined
                    assertThat(PaymentAudit.received(chain, account)).isZero();
                    continue;
                }
                Balance balance = books.balance(account).orElseThrow();
                assertThat(balance.paid()).isEqualTo(received(books, chain, account));
                assertThat(balance.paying()).isZero();
                assertThat(balance.immature()).isZero();
                assertThat(balance.payable()).isLessThan(KillPoolProcess.THRESHOLD);
            }
            assertThat(books.balance(DONEE).map(Balance::paid).orElse(0L)).isEqualTo(received(books, chain, DONEE));
            assertThat(KillChecks.sum(books) + KillChecks.paymentFees(data))
                    .as("the ledger knows every block of the pool")
                    .isEqualTo(earned(chain, books));
        }
        assertThat(books.payments()).isEmpty();
        assertThat(CommandRun.of("ledger", "verify", "--data", data.toString()).exitCode())
                .isZero();
        return books;
    }

    private static long received(OfflineLedger books, RegtestChain chain, String account) {
        return PaymentAudit.received(chain, account) + PaymentAudit.receivedDirectly(books, chain, account);
    }

    /** Of all blocks in the chain whose coinbase pays where those that the books know do. */
    private static long earned(RegtestChain chain, OfflineLedger books) {
        Set<Hash256> known = books.blocks().stream().map(BlockBook.Entry::hash).collect(Collectors.toSet());
        Set<String> scripts = new HashSet<>();
        known.forEach(hash -> chain.block(hash).ifPresent(block -> scripts.add(script(block))));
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
