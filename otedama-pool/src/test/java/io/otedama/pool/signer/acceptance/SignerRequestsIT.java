package io.otedama.pool.signer.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.otedama.node.rpc.RpcException;
import io.otedama.pool.tls.KeyAuthority;
import io.otedama.signer.SignerNotice;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** What a client of the signer can and cannot get from the daemon behind it. */
class SignerRequestsIT extends SignerFixture {
    /** The methods for payments, receipts, cancelling and the fee-bump test in docs/reference/nodes.md, without unlocking. */
    private static final Set<String> ALLOWED = Set.of("""
            getblockhash getbestblockhash getblockheader getblockchaininfo getchaintips listunspent lockunspent
            listlockunspent fundrawtransaction signrawtransactionwithwallet decoderawtransaction testmempoolaccept
            sendrawtransaction gettransaction listtransactions gettxout getmempoolentry estimatesmartfee getwalletinfo
            getaddressinfo help getmempoolinfo getnetworkinfo getrawchangeaddress validateaddress abandontransaction
            getrawmempool getrawtransaction createrawtransaction getblock""".split("\\s"));

    /** A request that the signer forwards, and never makes by itself. */
    private static final String PROBE = "{\"id\":1,\"method\":\"getchaintips\",\"params\":[]}";

    @ParameterizedTest
    @OnBothDaemons
    void onlyThePoolsRequestsReachTheDaemon(String coin) throws Exception {
        startChain(coin);
        RpcProxy daemon = track(new RpcProxy(null, chain.port()));
        initSigner(daemon.port());
        startSigner();
        ask("getsignerinfo");
        daemon.methods.clear();

        sendBadRequests();
        assertThat(daemon.methods).doesNotContain("getchaintips");
        assertThat(RpcProxy.post(tls, signerPort, "/", PROBE).body()).contains(chain.tip());
        callEveryMethod();

        daemon.methods.remove("listsinceblock"); // The signer itself calls this at any time, to follow the chain.
        assertThat(daemon.methods).contains("getchaintips").isSubsetOf(ALLOWED);
    }

    private void sendBadRequests() throws Exception {
        for (KeyManager[] keys : List.of(new KeyManager[0], otherKey())) {
            // This client accepts any server, so it is the signer that ends the handshake.
            SSLContext stranger = SSLContext.getInstance("TLS");
            stranger.init(keys, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            assertThatIOException().isThrownBy(() -> RpcProxy.post(stranger, signerPort, "/", PROBE));
        }
        assertRejected("/wallet/bank", PROBE, "one wallet");
        assertRejected("/", "[" + PROBE + "]", "batch");
        assertRejected("/", PROBE.replace("[]", "{}"), "param");
        assertRejected("/", PROBE.replace("[]", "[1]"), "param");
        assertRejected("/", PROBE + " ".repeat(16 << 20), "16 MiB");
    }

    /** Returns a certificate with the same names as the pool's, from another secret. */
    private static KeyManager[] otherKey() throws Exception {
        KeyAuthority.Identity other =
                new KeyAuthority("otedama signer", new byte[32]).issue("wallet", "signer.invalid");
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("other", other.key(), new char[0], new Certificate[] {other.certificate()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        return keys.getKeyManagers();
    }

    private void assertRejected(String path, String request, String reason) throws IOException {
        assertThat(RpcProxy.post(tls, signerPort, path, request).body())
                .containsIgnoringCase(reason)
                .doesNotContain(chain.tip());
    }

    private void callEveryMethod() {
        List<String> listed = chain.call("help")
                .asText()
                .lines()
                .filter(line -> line.matches("[a-z].*"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
        assertThat(listed).containsAll(ALLOWED).contains("sendtoaddress", "walletpassphrase", "stop");
        List<String> hidden = List.of("invalidateblock", "setmocktime", "generatetoaddress");
        for (String method : Stream.concat(listed.stream(), hidden.stream()).toList()) {
            boolean isUnknown = catchThrowable(() -> ask(method)) instanceof RpcException e
                    && e.code() == RpcException.UNKNOWN_METHOD;
            assertThat(isUnknown).as("%s is rejected", method).isNotEqualTo(ALLOWED.contains(method));
        }
    }

    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void anOlderCopyOfTheDataNeitherSignsNorDivides(String coin) throws IOException {
        startChain(coin);
        chain.mature();
        List<JsonNode> utxos = newUtxos(2, 10 * COIN);
        initSigner(chain.port());
        Path file = signerData().resolve("signer.log");
        byte[] undivided = Files.readAllBytes(file);
        startSigner();
        Map<String, Long> alice = newPayees(1, 5 * COIN);
        divide("opening", alice);
        byte[] unsigned = Files.readAllBytes(file);
        sign(payment(utxos.subList(0, 1), alice, FEE)); // It is never broadcast, so the chain does not show it.
        String again = payment(utxos.subList(1, 2), alice, FEE);

        for (byte[] copy : List.of(undivided, unsigned)) {
            signer.close();
            notices.clear();
            Files.write(file, copy);
            startSigner();

            assertThatThrownBy(() -> divide("opening", newPayees(1, COIN))).hasMessageContaining("outdated");
            assertThatThrownBy(() -> sign(again)).hasMessageContaining("outdated");
            await().until(() -> notices.stream().anyMatch(notice -> notice.kind() == SignerNotice.Kind.FAILING));
        }
    }

    /** The transaction exceeds the standard size, so no node would relay it, but a block can hold it. */
    @ParameterizedTest
    @OnBothDaemons
    @Tag(Tags.LONG)
    void theLargestRequestsSucceed(String coin) throws IOException {
        startChainAndSigner(coin);
        chain.call("generatetoaddress", 1, poolAddress);
        chain.mature();
        List<JsonNode> utxos = newUtxos(1_000, COIN / 100);
        Map<String, Long> paid = newPayees(2_000, 50_000);
        Map<String, Long> all = newPayees(98_000, 50_000);
        all.putAll(paid);

        divide(chain.utxos(poolAddress).get(0).path("txid").asText(), all);
        chain.mineOnly(sign(payment(utxos, paid, FEE)));

        assertThat(chain.received(paid.keySet().toArray(String[]::new)))
                .isEqualTo(sum(paid))
                .isGreaterThan(limit);
        chain.generate(FINAL_DEPTH);
        assertOnlyFeesUsedTheBudget();
        assertThat(status().allowances()).hasSize(98_000);
    }
}
