package io.otedama.accounting;

import io.otedama.ledger.FeeListener;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.ReserveAccount;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The reserve as a scheme that bears the risk sees it. The scheme prices every share at the pool's fee, and this class
 * converts each credit to the account's own fee, against the reserve. Remainders are carried, because a small miner's
 * credits would otherwise round to nothing. Not thread-safe.
 */
final class ShareCredits implements ReserveAccount {
    private static final BigInteger MAX_BALANCE = BigInteger.valueOf(Long.MAX_VALUE);

    private final ReserveAccount reserve;
    private final OwnFees ownFees;

    /** What each account is still owed, in units of {@code 1 / rates.basis()}. */
    private final Map<Integer, Integer> remainders = new TreeMap<>();

    /** The accounts that have submitted a share since the scheme last had the chance to credit them. */
    private final BitSet uncredited = new BitSet();

    private FeeRates rates = new FeeRates(0, 0);
    private @Nullable FeeListener feeListener;

    ShareCredits(ReserveAccount reserve, OwnFees ownFees) {
        this.reserve = reserve;
        this.ownFees = ownFees;
    }

    /** Starts over for a new scheme. Like the old scheme's own fractions, the remainders are dropped. */
    void reset(FeeRates schemeRates, @Nullable FeeListener listener) {
        feeListener = listener;
        rates = schemeRates;
        remainders.clear();
        uncredited.clear();
    }

    /** Allocates nothing once the account is known. */
    void onShare(int account) {
        uncredited.set(account);
    }

    void onSettled() {
        uncredited.clear();
    }

    /** Returns the accounts with shares since the last {@link #onSettled}. Callers must not modify the set. */
    BitSet uncredited() {
        return uncredited;
    }

    /** Returns the part of a share's value that the miners with the lowest fee receive, in basis points. */
    int highestKept() {
        return rates.kept(ownFees.lowest(rates.poolFee()));
    }

    /** Returns how much the scheme can credit even if every share comes from an account with the lowest fee. */
    @Override
    public long balance() {
        long balance = reserve.balance();
        return balance <= 0
                ? balance
                : BigInteger.valueOf(balance)
                        .multiply(BigInteger.valueOf(rates.basis()))
                        .divide(BigInteger.valueOf(Math.max(1, highestKept())))
                        .min(MAX_BALANCE)
                        .longValue();
    }

    @Override
    public void credit(int account, long amount) {
        int fee = Objects.requireNonNullElse(ownFees.of(account), rates.poolFee());
        long converted = rates.convert(amount, fee);
        int remainder = rates.remainder(amount, fee);
        if (remainder > 0) {
            int carried = remainders.getOrDefault(account, 0) + remainder;
            converted += carried / rates.basis();
            remainders.put(account, carried % rates.basis());
        }
        if (converted != 0) {
            reserve.credit(account, converted);
        }
        if (feeListener != null) {
            // What this account is charged is what an account with the complementary fee would keep.
            int complement = rates.kept(fee);
            feeListener.onShares(
                    account,
                    converted,
                    rates.convert(amount, complement),
                    rates.remainder(amount, complement),
                    rates.basis());
        }
    }

    /** Returns the most that the reserve pays when the scheme credits this amount, however it is divided. */
    long maxCost(long amount) {
        if (amount == 0) {
            return 0;
        }
        int fee = ownFees.lowest(rates.poolFee());
        long carried =
                remainders.values().stream().mapToLong(Integer::longValue).sum();
        return Math.addExact(rates.convert(amount, fee), (carried + rates.remainder(amount, fee)) / rates.basis());
    }

    void write(StateWriter out) {
        out.putAll(remainders, (account, remainder) -> out.putInt(account).putInt(remainder));
        out.putBytes(uncredited.toByteArray());
    }

    void read(StateReader in) {
        remainders.putAll(in.getMap(in::getInt, in::getInt));
        uncredited.or(BitSet.valueOf(in.getBytes()));
    }
}
