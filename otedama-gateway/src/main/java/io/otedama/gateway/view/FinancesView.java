package io.otedama.gateway.view;

import io.otedama.Finances;
import org.jspecify.annotations.Nullable;

/** The {@link Finances} of one coin as the HTTP API and the {@code ledger summary} command present them. */
public record FinancesView(
        String ticker,
        long feesEarned,
        long withdrawn,
        long fees,
        long reserve,
        long rounding,
        long immature,
        long payable,
        long paying,
        long owed,
        @Nullable Long wallet,
        @Nullable Long surplus,
        @Nullable Double solvency,
        long settled,
        long withdrawable) {

    public static FinancesView of(String ticker, Finances f, long withdrawable) {
        return new FinancesView(
                ticker,
                f.feesEarned(),
                f.withdrawn(),
                f.fees(),
                f.reserve(),
                f.rounding(),
                f.immature(),
                f.payable(),
                f.paying(),
                f.owed(),
                f.wallet(),
                f.surplus(),
                f.solvency(),
                f.settled(),
                withdrawable);
    }
}
