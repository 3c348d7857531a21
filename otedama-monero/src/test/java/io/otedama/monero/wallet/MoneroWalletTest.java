package io.otedama.monero.wallet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.otedama.chain.AddressFormat;
import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PaymentTooLargeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.monero.MoneroFamily;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletSend;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the wallet adapter against scripted responses. One HTTP server acts as both the wallet and the daemon. */
class MoneroWalletTest {
    private static final AddressFormat ADDRESSES =
            MoneroFamily.REGTEST.addressFormat().orElseThrow();
    private static final Hash256 TXID = Hash256.ofDisplay("ab".repeat(32));

    /**
     * Response bodies by method or endpoint. Single quotes stand for double quotes, and each character is sent as one
     * byte.
     */
    private final Map<String, String> responses = new ConcurrentHashMap<>();

    private final Map<String, String> attributes = new ConcurrentHashMap<>();

    /** Runs when the wallet is asked for its incoming transfers in the mempool. */
    private volatile Runnable onMempoolListed = () -> {};

    private HttpServer server;
    private MoneroWallet wallet;

    @BeforeEach
    void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        wallet = new MoneroWallet(url, List.of(url), "fakechain", ADDRESSES, PoolClock.system());
        stubTip(100);
        stubError("get_attribute", -45, "Attribute not found.");
    }

    @AfterEach
    void close() {
        wallet.close();
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode request = new ObjectMapper().readTree(exchange.getRequestBody());
            String method = request.path("method")
                    .asText(exchange.getRequestURI().getPath().substring(1));
            String attribute = attributes.get(request.at("/params/key").asText());
            byte[] body = (attribute == null
                            ? responses.getOrDefault(method, "{'result':{},'status':'OK'}")
                            : "{'result':{'value':'" + attribute + "'}}")
                    .replace('\'', '"')
                    .getBytes(ISO_8859_1);
            if (request.at("/params/pool").asBoolean()) {
                onMempoolListed.run();
            }
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private void stubResult(String method, String fields) {
        responses.put(method, "{'result':{" + fields + "}}");
    }

    private void stubError(String method, int code, String message) {
        responses.put(method, "{'error':{'code':" + code + ",'message':'" + message + "'}}");
    }

    private void stubTip(int height) {
        stubResult("get_info", "'status':'OK','nettype':'fakechain','synchronized':true,'height':" + (height + 1));
        stubResult("get_height", "'height':" + (height + 1));
    }

    private void stubOutgoingTransfer(String fields) {
        stubResult(
                "get_transfers",
                "'out':[{'txid':'" + TXID + "','amount':9,'fee':1,'timestamp':5,'height':90," + fields + "}]");
    }

    @Test
    void recognisesItsSubaddressesAndDoesNotTakeAFailureForAStranger() {
        stubResult("get_address_index", "'index':{'major':0,'minor':3}");
        assertThat(wallet.recognisesAddress(MoneroSamples.ALICE)).isTrue();

        stubError("get_address_index", -2, "Address does not belong to the wallet");
        assertThat(wallet.recognisesAddress(MoneroSamples.ALICE)).isFalse();

        stubError("get_address_index", -13, "No wallet file");
        assertThatThrownBy(() -> wallet.recognisesAddress(MoneroSamples.ALICE))
                .isInstanceOfSatisfying(
                        WalletException.class, e -> assertThat(e.reason()).isEqualTo(Reason.UNREACHABLE))
                .hasMessageContaining("--wallet-file");
    }

    private static String destinationJson(String address) {
        return "{'amount':4,'address':'" + address + "'}";
    }

    private static TransactionPlan plan(long amount) {
        return new TransactionPlan(
                List.of(new PaymentOutput(ADDRESSES.decode(MoneroSamples.ALICE), amount)),
                FeeRate.estimated(6, 10_000),
                FeePayer.WALLET,
                1_000);
    }

    /**
     * The invalid destination follows a valid address, to check that a partial list of payees is not treated as
     * complete.
     */
    @ParameterizedTest
    @ValueSource(strings = {"monero:%s?tx_amount=1", "donate.example.org", ""})
    void invalidDestinationMarksPayeesAsUnknown(String destination) {
        stubOutgoingTransfer("'destinations':[" + destinationJson(MoneroSamples.ALICE) + ","
                + destinationJson(destination.formatted(MoneroSamples.ALICE)) + "]");

        assertThat(wallet.sentSince(0)).containsExactly(new WalletSend(TXID, 5_000, List.of(), 90, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"damaged", "null", "{}"})
    void corruptPayeeRecordMarksPayeesAsUnknown(String record) {
        stubOutgoingTransfer("'note':''");
        stubResult("get_attribute", "'value':'" + record + "'");

        assertThat(wallet.sentSince(0)).extracting(WalletSend::payeesUnknown).containsExactly(true);
    }

    /** The wallet returns the bytes of a note verbatim, and uses an escape sequence that is not valid in JSON. */
    @ParameterizedTest
    @ValueSource(strings = {"caf\u00e9 au lait", "a\\vb"})
    void noteWithInvalidJsonDoesNotHideTransfer(String note) {
        stubOutgoingTransfer("'note':'" + note + "','destinations':[" + destinationJson(MoneroSamples.ALICE) + "]");

        assertThat(wallet.sentSince(0).get(0).outputs()).hasSize(1);
    }

    /** A wallet that refreshes incrementally keeps a transfer pending until it has listed the whole mempool. */
    @Test
    void transferThatHasLeftTheMempoolLeavesTheHistory() {
        stubResult("get_transfers", "'pending':[{'txid':'" + TXID + "','amount':9,'fee':1,'timestamp':5}]");
        onMempoolListed = () -> stubResult("get_transfers", "");

        assertThat(wallet.sentSince(0)).hasSize(1);
        assertThat(wallet.sentSince(0)).isEmpty();
    }

    @Test
    void rejectsTransactionThatWalletWouldSplitAsTooLarge() {
        stubError("transfer", -18, "Transaction would be too large.  try /transfer_split.");

        assertThatThrownBy(() -> wallet.prepare(plan(100))).isInstanceOf(PaymentTooLargeException.class);
    }

    /** The pool would otherwise sign a payment in each round that it cannot send. */
    @ParameterizedTest
    @CsvSource({"true, false, 1", "true, true, 0", "false, false, 0"})
    void onlyAnUnlockedOutputThatIsNotFrozenIsUsable(boolean isUnlocked, boolean isFrozen, int usable) {
        stubResult(
                "incoming_transfers",
                "'transfers':[{'key_image':'%s','amount':1,'unlocked':%s,'frozen':%s}]"
                        .formatted(TXID, isUnlocked, isFrozen));

        assertThat(wallet.usable(Set.of(new TxOutPoint(TXID, 0)))).hasSize(usable);
    }

    @Test
    void rejectsPlanWithTooManyInputsBeforeCallingWallet() {
        String output = "{'key_image':'" + TXID + "','amount':1,'unlocked':true,'frozen':false}";
        stubResult("incoming_transfers", "'transfers':[" + String.join(",", Collections.nCopies(300, output)) + "]");
        stubError("transfer", -17, "asked");

        assertThatThrownBy(() -> wallet.prepare(plan(200))).hasMessageContaining("asked");
        assertThatThrownBy(() -> wallet.prepare(plan(201))).isInstanceOf(PaymentTooLargeException.class);
        assertThatThrownBy(() -> wallet.prepare(plan(301))).hasMessageContaining("insufficient funds");
    }

    @Test
    void outdatedRingErrorNamesRingDatabase() {
        stubError("transfer", -4, "Known ring does not include the spent output: 7");

        assertThatThrownBy(() -> wallet.prepare(plan(100))).hasMessageContainingAll("0.18.4.3", "--shared-ringdb-dir");
    }

    @Test
    void paymentUnminedForTenBlocksIsStuckUntilItLeavesMempool() {
        String inMempool = "{'status':'OK','txs':[{'tx_hash':'" + TXID + "','as_hex':'02','in_pool':true}]}";
        responses.put("get_transactions", inMempool);
        assertThat(stuckReasonAt(100)).isEmpty();
        assertThat(stuckReasonAt(109)).isEmpty();
        assertThat(stuckReasonAt(110).orElseThrow()).contains("10 blocks", "flush_txpool " + TXID);

        responses.remove("get_transactions");
        assertThat(stuckReasonAt(110)).isEmpty();
        responses.put("get_transactions", inMempool);
        assertThat(stuckReasonAt(111)).isEmpty();
    }

    private Optional<String> stuckReasonAt(int height) {
        stubTip(height);
        var unused = wallet.state(TXID, List.of());
        return wallet.whyStuck(TXID);
    }

    @Test
    void discardedBlockIsOrphanedOnceDaemonHasAnotherAtItsHeight() {
        Hash256 block = Hash256.ofDisplay("cd".repeat(32));
        stubResult("get_block_header_by_hash", "'status':'OK','block_header':{'orphan_status':false,'depth':0}");
        assertThat(wallet.isOrphaned(block, 100)).isFalse();

        stubError("get_block_header_by_hash", -5, "Internal error: can\\u0027t get block by hash");
        assertThat(wallet.isOrphaned(block, 101)).isFalse();
        assertThat(wallet.isOrphaned(block, 100)).isTrue();
    }

    @Test
    void fundsIncludeLockedChangeButNotImmatureRewards() {
        stubResult("get_balance", "'balance':1000,'unlocked_balance':100");
        stubResult(
                "get_transfers",
                "'in':[{'type':'block','locked':true,'amount':600},{'type':'block','locked':false,'amount':100}]");

        assertThat(wallet.funds()).isEqualTo(400);
    }

    /** The wallet counts the change of both payments, although a reorganisation has unconfirmed the one that the other spends. */
    @Test
    void fundsLeaveOutWhatAPendingPaymentHasSpentOfAnUnconfirmedOne() {
        stubResult("get_balance", "'balance':1000,'unlocked_balance':100");
        stubResult("get_transfers", "'pending':[{'txid':'" + TXID + "'}]");
        attributes.put("otedama.inputs." + TXID, "cd".repeat(32) + "=300");
        assertThat(wallet.funds()).isEqualTo(1_000);

        stubError("frozen", -1, "Key image not found");

        assertThat(wallet.funds()).isEqualTo(700);
    }

    @Test
    void rejectsViewOnlyAndMultisigWallets() {
        stubError("sign_transfer", -39, "cannot load unsigned_txset");
        wallet.checkCanSign();

        stubError("sign_transfer", -29, "command not supported by watch-only wallet");
        assertThatThrownBy(wallet::checkCanSign)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("view-only");

        stubResult("is_multisig", "'multisig':true");
        assertThatThrownBy(wallet::checkCanSign).hasMessageContaining("multisig");
    }
}
