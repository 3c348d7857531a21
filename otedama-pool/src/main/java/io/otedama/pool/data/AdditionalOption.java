package io.otedama.pool.data;

import picocli.CommandLine.Option;

/** The {@code --additional} option of the commands that credit miners. */
final class AdditionalOption {
    @Option(
            names = "--additional",
            description = "Credits the full amount. Without it, the amount is reduced by what payments recorded with"
                    + " 'payout book' have already paid beyond the balances, as after a restore.")
    private boolean isSet;

    boolean isSet() {
        return isSet;
    }
}
