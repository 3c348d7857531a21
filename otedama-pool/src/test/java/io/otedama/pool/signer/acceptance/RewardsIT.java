package io.otedama.pool.signer.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.node.rpc.RpcException;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Coins count as a reward only once, however a real wallet lists them. A second reward would be a second allowance. */
@Tag(Tags.LONG)
class RewardsIT extends SignerFixture {
    private static final int MWEB_HEIGHT = 432;

    @Test
    void anMwebPegOutIsOneRewardAndNoCoinbase() throws IOException {
        startChainAndSigner("litecoin", "-vbparams=mweb:0:9999999999", "-walletbroadcast=1");
        chain.generate(MWEB_HEIGHT - 1 - chain.height());
        chain.call("createwallet", "mweb");
        chain.bank("sendtoaddress", chain.callWallet("mweb", "getnewaddress", "", "mweb"), 11);
        chain.generate(FINAL_DEPTH);

        chain.callWallet("mweb", "sendtoaddress", incomeAddress, 10);
        chain.call("syncwithvalidationinterfacequeue"); // The pool's wallet also sees it in the mempool.

        for (int depth = 1; depth <= FINAL_DEPTH + 1; depth++) {
            chain.generate(1);
            assertThat(rewards()).singleElement().satisfies(reward -> {
                assertThat(reward.required("amount").asLong())
                        .isEqualTo(chain.received(incomeAddress))
                        .isEqualTo(10 * COIN);
                assertThat(reward.required("coinbase").asBoolean()).isFalse();
            });
        }
    }

    @ParameterizedTest
    @OnBothDaemons
    void neitherARewoundNodeNorTheWalletsOwnPaymentMakesAReward(String coin) throws IOException {
        startChain(coin);
        chain.mature();
        String beforeInit = chain.deposit(COIN, List.of(incomeAddress));
        String block = chain.tip();
        chain.generate(2 * FINAL_DEPTH);
        initSigner(chain.port());
        startSigner();
        divide("opening", Map.of());

        chain.call("invalidateblock", block);
        assertThatThrownBy(this::rewards).hasMessageContaining("syncing");
        chain.call("reconsiderblock", block);
        assertIsNoReward(beforeInit);

        String signed = sign(payment(chain.utxos(incomeAddress), Map.of(incomeAddress, limit / 2), FEE));
        String own = ask("sendrawtransaction", signed).asText();
        for (int depth = 1; depth <= FINAL_DEPTH; depth++) {
            chain.generate(1);
            assertIsNoReward(own);
        }
        assertThat(chain.received(incomeAddress)).isEqualTo(limit / 2);
    }

    private void assertIsNoReward(String txid) {
        assertThat(rewards()).isEmpty();
        assertThatThrownBy(() -> divide(txid, newPayees(1, FEE))).isInstanceOf(RpcException.class);
    }

    /** Returns the undivided rewards, apart from the opening balance. */
    private List<JsonNode> rewards() {
        return ask("getsignerinfo")
                .required("rewards")
                .valueStream()
                .filter(reward -> reward.has("blockhash"))
                .toList();
    }
}
