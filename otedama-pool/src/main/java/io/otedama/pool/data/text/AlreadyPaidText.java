package io.otedama.pool.data.text;

import io.otedama.chain.CoinUnit;
import io.otedama.pool.console.CommandOutput;

/** Explains why a credit was reduced by what the wallet had already paid. */
public final class AlreadyPaidText {
    private AlreadyPaidText() {}

    /** Prints the explanation, unless the amount is 0. */
    public static void print(CommandOutput output, long alreadyPaid, CoinUnit unit) {
        if (alreadyPaid > 0) {
            output.printMessage(
                    unit.format(alreadyPaid) + " of this goes to pool:fee, because payments that were booked after"
                            + " a restore have already paid that much beyond the balances. Money that"
                            + " is owed on top of those payments needs --additional");
        }
    }
}
