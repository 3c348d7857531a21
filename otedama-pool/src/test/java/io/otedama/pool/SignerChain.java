package io.otedama.pool;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A real daemon for the signer's tests, with the pool's wallet and a bank that funds it. Use it from one test thread. */
public final class SignerChain implements AutoCloseable {
    private static final int BANK_BLOCKS = 10;

    private final RealDaemon daemon;
    private final Network network;
    private int addresses;

    /** Prepares the daemon of {@code bitcoin} or {@code litecoin}, or skips the test if there is none. */
    public SignerChain(String coin, Path directory, String... moreOptions) throws IOException {
        RealCoin real = RealCoin.valueOf(coin.toUpperCase(Locale.ROOT));
        // With these, a restart empties the mempool.
        List<String> options = new ArrayList<>(List.of("-persistmempool=0", "-walletbroadcast=0"));
        Path executable;
        if (real == RealCoin.LITECOIN) {
            executable = RealNode.requireOrSkip();
            // Its regtest generates no more blocks once MWEB is active.
            options.addAll(List.of("-mempoolreplacement=1", "-vbparams=mweb:9000000000:9999999999"));
        } else {
            executable = RealNode.find(coin, System.getenv(), directory).orElseGet(() -> RealNode.skipWithout(coin));
        }
        options.addAll(List.of(moreOptions));
        network = real.regtest();
        daemon = new RealDaemon(executable, directory.resolve("daemon"), real, options.toArray(String[]::new));
    }

    /** Starts the daemon. The bank can pay after {@link #mature}. */
    public void start() throws IOException {
        daemon.start();
        call("createwallet", LitecoinWallet.BANK);
        call("generatetoaddress", BANK_BLOCKS, bank("getnewaddress"));
    }

    public void restartWithEmptyMempool() throws IOException {
        daemon.node().stop();
        daemon.start();
        call("loadwallet", LitecoinWallet.BANK);
    }

    public Network network() {
        return network;
    }

    public int port() {
        return daemon.node().rpcUrl().getPort();
    }

    /** Returns the URL of the daemon, or of a proxy for it, with the credentials. */
    public static String url(int port) {
        return "http://%s:%s@127.0.0.1:%d".formatted(LitecoinNode.USER, LitecoinNode.PASSWORD, port);
    }

    /** Calls a method of the daemon or of the pool's wallet. */
    public JsonNode call(String method, Object... parameters) {
        return callWallet("pool", method, parameters);
    }

    public JsonNode callWallet(String wallet, String method, Object... parameters) {
        return daemon.node().callWallet(wallet, method, parameters);
    }

    public JsonNode bank(String method, Object... parameters) {
        return callWallet(LitecoinWallet.BANK, method, parameters);
    }

    public String tip() {
        return daemon.node().tip();
    }

    public int height() {
        return daemon.node().height();
    }

    /** Returns a new address that has no key, so that all it ever received stays among the UTXOs. */
    public String newAddress() {
        return Address.ofScript(HexFormat.of().parseHex("0014%040x".formatted(++addresses)), network)
                .orElseThrow()
                .toString();
    }

    public void generate(int blocks) {
        call("generatetoaddress", blocks, newAddress());
    }

    public void mature() {
        generate(Network.COINBASE_MATURITY);
    }

    /** Mines a block with only these transactions, standard or not. Returns false if one has a spent input. */
    public boolean mineOnly(String... transactions) {
        try {
            call("generateblock", newAddress(), transactions);
            return true;
        } catch (LitecoinRpc.RpcFailure e) {
            assertThat(e.getMessage()).containsAnyOf("bad-txns-inputs-missingorspent", "bad-txns-BIP30");
            return false;
        }
    }

    /** Has the bank pay each address the amount in a new block, and returns the txid. */
    public String deposit(long amount, List<String> to) {
        String txid = bank(
                        "sendmany",
                        "",
                        to.stream().collect(toMap(address -> address, address -> Amount.toCoins(amount))))
                .asText();
        assertThat(mineOnly(bank("gettransaction", txid).path("hex").asText())).isTrue();
        return txid;
    }

    /** Returns the confirmed UTXOs of the addresses, from the chain and not from any wallet. */
    public List<JsonNode> utxos(String... of) {
        List<String> descriptors =
                Stream.of(of).map(address -> "addr(" + address + ")").toList();
        return call("scantxoutset", "start", descriptors)
                .required("unspents")
                .valueStream()
                .toList();
    }

    /** The oracle: returns what the addresses have received on the chain, and not spent. */
    public long received(String... by) {
        return value(utxos(by));
    }

    public static long value(List<JsonNode> utxos) {
        return utxos.stream()
                .mapToLong(utxo -> LitecoinWallet.units(utxo.path("amount")))
                .sum();
    }

    /** Returns the fees of the confirmed transactions that the pool's wallet has sent. */
    public long feesPaid() {
        return -call("listtransactions", "*", Integer.MAX_VALUE)
                .valueStream()
                .filter(entry -> entry.has("fee") && entry.path("confirmations").asInt() > 0)
                .map(entry -> Map.entry(entry.get("txid"), LitecoinWallet.units(entry.get("fee"))))
                .distinct()
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Returns what the tip's coinbase pays in all. */
    public long lastReward() {
        return call("getblock", tip(), 2).requiredAt("/tx/0/vout").findValues("value").stream()
                .mapToLong(LitecoinWallet::units)
                .sum();
    }

    /** Returns an unsigned transaction in the pool's format, as the daemon serialises it. */
    public String transaction(List<JsonNode> utxos, Map<String, Long> outputs) {
        List<?> inputs = utxos.stream()
                .map(utxo -> Map.of("txid", utxo.get("txid"), "vout", utxo.get("vout")))
                .toList();
        List<?> amounts = outputs.entrySet().stream()
                .map(output -> Map.of(output.getKey(), Amount.toCoins(output.getValue())))
                .toList();
        return call("createrawtransaction", inputs, amounts, 0, true).asText();
    }

    @Override
    public void close() {
        daemon.close();
    }
}
