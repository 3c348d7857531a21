package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalletInvariantsTest {
    @ParameterizedTest
    @CsvSource({
        "no debt of the pool,   0,       6000,    1000000,   0",
        "a consolidation,       6000,    6000,    1000000,   6000",
        "a loss beside the fee, 6001,    6000,    1000000,   6000",
        "half a minimum payout, 9000000, 9000000, 1000000,   500000",
        "a tenth of maxFee,     9000000, 9000000, 100000000, 1000000"
    })
    void onlySmallTransactionFeesMayStayOwed(String name, long overdraft, long fees, long threshold, long allowed) {
        assertThat(WalletInvariants.mayStayOwed(overdraft, fees, threshold, 10_000_000))
                .as(name)
                .isEqualTo(allowed);
    }
}
