package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.WalletException;
import io.otedama.node.FakeNode;
import io.otedama.node.FakeNode.Reply;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.PoolClock;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a wallet whose history is long enough to be read in pages. */
class SendHistoryTest {
    private static final Network NETWORK = Network.BITCOIN_REGTEST;
    private static final Map<String, Object> RECEIVED = Map.of("category", "receive", "time", 9);

    private final FakeNode node = new FakeNode(NETWORK);
    private JsonRpcClient client;
    private SendHistory history;

    @BeforeEach
    void open() {
        client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT);
        history = new SendHistory(new WalletRpc(client, Network.LITECOIN_REGTEST.rules(), PoolClock.system()), NETWORK);
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    private static Map<String, Object> sent(int output) {
        return Map.of(
                "category",
                "send",
                "txid",
                "ab".repeat(32),
                "vout",
                output,
                "address",
                "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9",
                "amount",
                "-0.00050000",
                "time",
                9);
    }

    /** Pages like the daemon: the offset counts from the newest entry, and each page lists the oldest first. */
    private static Reply page(JsonNode request, List<Map<String, Object>> newestFirst) {
        int skip = Math.min(request.path("params").path(2).asInt(), newestFirst.size());
        int end = Math.min(skip + request.path("params").path(1).asInt(), newestFirst.size());
        List<Map<String, Object>> page = new ArrayList<>(newestFirst.subList(skip, end));
        Collections.reverse(page);
        return FakeNode.reply(request, 200, page, null);
    }

    @Test
    void outputCountsOnceWhenNewEntryShiftsPages() {
        List<Map<String, Object>> entries = new ArrayList<>(Collections.nCopies(SendHistory.PAGE_SIZE - 1, RECEIVED));
        entries.add(sent(1));
        entries.add(sent(0));
        node.fault("listtransactions", request -> {
            Reply page = page(request, entries);
            entries.add(0, RECEIVED);
            return page;
        });
        List<WalletSend> sends = history.sentSince(0);
        assertThat(sends).hasSize(1);
        assertThat(sends.get(0).outputs()).hasSize(2);
    }

    /**
     * The wallet keeps the replaced-by marker from its own bumpfee, even if the replacement is dropped and the original
     * is relayed again.
     */
    @Test
    void aReplacedTransactionCountsOnlyWhileItIsInTheMempool() {
        Map<String, Object> entry = new HashMap<>(sent(0));
        entry.put("replaced_by_txid", "cd".repeat(32));
        node.fault("listtransactions", request -> page(request, List.of(entry)));
        node.fault("getmempoolentry", request -> FakeNode.reply(request, 200, Map.of("vsize", 140), null));
        assertThat(history.sentSince(0)).hasSize(1);

        Map<String, Object> notFound = Map.of("code", -5, "message", "Transaction not in mempool");
        node.fault("getmempoolentry", request -> FakeNode.reply(request, 500, null, notFound));
        assertThat(history.sentSince(0)).isEmpty();
    }

    /** Litecoin Core reports no vout for outputs that leave its extension block. */
    @Test
    void outputsWithoutVoutAreAllCounted() {
        Map<String, Object> entry = new HashMap<>(sent(0));
        entry.remove("vout");
        node.fault("listtransactions", request -> page(request, List.of(entry, entry, entry)));
        assertThat(history.sentSince(0).get(0).outputs()).hasSize(3);
    }

    @Test
    void findsPaymentBehindHundredThousandEntries() {
        List<Map<String, Object>> entries = new ArrayList<>(Collections.nCopies(100_000, RECEIVED));
        entries.add(sent(0));
        node.fault("listtransactions", request -> page(request, entries));
        assertThat(history.sentSince(0)).hasSize(1);
    }

    /**
     * Dogecoin Core does not report heights, and a thousand past payments must not cost a thousand calls before each
     * new one.
     */
    @Test
    void blockHeightIsQueriedOnlyOnce() {
        Map<String, Object> entry = new HashMap<>(sent(0));
        entry.put("confirmations", 7);
        entry.put("blockhash", "cd".repeat(32));
        node.fault("listtransactions", request -> page(request, List.of(entry)));
        node.fault("getblockheader", request -> FakeNode.reply(request, 200, Map.of("height", 70), null));
        assertThat(history.sentSince(0)).extracting(WalletSend::height).containsExactly(70);
        assertThat(history.sentSince(0)).extracting(WalletSend::height).containsExactly(70);
        assertThat(node.calls("getblockheader")).isEqualTo(1);
    }

    /** A wallet that has received for years and sent nothing is read in full only once. */
    @Test
    void knownReceivedTransactionEndsHistoryScan() {
        Map<String, Object> earned = new HashMap<>(RECEIVED);
        earned.put("confirmations", 7);
        earned.put("txid", "ef".repeat(32));
        node.fault("listtransactions", request -> page(request, Collections.nCopies(20_000, earned)));
        Set<Hash256> seen = new HashSet<>();
        assertThat(history.sentSince((Hash256 txid) -> {
                    seen.add(txid);
                    return false;
                }))
                .isEmpty();
        int calls = node.calls("listtransactions");
        assertThat(calls).isGreaterThan(1);
        assertThat(history.sentSince(seen::contains)).isEmpty();
        assertThat(node.calls("listtransactions")).isEqualTo(calls + 1);
    }

    @Test
    @Tag(Tags.SLOW)
    void oversizedHistoryFailsInsteadOfBeingTruncated() {
        List<Map<String, Object>> page = Collections.nCopies(SendHistory.PAGE_SIZE, RECEIVED);
        node.fault("listtransactions", request -> FakeNode.reply(request, 200, page, null));
        assertThatThrownBy(() -> history.sentSince(0))
                .isInstanceOf(WalletException.class)
                .hasMessageContaining("a dedicated wallet");
        assertThat(history.sentSince(9_001)).isEmpty();
    }

    @Test
    void undecodableSendHasUnknownPayeesAndDoesNotHideOthers() {
        Map<String, Object> undecodable = new HashMap<>(sent(1));
        undecodable.put("txid", "cd".repeat(32));
        undecodable.put("amount", "confidential");
        undecodable.put("confirmations", 7);
        Map<String, Object> withoutTxid = Map.of("category", "move", "confirmations", 7);
        node.fault("listtransactions", request -> page(request, List.of(undecodable, withoutTxid, sent(0))));

        List<WalletSend> sends = history.sentSince((Hash256 txid) -> false);

        assertThat(sends).extracting(WalletSend::payeesUnknown).containsExactly(false, true);
        assertThat(sends.get(0).outputs()).hasSize(1);
        assertThat(sends.get(1).height()).isEqualTo(WalletSend.UNTOLD);
    }

    /** Every payment looks up the inputs of abandoned transactions. */
    @Test
    void undecodableTransactionIsFoundWithoutContents() {
        Map<String, Object> entry = new HashMap<>(sent(0));
        entry.put("abandoned", true);
        Map<String, Object> failure = Map.of("code", -22, "message", "TX decode failed");
        node.fault("listtransactions", request -> page(request, List.of(entry)));
        node.fault("gettransaction", request -> FakeNode.reply(request, 200, Map.of("hex", "02", "fee", -5), null));
        node.fault("decoderawtransaction", request -> FakeNode.reply(request, 500, null, failure));

        assertThat(history.sentSince(0)).isEmpty();
        assertThat(history.abandonedInputs()).isEmpty();
        WalletTransaction found =
                history.find(Hash256.ofDisplay("ab".repeat(32))).orElseThrow();
        assertThat(found.fee()).isEqualTo(500_000_000);
        assertThat(found.raw()).isEmpty();
        assertThat(found.outputs()).isEmpty();
    }

    @Test
    void anotherWalletsInputIsNotAFee() {
        Hash256 txid = Hash256.ofDisplay("ab".repeat(32));
        node.fault("gettransaction", request -> FakeNode.reply(request, 200, Map.of("hex", "02", "fee", 5), null));
        node.fault("decoderawtransaction", request -> FakeNode.reply(request, 200, Map.of("vin", List.of()), null));

        assertThat(history.find(txid).orElseThrow().fee()).isZero();
        assertThat(history.fundedByOthers(txid)).isEqualTo(500_000_000);
    }

    @Test
    void undecodableUtxoIsSkipped() {
        List<Map<String, Object>> utxos = List.of(
                Map.of("txid", "ab".repeat(32), "vout", 0),
                Map.of("txid", "cd".repeat(32), "vout", 0, "amount", "0.5"));
        node.fault("listunspent", request -> FakeNode.reply(request, 200, utxos, null));

        assertThat(new WalletRpc(client, NETWORK.rules(), PoolClock.system()).unspent())
                .extracting(WalletRpc.UnspentCoin::amount)
                .containsExactly(50_000_000L);
    }
}
