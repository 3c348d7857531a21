package io.otedama.watch.outcome;

import io.otedama.internal.StoredTimes;
import io.otedama.payment.Standing;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.StatementLine;
import io.otedama.watch.outcome.LedgerReading.Balance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks since when each payable balance of one coin has been at or above its threshold. Not thread-safe.
 *
 * <p>Payments settle the oldest credits first, so a wait ends only when less than the threshold is left of what was
 * owed when it began. A balance that is already due at the first reading is dated from its history: it has been due
 * since the time before which at least the threshold was credited.
 *
 * <p>That history is the account's statement, or a replay of the journal if the pool has no query store. It does not
 * show when a hold, a delay or a threshold last changed, so the wait of a registered account, or of an address with an
 * unpaid transfer, begins at the first reading.
 *
 * <p>A wait also begins anew when transfers are suspended or resumed, or the wall clock jumps ahead, because no run
 * could pay it in between.
 */
final class DueBalances {
    private final Payees payees;
    private Map<String, Wait> waits = Map.of();

    /**
     * The accounts that were due at the first reading and whose history is yet to be read; null before the first
     * reading.
     */
    private @Nullable Set<String> undated;

    private long firstSequence;
    private long updatedNs;
    private long updatedMillis;

    /**
     * How long one balance has been due.
     *
     * @param remaining what is left of the balance with which the wait began
     * @param balance the account at the latest reading
     * @param isSuspended whether it waits for the operator to resume transfers, rather than for a payout run
     */
    record Wait(long sinceMillis, long remaining, Balance balance, boolean isSuspended) {}

    DueBalances(Payees payees) {
        this.payees = payees;
    }

    void update(long nowNs, long nowMillis, LedgerReading reading) {
        long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(nowNs - updatedNs);
        if (StoredTimes.isInFuture(nowMillis, updatedMillis + elapsedMillis)) {
            waits = Map.of();
        }
        updatedNs = nowNs;
        updatedMillis = nowMillis;
        Map<String, Wait> current = new HashMap<>();
        Set<String> stillUndated = new HashSet<>();
        for (Balance balance : reading.balances()) {
            if (!payees.isDue(balance, nowMillis)) {
                continue;
            }
            Wait previous = waits.get(balance.name());
            boolean isSuspended = payees.isSuspended(balance, nowMillis);
            long remaining = previous == null || previous.isSuspended() != isSuspended
                    ? 0
                    : Math.min(
                            balance.payable(),
                            previous.remaining()
                                    - reading.debited().getOrDefault(balance.account(), 0L)
                                    - (balance.transferred()
                                            - previous.balance().transferred()));
            boolean continues = remaining >= payees.thresholdOf(balance)
                    && previous != null
                    && !StoredTimes.isInFuture(previous.sinceMillis(), nowMillis);
            current.put(
                    balance.name(),
                    previous != null && continues
                            ? new Wait(previous.sinceMillis(), remaining, balance, isSuspended)
                            : new Wait(nowMillis, balance.payable(), balance, isSuspended));
            boolean isOlder = undated == null || (continues && undated.contains(balance.name()));
            if (isOlder && balance.standing().equals(Standing.NONE)) {
                stillUndated.add(balance.name());
            }
        }
        firstSequence = undated == null ? reading.sequence() : firstSequence;
        waits = current;
        undated = stillUndated;
    }

    Map<String, Wait> waits() {
        return waits;
    }

    /** Returns the accounts that may have been due since before the pool started. */
    Set<String> undated() {
        return undated == null ? Set.of() : Set.copyOf(undated);
    }

    /** Returns the journal sequence of the first reading. */
    long firstSequence() {
        return firstSequence;
    }

    /**
     * Backdates the balances that were due at the first reading.
     *
     * @param history their statement lines since {@code fromMillis}
     */
    void backdate(Map<String, List<StatementLine>> history, long fromMillis) {
        for (String account : undated()) {
            Wait wait = waits.get(account);
            List<StatementLine> lines = history.get(account);
            if (wait != null && lines != null) {
                waits.put(account, backdated(wait, payees.thresholdOf(account), lines, fromMillis));
            }
        }
        undated = Set.of();
    }

    private Wait backdated(Wait wait, long threshold, List<StatementLine> lines, long fromMillis) {
        TreeMap<Long, Long> credits = new TreeMap<>();
        for (StatementLine line : lines) {
            // The part of a block that its coinbase pays appears as a credit and as a payment at the same time.
            boolean isCredit = line.change() > 0 || line.event().kind() == EntryKind.COINBASE;
            if (isCredit && line.event().sequence() <= firstSequence) {
                credits.merge(latestTimeOf(line.event()), line.change(), Long::sum);
            }
        }
        long olderCredits = wait.remaining();
        long sinceMillis = fromMillis;
        for (Map.Entry<Long, Long> credit : credits.descendingMap().entrySet()) {
            if (olderCredits - credit.getValue() < threshold) {
                sinceMillis = credit.getKey();
                break;
            }
            olderCredits -= Math.max(0, credit.getValue());
        }
        return sinceMillis < wait.sinceMillis()
                ? new Wait(sinceMillis, olderCredits, wait.balance(), wait.isSuspended())
                : wait;
    }

    /**
     * Returns the latest time that a line covers. A line of a per-share scheme sums the hour that starts at its
     * timestamp.
     */
    private static long latestTimeOf(EntryEvent event) {
        return event.epochMillis() + (event.kind() == EntryKind.SHARES ? TimeUnit.HOURS.toMillis(1) : 0);
    }
}
