package io.otedama.signer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.internal.RecordCopy;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.pow.ProofOfWorks;
import io.otedama.signer.UnsignedTransaction.Output;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.VirtualClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A simulated daemon behind a signer, without the signer's server and timer. */
final class GuardedWallet implements AutoCloseable {
    static final long LIMIT = 2_400_000;
    static final long FEE = 10_000;
    static final int MATURITY = 10;

    /** A script that the wallet does not have. */
    static final String OTHER_MINER = "51";

    private static final ObjectMapper JSON = new ObjectMapper();

    final VirtualClock clock = new VirtualClock(1_800_000_000);
    final List<SignerNotice> notices = new ArrayList<>();
    final RegtestChain chain;
    final RegtestServer server;
    final SignerConfig config;
    final WalletDaemon daemon;
    final Address income;

    /** Mature coinbases from before {@link #init}. */
    final List<TxOutPoint> utxos = new ArrayList<>();

    WalletGuard guard;
    SignerAlerts alerts;
    private RpcMethods methods;

    GuardedWallet(Path data) {
        this(data, Network.BITCOIN_REGTEST, "");
    }

    GuardedWallet(Path data, Network regtest, String passphrase) {
        chain = RegtestChain.builder()
                .network(regtest)
                .proofOfWork(ProofOfWorks.byName(regtest.algorithm()))
                .coinbaseMaturity(MATURITY)
                .transactionsPerBlock(0)
                .walletPassphrase(passphrase)
                .build();
        server = RegtestServer.start(chain);
        Network network =
                RecordCopy.with(regtest, Map.of("rules", regtest.rules().withMaturity(MATURITY)));
        Function<List<Address>, SignerConfig> withIncome = addresses -> new SignerConfig(
                NodeEndpoint.parse(server.url()),
                passphrase.isEmpty() ? null : passphrase::toCharArray,
                network,
                data,
                LIMIT,
                addresses);
        daemon = new WalletDaemon(withIncome.apply(List.of()));
        income = ownAddress();
        config = withIncome.apply(List.of(income));
        for (int i = 0; i < 3; i++) {
            utxos.add(findBlock());
        }
        mine(MATURITY);
    }

    GuardedWallet init() {
        Signer.init(config);
        restart();
        return this;
    }

    void restart() {
        alerts = new SignerAlerts(config, clock, notices::add);
        guard = new WalletGuard(config, daemon, new SignerLog(config.data(), clock), clock, alerts);
        methods = new RpcMethods(guard, daemon, config, alerts);
    }

    Path file() {
        return config.data().resolve("signer.log");
    }

    Address ownAddress() {
        return Address.parse(daemon.call("getnewaddress").asText(), chain.network());
    }

    Address stranger(int number) {
        return PolicyKeys.address("76a914%040x88ac".formatted(number), chain.network())
                .orElseThrow();
    }

    TxOutPoint findBlock() {
        return mineTo(PolicyKeys.script(ownAddress()));
    }

    TxOutPoint mineTo(String script) {
        return new TxOutPoint(chain.mineBlock(Hex.decode(script)).coinbase().txid(), 0);
    }

    void mine(int blocks) {
        for (int i = 0; i < blocks; i++) {
            mineTo(OTHER_MINER);
        }
    }

    long reward() {
        return chain.blockAt(1).orElseThrow().coinbase().outputValue();
    }

    /** Returns a payment from a coinbase, with change. */
    String payment(TxOutPoint coinbase, Address payee, long amount) {
        return payment(coinbase, payee, amount, FEE);
    }

    String payment(TxOutPoint coinbase, Address payee, long amount, long fee) {
        return Transactions.unsigned(
                List.of(coinbase),
                List.of(
                        new Output(PolicyKeys.script(payee), amount),
                        new Output(PolicyKeys.script(guard.changeAddress()), reward() - amount - fee)));
    }

    String sign(TxOutPoint coinbase, Address payee, long amount) {
        return call("signrawtransactionwithwallet", payment(coinbase, payee, amount))
                .path("hex")
                .asText();
    }

    String pay(TxOutPoint coinbase, Address payee, long amount) {
        return call("sendrawtransaction", sign(coinbase, payee, amount)).asText();
    }

    /** Sends a whole coinbase as the operator would, past the signer. */
    String sendManually(TxOutPoint coinbase, Address payee) {
        String unsigned =
                Transactions.unsigned(List.of(coinbase), List.of(new Output(PolicyKeys.script(payee), reward() - FEE)));
        return daemon.call("sendrawtransaction", daemon.sign("signrawtransactionwithwallet", Hex.decode(unsigned)))
                .asText();
    }

    void divide(Object reward, Address payee, long amount) {
        call("dividereward", reward.toString(), List.of(List.of(payee.toString(), amount)));
    }

    List<String> listedRewards() {
        return call("getsignerinfo").path("rewards").findValuesAsText("id");
    }

    /** Returns what the file holds after the signer has caught up. */
    SignerStatus status() {
        call("getsignerinfo");
        return Signer.status(config);
    }

    /** Sends a request as the pool. A failure's message has the HTTP status and the body. */
    JsonNode call(String method, Object... params) {
        try {
            RpcMethods.Response response =
                    methods.respond(JSON.writeValueAsBytes(Map.of("id", 1, "method", method, "params", params)));
            if (response.status() != 200) {
                throw new IllegalStateException(response.status() + " " + response.body());
            }
            return JSON.readTree(response.body()).get("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        daemon.close();
        server.close();
        chain.close();
    }
}
