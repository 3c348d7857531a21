package io.otedama.payout;

import static io.otedama.operation.Operation.LEDGER_DEPOSIT;

import io.otedama.annotation.Internal;
import io.otedama.chain.Amount;
import io.otedama.chain.Target;
import io.otedama.chain.Work;

/**
 * How a scheme depends on the reserve. {@link PayoutBook#bearsRisk} does not tell: SMPPS pays from the reserve too, but
 * needs no deposit and never rejects a share.
 *
 * @param rejectsShares whether shares are rejected while the reserve is empty, as under PPS
 * @param hasParameter whether the scheme has the parameter {@code reserve}
 */
@Internal
public record ReserveUse(boolean rejectsShares, boolean hasParameter) {
    /** The command that adds to the reserve under any scheme. */
    public static final String DEPOSIT_COMMAND =
            LEDGER_DEPOSIT.command().with("--to", "pool:reserve").primaryCoin().toString();

    private static final int DIFFICULTY_ONE_BITS = 0x1d00ffff;

    public static ReserveUse of(PayoutTerms terms) {
        PayoutBook book = terms.openBook();
        boolean rejectsShares = book.bearsRisk() && (book.perShare() != null || isSpentWhenEmpty(book));
        return new ReserveUse(rejectsShares, terms.readParameters().supportsReserve());
    }

    private static boolean isSpentWhenEmpty(PayoutBook book) {
        Work work = Work.of(Target.ofCompact(DIFFICULTY_ONE_BITS));
        try {
            book.onTerms(new JobTerms(DIFFICULTY_ONE_BITS, work, Amount.UNITS_PER_COIN), new EmptyReserve());
        } catch (IllegalStateException readsShares) { // There is no journal here, and advice must not stop a pool.
            return false;
        }
        return book.isReserveSpent();
    }

    private record EmptyReserve() implements ReserveAccount {
        @Override
        public long balance() {
            return 0;
        }

        @Override
        public void credit(int account, long amount) {
            // A book without shares owes nothing.
        }
    }
}
