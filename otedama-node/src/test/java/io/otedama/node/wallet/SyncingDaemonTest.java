package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.WalletBehindException;
import io.otedama.node.FakeNode;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a wallet whose daemon does not have all blocks yet, during initial sync or a reindex. */
class SyncingDaemonTest {
    private static final Hash256 PAYMENT = Hash256.ofDisplay("ab".repeat(32));
    private static final TxOutPoint COIN = new TxOutPoint(Hash256.ofDisplay("cd".repeat(32)), 1);

    private final FakeNode node = new FakeNode(Network.BITCOIN);

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void missingLandmarkBlockIsReportedAsInitialBlockDownload() {
        try (CoreWallet wallet = CoreWallet.builder()
                .endpoint(node.url())
                .network(Network.BITCOIN)
                .build()) {
            assertThatThrownBy(wallet::spendable)
                    .isInstanceOfSatisfying(
                            WalletBehindException.class,
                            e -> assertThat(e.reason()).isEqualTo(Reason.NOT_ASKED))
                    .hasMessageContaining("initial block download")
                    .hasCauseInstanceOf(RpcException.class);
        }
    }

    @Test
    void utxoNotYetSyncedIsNotTreatedAsSpent() {
        node.fault("getmempoolentry", FakeNode.error(-5, "Transaction not in mempool"));
        node.fault("gettxout", request -> FakeNode.reply(request, 200, null, null));
        node.fault("listtransactions", request -> FakeNode.reply(request, 200, List.of(), null));
        try (JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            WalletRpc rpc = new WalletRpc(client, Network.LITECOIN_REGTEST.rules(), PoolClock.system());
            TransactionTracker tracker = new TransactionTracker(rpc, new WalletLag(rpc));
            setFundingConfirmations(0);
            assertThat(tracker.find(PAYMENT, List.of(COIN)))
                    .as("the payer's block was orphaned")
                    .isEqualTo(TransactionState.conflicted(null));

            node.chain().initialDownload(true);
            assertThatThrownBy(() -> tracker.find(PAYMENT, List.of(COIN)))
                    .isInstanceOfSatisfying(
                            WalletBehindException.class,
                            e -> assertThat(e.reason()).isEqualTo(Reason.UNREACHABLE))
                    .hasMessageContaining("does not have the inputs of transaction " + PAYMENT);

            setFundingConfirmations(120);
            assertThat(tracker.find(PAYMENT, List.of(COIN))).isEqualTo(TransactionState.conflicted(null));
        }
    }

    @Test
    void blockThatAReindexHasYetToConnectIsNotOrphaned() {
        Hash256 block = node.chain().tip();
        node.chain().forkStatus("valid-fork");
        node.chain().invalidate(1);
        try (JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            WalletLag lag = new WalletLag(new WalletRpc(client, Network.BITCOIN.rules(), PoolClock.system()));

            assertThatThrownBy(() -> lag.isOrphaned(block)).isInstanceOf(WalletBehindException.class);

            node.chain().mine(2);
            assertThat(lag.isOrphaned(block)).isTrue();
        }
    }

    @Test
    void reportsLagWhileWalletHistoryMayBeIncomplete() {
        stubResult("getnetworkinfo", Map.of("connections", 1));
        stubResult("getwalletinfo", Map.of("scanning", false));
        try (JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            WalletLag lag = new WalletLag(new WalletRpc(client, Network.LITECOIN_REGTEST.rules(), PoolClock.system()));
            assertThat(lag.explain(null, 0)).isEmpty();
            assertThat(lag.explain(PAYMENT, 9_000_000)).get().asString().contains("block 9000000");
            stubResult("getblockheader", Map.of("confirmations", -1));
            assertThat(lag.explain(PAYMENT, 9_000_000)).as("it was orphaned").isEmpty();

            stubResult("getwalletinfo", Map.of("scanning", Map.of("duration", 9, "progress", 0.25)));
            assertThat(lag.explain(null, 0)).get().asString().contains("25 %");
            stubResult("getwalletinfo", Map.of("scanning", false));
            stubResult("getnetworkinfo", Map.of("connections", 0));
            assertThat(lag.explain(null, 0))
                    .as("nobody has told it of new blocks")
                    .get()
                    .asString()
                    .contains("has no peers")
                    .doesNotContain("behind", " of ");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "regtest, , 0, false, 104, ready",
        "signet, 51, 0, false, 104, ready",
        "signet, , 0, false, 104, ready",
        "signet, 51, 0, true, 200, 104 of 200 blocks",
        "signet, 5121ae, 0, false, 104, has no peers",
        "testnet4, , 0, false, 104, has no peers",
        "main, , 0, true, 200, has no peers",
        "main, , 8, true, 200, 104 of 200 blocks",
        "main, , 8, true, 104, knows of no block after 104"
    })
    void namesWhatTheDaemonLacks(
            String chain, String challenge, int peers, boolean syncing, int headers, String expected) {
        Map<String, Object> state = new HashMap<>(
                Map.of("chain", chain, "blocks", 104, "headers", headers, "initialblockdownload", syncing));
        if (challenge != null) {
            state.put("signet_challenge", challenge);
        }
        stubResult("getblockchaininfo", state);
        stubResult("getnetworkinfo", Map.of("connections", peers));
        stubResult("getwalletinfo", Map.of("scanning", false));
        try (JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            WalletLag lag = new WalletLag(new WalletRpc(client, Network.BITCOIN.rules(), PoolClock.system()));
            assertThat(lag.explain(null, 0).orElse("ready")).contains(expected);
        }
    }

    private void stubResult(String method, Map<String, Object> result) {
        node.fault(method, request -> FakeNode.reply(request, 200, result, null));
    }

    /** Sets the confirmations of the transaction that funded the UTXO; the payment itself has none. */
    private void setFundingConfirmations(int fundingConfirmations) {
        node.fault("gettransaction", request -> {
            boolean isFunding =
                    request.path("params").path(0).asText().equals(COIN.txid().toString());
            return FakeNode.reply(request, 200, Map.of("confirmations", isFunding ? fundingConfirmations : 0), null);
        });
    }
}
