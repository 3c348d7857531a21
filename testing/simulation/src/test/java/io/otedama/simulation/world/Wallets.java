package io.otedama.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.node.regtest.OutPoint;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestInternals;
import io.otedama.node.regtest.TxInput;
import io.otedama.node.regtest.TxOutput;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethods;
import io.otedama.pow.ProofOfWorks;
import io.otedama.simulation.time.SimulatedTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The wallets of a {@link Daemon}, by the paths of their URLs. A regtest chain has only one, so each later wallet has a copy of the
 * chain, which follows it as long as there is no reorganisation. Thread-safe.
 */
public final class Wallets {
    private static final long SWEEP_FEE_PER_INPUT = 1_000;

    private final RegtestChain chain;
    private final RpcMethods first;
    private final Map<String, RpcMethods> later = new ConcurrentHashMap<>();
    private volatile String current = "";

    Wallets(RegtestChain chain) {
        this.chain = chain;
        this.first = RegtestInternals.rpcMethods(chain);
    }

    /** Creates an empty wallet, and returns its path. */
    public String create() {
        int number = later.size() + 2;
        int startHeight = RegtestInternals.startHeight(chain);
        RegtestChain copy = RegtestChain.builder()
                .network(chain.network())
                .proofOfWork(new ForeignBlocksAreFree(
                        ProofOfWorks.byName(chain.network().algorithm()), thread -> true))
                .startHeight(startHeight)
                .bits(chain.template().bits())
                .clock(SimulatedTime.instance().trueClock())
                .transactionsPerBlock(0)
                .walletSeed(-number)
                .build();
        for (int height = startHeight + 1; height <= chain.height(); height++) {
            copy.submit(chain.blockAt(height).orElseThrow());
        }
        assertThat(copy.tip().hash()).isEqualTo(chain.tip().hash());
        chain.addListener((block, height) -> copy.submit(block));
        String path = "/wallet/" + number;
        later.put(path, RegtestInternals.rpcMethods(copy));
        return path;
    }

    /** Makes a wallet the one that the simulation, and a URL without a path, mean. */
    public void select(String path) {
        current = path;
    }

    /** A block template or a block always concerns the original chain, and a transaction reaches every copy. */
    RpcMethods.Response call(String path, JsonNode request) throws InterruptedException {
        RpcMethods wallet = later.getOrDefault(path, later.getOrDefault(current, first));
        return switch (request.path("method").asText()) {
            case "getblocktemplate", "submitblock" -> first.call(request);
            case "sendrawtransaction" -> broadcast(wallet, request);
            default -> wallet.call(request);
        };
    }

    private RpcMethods.Response broadcast(RpcMethods sender, JsonNode request) throws InterruptedException {
        synchronized (RegtestInternals.lockOf(chain)) {
            RpcMethods.Response response = sender.call(request);
            for (RpcMethods other :
                    Stream.concat(Stream.of(first), later.values().stream()).toList()) {
                if (!other.equals(sender)) {
                    other.call(request);
                }
            }
            return response;
        }
    }

    /** Calls a method as somebody other than the pool. */
    JsonNode ask(String path, String method, Object... parameters) {
        try {
            JsonNode request = Daemon.JSON.valueToTree(Map.of("method", method, "params", List.of(parameters)));
            JsonNode response = Json.parse(Json.write(call(path, request).body()));
            if (response.hasNonNull("error")) {
                throw new IllegalStateException(method + " failed: " + response.get("error"));
            }
            return response.path("result");
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(method + " failed", e);
        }
    }

    public String newAddress(String path) {
        return ask(path, "getnewaddress").asText();
    }

    /** Returns all that a wallet has received in blocks, mature or not. */
    public long holdings(String path) {
        JsonNode balances = ask(path, "getbalances").path("mine");
        return Json.baseUnits(balances.path("trusted")) + Json.baseUnits(balances.path("immature"));
    }

    /** Returns whether the selected wallet can spend all its coins, and each has more than this many confirmations. */
    public boolean isSettled(int confirmations) {
        JsonNode balances = ask(current, "getbalances").path("mine");
        return Json.baseUnits(balances.path("immature")) + Json.baseUnits(balances.path("untrusted_pending")) == 0
                && ask(current, "listunspent", 0, confirmations).isEmpty();
    }

    /** Returns the value of the UTXOs that {@link RegtestCoin#spendAsOperator} would spend. */
    public long oldestCoins() {
        return ask(current, "listunspent")
                .valueStream()
                .limit(RegtestCoin.MAX_OPERATOR_INPUTS)
                .mapToLong(utxo -> Json.baseUnits(utxo.path("amount")))
                .sum();
    }

    /** Sends the selected wallet's whole balance to an address, and returns the fee; 0 if the wallet is empty. */
    public long sweep(String address) {
        List<TxInput> inputs = new ArrayList<>();
        long amount = 0;
        for (JsonNode utxo : ask(current, "listunspent")) {
            OutPoint outPoint = new OutPoint(
                    Hash256.ofDisplay(utxo.path("txid").asText()),
                    utxo.path("vout").asInt());
            inputs.add(new TxInput(outPoint, new byte[0], TxInput.FINAL_SEQUENCE, List.of()));
            amount += Json.baseUnits(utxo.path("amount"));
        }
        long fee = SWEEP_FEE_PER_INPUT * inputs.size();
        if (amount <= 2 * fee) {
            return 0;
        }
        TxOutput output = new TxOutput(
                amount - fee, Address.parse(address, chain.network()).script());
        String raw =
                Hex.encode(RegtestInternals.transaction(inputs, List.of(output)).toBytes());
        ask(
                current,
                "sendrawtransaction",
                ask(current, "signrawtransactionwithwallet", raw).path("hex").asText());
        return fee;
    }
}
