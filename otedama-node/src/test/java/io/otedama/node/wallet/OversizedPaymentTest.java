package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.error.PaymentTooLargeException;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.wallet.WalletRpc.UnspentCoin;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payment that does not fit one transaction is reported as such, so that the pool pays it in parts. */
class OversizedPaymentTest {
    @Test
    void oneInputOverLimitIsTooLarge() {
        List<UnspentCoin> coins = IntStream.rangeClosed(0, CoinSelection.MAX_INPUTS)
                .mapToObj(index -> new UnspentCoin(new TxOutPoint(Hash256.ZERO, index), 1))
                .toList();

        new CoinSelection(coins, Set.of(), Set.of(), Long::toString).cover(CoinSelection.MAX_INPUTS, 0);
        assertThatThrownBy(() -> new CoinSelection(coins, Set.of(), Set.of(), Long::toString)
                        .cover(CoinSelection.MAX_INPUTS + 1, 0))
                .isInstanceOf(PaymentTooLargeException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Transaction too large", "The inputs size exceeds the maximum weight."})
    void daemonSizeLimitErrorIsTooLarge(String message) {
        assertThat(WalletErrors.toPaymentRejection(
                        new RpcException("node", "fundrawtransaction", WalletErrors.WALLET, message)))
                .isInstanceOf(PaymentTooLargeException.class);
    }
}
