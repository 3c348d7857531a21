package io.otedama.accounting;

import io.otedama.account.RegisteredAccount;
import io.otedama.job.CoinbaseRoom;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutBook;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The accounts that the next coinbase could pay: their share of the block, their balance from earlier blocks, or both.
 * Immutable.
 *
 * <p>Claims are ordered by total, largest first, with ties broken by address, and the coinbase pays as many as it has
 * room for. Each of those accounts receives its share of the block in full. Their earlier balances are deducted from
 * the pool's own output, largest first, until that output is used up; they are never taken from another account's
 * share. The balance of an account that does not fit grows with every block until it is among the largest.
 *
 * <p>Registered names have no claim, because only transfers move their money. A held address has a claim to its share of
 * the block, but not to its earlier balance.
 *
 * <p>A balance counts as being paid from when such a block is found, as paid when it matures, and as payable again if
 * it is orphaned. Under solo mining with a fee or donation, the pool receives the whole reward and owes the finder its
 * part if both outputs do not fit, as in a coinbase of 250 bytes with merged mining or a long tag.
 *
 * @param claims one claim per account, largest first
 * @param computedAt the sequence of the last journal record that they reflect
 */
public record CoinbaseClaims(List<Claim> claims, long computedAt) {
    /**
     * The smallest amount worth an output, in base units. Smaller outputs are dust, or cost more to spend than they are
     * worth.
     */
    public static final long MIN_OUTPUT = 10_000;

    /** No account has a claim. */
    public static final CoinbaseClaims NONE = new CoinbaseClaims(List.of(), 0);

    private static final Comparator<Claim> LARGEST_FIRST =
            Comparator.comparingLong(Claim::total).reversed().thenComparing(Claim::address);

    private static final Comparator<Claim> LARGEST_DEBT_FIRST =
            Comparator.comparingLong(Claim::debt).reversed().thenComparing(Claim::address);

    /**
     * Computes the claims of all accounts that the current scheme weighs. Call on the ledger's thread.
     *
     * @param rest the block reward after fee and donation, in base units
     * @param includeDebts whether to include debts; they wait while payouts are paused or on hold, and after a restore
     *     until the chain has been checked and the sheet approved
     */
    public static CoinbaseClaims byWeight(Accounting accounting, long rest, boolean includeDebts) {
        // A forecast lacks a round and every scheme after it. An output by that forecast would be too small,
        // and its account gets nothing else of the block.
        boolean hasRound = accounting.schemes().payoutBooks(accounting.book()).anyMatch(PayoutBook::isRoundBased);
        BlockWeights weights = hasRound ? BlockWeights.reserve() : accounting.forecast();
        return of(
                accounting,
                AccountAmounts.divide(rest, weights, AccountAmounts.NONE, accounting.accounts()),
                includeDebts);
    }

    /** Computes claims for debts only. Call on the ledger's thread. */
    public static CoinbaseClaims debts(Accounting accounting) {
        return of(accounting, AccountAmounts.NONE, true);
    }

    private static CoinbaseClaims of(Accounting accounting, AccountAmounts shares, boolean includeDebts) {
        List<Claim> claims = new ArrayList<>();
        boolean paysDebts = includeDebts
                && accounting.restoreStatus().uncheckedSince() == 0
                && PayoutPause.of(accounting).isEmpty()
                && !SafetyHold.holdsPayouts(accounting);
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            long debt = paysDebts ? accounting.ledger().balance(account, Bucket.PAYABLE) : 0;
            long share = shares.get(account);
            if (Math.addExact(share, debt) >= MIN_OUTPUT
                    && accounting.accounts().isMiner(account)) {
                Claim claim = new Claim(account, accounting.accounts().name(account), share, debt);
                allowed(claim, accounting.customers().find(claim.address)).ifPresent(claims::add);
            }
        }
        claims.sort(LARGEST_FIRST);
        return new CoinbaseClaims(List.copyOf(claims), accounting.lastSequence());
    }

    /** Returns the part of a claim that the account's settings allow a coinbase to pay. */
    private static Optional<Claim> allowed(Claim claim, @Nullable RegisteredAccount registered) {
        if (registered == null
                || (registered.isAddress() && !registered.settings().held())) {
            return Optional.of(claim);
        }
        return registered.isAddress() && claim.share >= MIN_OUTPUT
                ? Optional.of(new Claim(claim.account, claim.address, claim.share, 0))
                : Optional.empty();
    }

    /** Returns a copy without the accounts that have no output script. */
    public CoinbaseClaims withScript(Function<String, byte @Nullable []> scripts) {
        return new CoinbaseClaims(
                claims.stream().filter(c -> scripts.apply(c.address) != null).toList(), computedAt);
    }

    /**
     * Returns how many of the leading claims fit into the coinbase.
     *
     * @param scripts the output script for the address of every claim
     */
    public int countFitting(CoinbaseRoom room, Function<String, byte[]> scripts) {
        int count = 0;
        while (count < claims.size() && room.take(scripts.apply(claims.get(count).address))) {
            count++;
        }
        return count;
    }

    /**
     * Returns the coinbase payments for the first {@code count} claims, largest claim first. A claim is omitted if it
     * falls below {@link #MIN_OUTPUT} because the pool's output cannot cover its debt.
     *
     * @param available the total available to the claims and the pool's output, in base units
     */
    public List<Payment> pay(int count, long available) {
        List<Claim> selected = claims.subList(0, count);
        long remaining = selected.stream().mapToLong(Claim::share).reduce(available, Math::subtractExact);
        TreeMap<Integer, Long> carried = new TreeMap<>();
        for (Claim claim : selected.stream().sorted(LARGEST_DEBT_FIRST).toList()) {
            long part = Math.min(claim.debt, remaining);
            if (claim.share + part >= MIN_OUTPUT) {
                carried.put(claim.account, part);
                remaining -= part;
            } else {
                remaining += claim.share;
            }
        }
        return selected.stream()
                .filter(claim -> carried.containsKey(claim.account))
                .map(claim ->
                        new Payment(claim.account, claim.address, claim.share, carried.getOrDefault(claim.account, 0L)))
                .toList();
    }

    /**
     * What one account could receive from the next coinbase.
     *
     * @param share its part of the block, in base units
     * @param debt its payable balance from earlier blocks, in base units
     */
    public record Claim(int account, String address, long share, long debt) {
        private long total() {
            return Math.addExact(share, debt);
        }
    }

    /**
     * The outputs of a coinbase, as they are recorded in the journal.
     *
     * @param isRestToOwner whether the finder receives what remains after fee and donation
     */
    public record RecordedSplit(List<Payment> payments, boolean isRestToOwner) {}

    /**
     * One coinbase output to a miner.
     *
     * @param share its part of the block, in base units
     * @param carried its balance from earlier blocks that is paid as well, in base units
     */
    public record Payment(int account, String address, long share, long carried) {
        /** Returns the value of the output, in base units. */
        public long amount() {
            return Math.addExact(share, carried);
        }
    }
}
