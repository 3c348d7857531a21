package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PayingWallet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A call that can only lead to a hint never fails the check, which also guards a reload. */
class WalletCheckTest {
    private final Problems problems = new Problems(key -> key);
    private final Problems hints = new Problems(key -> key);

    private void checkWithout(String method, Network network) {
        try (RegtestServer node =
                RegtestServer.start(RegtestChain.builder().network(network).build())) {
            node.dropCalls(method, 100);
            PayingWallet wallet = new PayingWallet(NodeEndpoint.parse(node.url()), PaymentPolicy.defaults());
            new WalletCheck(wallet, problems, hints).check(network, "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn", List.of());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"getrawmempool", "getaddressinfo", "getblockchaininfo"})
    void anUnansweredCallForAHintIsAHint(String method) {
        checkWithout(method, Network.LITECOIN_REGTEST);
        assertThat(problems.list()).isEmpty();
        assertThat(hints.list()).asString().contains("could not check", method);
    }

    @Test
    void anUnansweredCallThatPaymentsNeedIsAProblem() {
        checkWithout("listunspent", Network.LITECOIN_REGTEST);
        assertThat(problems.list()).asString().contains("listunspent");
    }

    @Test
    void bitcoinsMempoolIsNotFetched() {
        checkWithout("getrawmempool", Network.BITCOIN_REGTEST);
        assertThat(problems.list()).isEmpty();
        assertThat(hints.list()).asString().doesNotContain("getrawmempool");
    }
}
