package io.otedama.simulation.customers;

import io.otedama.AccountPayout;
import io.otedama.LedgerFeed;
import io.otedama.PoolCoin;
import io.otedama.error.FeedPositionException;
import io.otedama.error.JournalException;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The application's copy of one coin's balances, which it builds from the ledger feed as {@code docs/reference/ledger-feed.md}
 * describes. It often stops in the middle of a record's entries, and must still end with the ledger's balances.
 */
final class LedgerMirror {
    private static final Duration LONGEST_LAG = Duration.ofSeconds(10);
    private static final int STEPS_PER_INTERRUPTION = 20;
    private static final int MOST_ENTRIES_BEFORE_INTERRUPTION = 8;

    private final World world;
    private final Coin coin;
    private final Map<String, Balance> balances = new TreeMap<>();
    private String position = LedgerPosition.START.toString();
    private boolean mayHaveDiverged;

    /** Null while the application is not connected. */
    private LedgerFeed feed;

    record Balance(long immature, long payable, long paying, long paid) {
        static final Balance ZERO = new Balance(0, 0, 0, 0);

        Balance plus(Balance other) {
            return new Balance(
                    immature + other.immature, payable + other.payable, paying + other.paying, paid + other.paid);
        }
    }

    LedgerMirror(World world, Coin coin) {
        this.world = world;
        this.coin = coin;
        world.on(World.Hook.STARTED, this::disconnect);
        world.on(World.Hook.RESTORED, () -> mayHaveDiverged = true);
        world.on(World.Hook.AFTER_MINING, this::onStep);
        world.on(World.Hook.FINISHED, this::checkBalances);
        world.onClose(this::disconnect);
    }

    Balance balance(String account) {
        return balances.getOrDefault(account, Balance.ZERO);
    }

    private void disconnect() {
        if (feed != null) {
            feed.close();
            feed = null;
        }
    }

    private void onStep() {
        SplittableRandom random = world.choices().random("mirror of " + coin.name() + " " + world.step());
        if (random.nextInt(STEPS_PER_INTERRUPTION) == 0 && !world.fleet().isStopped()) {
            read(random.nextInt(1, MOST_ENTRIES_BEFORE_INTERRUPTION));
            disconnect();
        } else {
            read(Integer.MAX_VALUE);
        }
    }

    private void read(int mostEntries) {
        try {
            connect();
            for (int i = 0; i < mostEntries; i++) {
                Optional<LedgerEntry> next = feed.poll();
                // A killed pool runs on in this JVM, and what it writes then never existed
                if (!world.host().isUp()) {
                    return;
                }
                next.ifPresent(this::add);
                position = feed.position().toString();
                if (next.isEmpty()) {
                    return;
                }
            }
        } catch (JournalException | IllegalStateException e) {
            if (world.host().isUp()) {
                throw e;
            }
        }
    }

    private void connect() {
        if (feed != null) {
            return;
        }
        try {
            feed = LedgerFeed.open(world.poolCoin(coin), LedgerPosition.parse(position));
        } catch (FeedPositionException e) {
            if (!mayHaveDiverged || e.reason() != FeedPositionException.Reason.DIVERGED) {
                throw e;
            }
            world.note("the application rebuilds its mirror of " + coin.name());
            balances.clear();
            position = LedgerPosition.LATEST.toString();
            feed = LedgerFeed.open(world.poolCoin(coin), LedgerPosition.LATEST);
        }
        mayHaveDiverged = false;
    }

    private void add(LedgerEntry entry) {
        Balance change = new Balance(entry.immature(), entry.payable(), entry.paying(), entry.paid());
        balances.merge(entry.account(), change, Balance::plus);
    }

    private void checkBalances() {
        boolean isEqual = SimulatedTime.waitFor(
                () -> {
                    read(Integer.MAX_VALUE);
                    return !world.host().isUp() || difference().isEmpty();
                },
                LONGEST_LAG);
        if (!isEqual) {
            throw new AssertionError(
                    "the mirror of " + coin.name() + " differs: " + difference().orElse(""));
        }
    }

    /** The feed lists transferred money under its address, whereas a named account's balance still includes it. */
    private static Balance withTransfers(Balance mirrored, AccountPayout account, long shownAsPaying) {
        if (account.transferred() == 0) {
            return mirrored;
        }
        long waiting = account.unpaidTransfers().values().stream().reduce(0L, Long::sum);
        long paying = shownAsPaying - account.paying();
        return mirrored.plus(new Balance(0, waiting, paying, account.transferred() - waiting - paying));
    }

    /** The totals show an account that the mirror lacks. */
    private Optional<String> difference() {
        PoolCoin ledger = world.poolCoin(coin);
        Map<String, Balance> miners = new HashMap<>();
        for (String account : balances.keySet()) {
            var actual = ledger.balance(account).orElseThrow();
            Balance shown = new Balance(actual.immature(), actual.payable(), actual.paying(), actual.paid());
            Balance expected = actual.miner()
                    ? withTransfers(balance(account), ledger.treasury().account(account), shown.paying)
                    : balance(account);
            if (!expected.equals(shown) || (actual.miner() && shown.paid < balance(account).paid)) {
                return Optional.of("it has " + expected + ", and the ledger has " + actual);
            }
            if (actual.miner()) {
                miners.put(account, balance(account));
            }
        }
        Balance total = miners.values().stream().reduce(Balance.ZERO, Balance::plus);
        Map<Bucket, Long> actual = ledger.balances();
        return total.equals(new Balance(
                        actual.get(Bucket.IMMATURE),
                        actual.get(Bucket.PAYABLE),
                        actual.get(Bucket.PAYING),
                        actual.get(Bucket.PAID)))
                ? Optional.empty()
                : Optional.of("its miners have " + total + ", and the ledger's have " + actual);
    }
}
