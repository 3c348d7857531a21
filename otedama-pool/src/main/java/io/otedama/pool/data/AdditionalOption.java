package io.otedama.pool.data;

import picocli.CommandLine.Option;

/** The {@code --additional} option of the commands that credit miners. */
final class AdditionalOption {
    @Option(
            names = "--additional",
            description =
                    "Deprecated, and not needed after 'ledger reconcile'. Credits the full amount after a restore by"
                            + " 'payout book'. Without it, the amount is reduced by what those payments paid beyond the balances.")
    private boolean isSet;

    boolean isSet() {
        return isSet;
    }
}
