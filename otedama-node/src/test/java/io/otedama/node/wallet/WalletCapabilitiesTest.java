package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.WalletException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the options of {@code fundrawtransaction} are read from the help of different daemons. */
class WalletCapabilitiesTest {
    private static final String METHODS = "fundrawtransaction decoderawtransaction getmempoolentry gettransaction"
            + " gettxout listlockunspent listtransactions listunspent lockunspent sendrawtransaction"
            + " signrawtransactionwithwallet ";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "changePosition feeRate subtractFeeFromOutputs",
                "change_position fee_rate feeRate subtract_fee_from_outputs"
            })
    void anOptionMayBeListedUnderEitherName(String options) {
        try (RegtestDaemon daemon = daemonWithOptions(options)) {
            assertThat(daemon.wallet().spendable()).isPositive();
        }
    }

    @Test
    void aFeeRateInAnotherUnitIsNoSubstitute() {
        try (RegtestDaemon daemon = daemonWithOptions("change_position fee_rate subtract_fee_from_outputs")) {
            assertThatThrownBy(() -> daemon.wallet().spendable())
                    .isInstanceOf(WalletException.class)
                    .hasMessageContaining("it lacks fundrawtransaction with feeRate;");
        }
    }

    /** One text serves as both the list of methods and the help for one of them. */
    private RegtestDaemon daemonWithOptions(String options) {
        RegtestDaemon daemon = new RegtestDaemon(directory, "");
        daemon.server().fakeAnswers("help", 2, '"' + (METHODS + options).replace(" ", "\\n") + '"');
        return daemon;
    }
}
