package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The RPC methods that create, sign, send and look up raw transactions. Guarded by the chain's lock. */
final class RawTransactionCalls {
    private final ChainState state;

    RawTransactionCalls(ChainState state) {
        this.state = state;
    }

    void register(Map<String, RpcMethod> methods) {
        methods.put("createrawtransaction", this::create);
        methods.put("fundrawtransaction", a -> new Funding(state, a.at(1)).fund(transaction(a)));
        methods.put("signrawtransactionwithwallet", this::sign);
        methods.put("decoderawtransaction", a -> describe(transaction(a)));
        methods.put("sendrawtransaction", this::send);
        methods.put("getrawtransaction", this::get);
    }

    /** Decodes the raw transaction in the first parameter. */
    static RegtestTransaction transaction(RpcArguments arguments) {
        String failureMessage = "TX decode failed. Make sure the tx has at least one input.";
        return arguments.decoded(0, "hexstring", RegtestTransaction::parse, failureMessage);
    }

    private String create(RpcArguments arguments) {
        List<TxInput> inputs = new ArrayList<>();
        for (JsonNode item : arguments.at(0)) {
            OutPoint previous = WalletCalls.outPoint(item);
            int sequence = item.has("sequence") ? (int) item.path("sequence").asLong() : TxInput.REPLACEABLE;
            inputs.add(new TxInput(previous, new byte[0], sequence, List.of()));
        }
        List<TxOutput> outputs = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        JsonNode outputsArgument = arguments.at(1);
        ArrayNode list = outputsArgument.isArray()
                ? (ArrayNode) outputsArgument
                : Json.array().add(outputsArgument);
        list.forEach(group -> group.properties().forEach(pair -> {
            if (!seen.add(pair.getKey())) {
                throw new RpcError(RpcError.BAD_PARAMETER, "Invalid parameter, duplicated address: " + pair.getKey());
            }
            outputs.add(output(pair.getKey(), pair.getValue()));
        }));
        int lockTime = arguments.integer(2, "locktime", 0);
        return Hex.encode(new RegtestTransaction(2, inputs, outputs, lockTime).sharedBytes());
    }

    private TxOutput output(String address, JsonNode amount) {
        if (address.equals("data")) {
            ByteWriter script =
                    new ByteWriter().writeByte(Scripts.OP_RETURN).writeVarBytes(Hex.decode(amount.asText()));
            return new TxOutput(0, script.toBytes());
        }
        String message = "Invalid Bitcoin address: " + address;
        byte[] script = RpcArguments.script(address, state.consensus().network(), RpcError.UNKNOWN_KEY, message);
        return new TxOutput(Json.baseUnits(amount), script);
    }

    private JsonNode sign(RpcArguments arguments) {
        RegtestTransaction raw = transaction(arguments);
        state.wallet().walletLock().requireUnlocked();
        List<TxInput> inputs = new ArrayList<>();
        ArrayNode errors = Json.array();
        for (TxInput input : raw.inputs()) {
            Coin coin = state.mempool().findIgnoringSpends(input.previous());
            TxInput signed = coin == null ? null : state.wallet().sign(input, coin.script());
            if (signed == null && input.witness().isEmpty() && input.script().length == 0) {
                String error = coin == null ? "Input not found or already spent" : "Unable to sign input";
                errors.add(input.previous().toJson().put("error", error));
            }
            inputs.add(signed == null ? input : signed);
        }
        RegtestTransaction signedTransaction =
                new RegtestTransaction(raw.version(), inputs, raw.outputs(), raw.lockTime());
        ObjectNode out = Json.object();
        out.put("hex", Hex.encode(signedTransaction.sharedBytes()));
        out.put("complete", errors.isEmpty());
        if (!errors.isEmpty()) {
            out.set("errors", errors);
        }
        return out;
    }

    private String send(RpcArguments arguments) {
        RegtestTransaction transaction = transaction(arguments);
        String txid = transaction.txid().toString();
        if (state.mempool().find(transaction.txid()) != null) {
            return txid;
        }
        for (int i = 0; i < transaction.outputs().size(); i++) {
            if (state.coins().find(new OutPoint(transaction.txid(), i)) != null) {
                throw new RpcError(RpcError.ALREADY_IN_UTXO_SET, "Transaction outputs already in utxo set");
            }
        }
        try {
            state.send(transaction);
        } catch (RejectedException e) {
            boolean missing = e.reason().equals("bad-txns-inputs-missingorspent");
            throw new RpcError(missing ? RpcError.VERIFY : RpcError.VERIFY_REJECTED, e.reason());
        }
        return txid;
    }

    private Object get(RpcArguments arguments) {
        Hash256 txid = arguments.hash(0, "txid");
        JsonNode verbose = arguments.at(1);
        String notFoundMessage =
                "No such mempool or blockchain transaction. Use gettransaction for wallet transactions.";
        FoundTransaction found =
                RpcError.requireFound(state.wallet().find(txid), RpcError.UNKNOWN_KEY, notFoundMessage);
        String hex = Hex.encode(found.transaction().sharedBytes());
        if (!verbose.asBoolean(false)) {
            return hex;
        }
        ObjectNode out = describe(found.transaction());
        out.put("hex", hex);
        found.addBlockInfo(out, state);
        return out;
    }

    private ObjectNode describe(RegtestTransaction transaction) {
        ObjectNode out = Json.object();
        out.put("txid", transaction.txid().toString());
        out.put("hash", transaction.wtxid().toString());
        out.put("version", transaction.version());
        out.put("size", transaction.sizeBytes());
        out.put("vsize", RelayRules.virtualBytes(transaction));
        out.put("weight", transaction.weight());
        out.put("locktime", Integer.toUnsignedLong(transaction.lockTime()));
        addInputs(out.putArray("vin"), transaction);
        addOutputs(out.putArray("vout"), transaction.outputs());
        return out;
    }

    private static void addInputs(ArrayNode out, RegtestTransaction transaction) {
        for (TxInput input : transaction.inputs()) {
            ObjectNode item = out.addObject();
            if (transaction.isCoinbase()) {
                item.put("coinbase", Hex.encode(input.script()));
            } else {
                item.setAll(input.previous().toJson());
                item.putObject("scriptSig").put("asm", "").put("hex", Hex.encode(input.script()));
            }
            if (!input.witness().isEmpty()) {
                item.putPOJO(
                        "txinwitness", input.witness().stream().map(Hex::encode).toList());
            }
            item.put("sequence", Integer.toUnsignedLong(input.sequence()));
        }
    }

    private void addOutputs(ArrayNode out, List<TxOutput> outputs) {
        for (int i = 0; i < outputs.size(); i++) {
            TxOutput output = outputs.get(i);
            ObjectNode item = out.addObject();
            item.put("value", Json.coins(output.value()));
            item.put("n", i);
            ObjectNode script = item.putObject("scriptPubKey");
            script.put("hex", Hex.encode(output.script()));
            Address.ofScript(output.script(), state.consensus().network())
                    .ifPresent(address -> script.put("address", address.toString()));
        }
    }
}
