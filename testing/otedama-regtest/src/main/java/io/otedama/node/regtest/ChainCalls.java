package io.otedama.node.regtest;

import static io.otedama.node.regtest.rpc.RpcError.badParameterIf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.AddressException;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The RPC methods that query blocks, the mempool and single outputs. Guarded by the chain's lock. */
final class ChainCalls {
    private static final int VERSION = 310_000;
    private static final int PROTOCOL_VERSION = 70_016;

    private final ChainState state;

    ChainCalls(ChainState state) {
        this.state = state;
    }

    void register(Map<String, RpcMethod> methods) {
        methods.put("getblockhash", this::getBlockHash);
        methods.put("getbestblockhash", a -> state.tip().hash().toString());
        methods.put("getblockcount", a -> state.tip().height());
        methods.put("getblockheader", this::getBlockHeader);
        methods.put("getblock", this::getBlock);
        methods.put("getblockchaininfo", a -> blockchainInfo());
        methods.put("getnetworkinfo", a -> networkInfo());
        methods.put("getmempoolinfo", a -> mempoolInfo());
        methods.put("getrawmempool", a -> mempoolTxids());
        methods.put("validateaddress", a -> validateAddress(a.text(0, "address")));
        methods.put("estimatesmartfee", ChainCalls::estimateSmartFee);
        methods.put("gettxout", this::getTxOut);
        methods.put("testmempoolaccept", this::testMempoolAccept);
        methods.put("getmempoolentry", this::getMempoolEntry);
        methods.put("gettxspendingprevout", this::getSpenders);
    }

    private String getBlockHash(RpcArguments arguments) {
        int height = arguments.integer(0, "height");
        ChainEntry entry =
                RpcError.requireFound(state.best().at(height), RpcError.BAD_PARAMETER, "Block height out of range");
        return entry.hash().toString();
    }

    private Object getBlockHeader(RpcArguments arguments) {
        Hash256 hash = arguments.hash(0, "hash");
        boolean verbose = arguments.flag(1, "verbose", true);
        ChainEntry entry = find(hash);
        return verbose ? describe(entry) : Hex.encode(entry.header().toBytes());
    }

    private Object getBlock(RpcArguments arguments) {
        Hash256 hash = arguments.hash(0, "blockhash");
        JsonNode argument = arguments.at(1);
        int verbosity = argument.isBoolean() ? argument.asInt() : arguments.integer(1, "verbosity", 1);
        ChainEntry entry = find(hash);
        RegtestBlock block =
                RpcError.requireFound(entry.block(), RpcError.MISC, "Block not available (not fully downloaded)");
        return verbosity <= 0 ? Hex.encode(block.toBytes()) : describe(entry, block);
    }

    private ChainEntry find(Hash256 hash) {
        return RpcError.requireFound(state.tree().find(hash), RpcError.UNKNOWN_KEY, "Block not found");
    }

    private JsonNode blockchainInfo() {
        ChainEntry tip = state.tip();
        ObjectNode out = Json.object();
        out.put("chain", "regtest");
        out.put("blocks", tip.height());
        out.put("headers", tip.height());
        out.put("bestblockhash", tip.hash().toString());
        out.put("bits", Hex.encode8(tip.header().bits()));
        out.put("target", tip.header().target().toString());
        out.put("difficulty", Difficulty.exactly(tip.header().target(), 1));
        out.put("time", Integer.toUnsignedLong(tip.header().time()));
        out.put("mediantime", tip.medianTimePast());
        out.put("verificationprogress", 1);
        out.put("initialblockdownload", false);
        out.put("chainwork", chainWork(tip));
        out.put("size_on_disk", 0);
        out.put("pruned", false);
        out.putArray("warnings");
        return out;
    }

    private static JsonNode networkInfo() {
        ObjectNode out = Json.object();
        out.put("version", VERSION);
        out.put("subversion", "/OtedamaRegtest/");
        out.put("protocolversion", PROTOCOL_VERSION);
        out.put("localrelay", true);
        out.put("timeoffset", 0);
        out.put("networkactive", true);
        out.put("connections", 1);
        out.put("relayfee", Json.coins(1_000));
        out.putArray("warnings");
        return out;
    }

    private JsonNode validateAddress(String text) {
        ObjectNode out = Json.object();
        try {
            byte[] script = Address.parse(text, state.consensus().network()).script();
            out.put("isvalid", true);
            out.put("address", text);
            out.put("scriptPubKey", Hex.encode(script));
            out.put("isscript", Scripts.isScriptHash(script));
            out.put("iswitness", Scripts.isWitnessProgram(script));
            if (state.consensus().isLegacy()) {
                state.wallet().addOwnership(out, script);
            }
        } catch (AddressException e) {
            out.put("isvalid", false);
            out.putArray("error_locations");
            out.put("error", "Invalid or unsupported Segwit (Bech32) or Base58 encoding.");
        }
        return out;
    }

    private List<String> mempoolTxids() {
        return state.mempool().entries().stream()
                .map(entry -> entry.txid().toString())
                .toList();
    }

    private JsonNode mempoolInfo() {
        long bytes = state.mempool().entries().stream()
                .mapToLong(entry -> RelayRules.virtualBytes(entry.transaction()))
                .sum();
        ObjectNode out = Json.object();
        out.put("loaded", true);
        out.put("size", state.mempool().size());
        out.put("bytes", bytes);
        out.put("mempoolminfee", Json.coins(1_000));
        return out;
    }

    /** Returns no estimate, like a real regtest node, which has seen too few blocks. */
    private static JsonNode estimateSmartFee(RpcArguments arguments) {
        int blocks = arguments.integer(0, "conf_target");
        badParameterIf(blocks < 1 || blocks > 1_008, "Invalid conf_target, must be between 1 and 1008");
        ObjectNode out = Json.object();
        out.putArray("errors").add("Insufficient data or no feerate found");
        out.put("blocks", Math.max(2, blocks));
        return out;
    }

    private @Nullable JsonNode getTxOut(RpcArguments arguments) {
        OutPoint outPoint = new OutPoint(arguments.hash(0, "txid"), arguments.integer(1, "n"));
        boolean withMempool = arguments.flag(2, "include_mempool", true);
        Coin coin = withMempool ? state.mempool().find(outPoint) : state.coins().find(outPoint);
        if (coin == null) {
            return null;
        }
        boolean inMempool = coin.height() == Integer.MAX_VALUE;
        ObjectNode out = Json.object();
        out.put("bestblock", state.tip().hash().toString());
        out.put("confirmations", inMempool ? 0 : state.tip().height() - coin.height() + 1);
        out.put("value", Json.coins(coin.value()));
        out.putObject("scriptPubKey").put("hex", Hex.encode(coin.script()));
        out.put("coinbase", coin.coinbase());
        return out;
    }

    private JsonNode testMempoolAccept(RpcArguments arguments) {
        JsonNode argument = arguments.at(0);
        badParameterIf(argument.size() != 1, "Array must contain exactly one raw transaction");
        RegtestTransaction transaction = RawTransactionCalls.transaction(new RpcArguments(argument));
        ArrayNode out = Json.array();
        ObjectNode result = out.addObject();
        result.put("txid", transaction.txid().toString());
        result.put("wtxid", transaction.wtxid().toString());
        try {
            MempoolEntry entry = state.testAccept(transaction);
            result.put("allowed", true);
            result.put("vsize", RelayRules.virtualBytes(transaction));
            result.putObject("fees").put("base", Json.coins(entry.fee()));
        } catch (RejectedException e) {
            boolean missing = e.reason().equals("bad-txns-inputs-missingorspent");
            result.put("allowed", false);
            result.put("reject-reason", missing ? "missing-inputs" : e.reason());
        }
        return out;
    }

    private JsonNode getMempoolEntry(RpcArguments arguments) {
        Hash256 txid = arguments.hash(0, "txid");
        MempoolEntry entry =
                RpcError.requireFound(state.mempool().find(txid), RpcError.UNKNOWN_KEY, "Transaction not in mempool");
        ObjectNode out = Json.object();
        out.put("vsize", RelayRules.virtualBytes(entry.transaction()));
        out.put("weight", entry.transaction().weight());
        out.put("wtxid", entry.transaction().wtxid().toString());
        out.putObject("fees").put("base", Json.coins(entry.fee()));
        return out;
    }

    private JsonNode getSpenders(RpcArguments arguments) {
        JsonNode argument = arguments.at(0);
        ArrayNode out = Json.array();
        for (JsonNode prevout : argument) {
            OutPoint outPoint = WalletCalls.outPoint(prevout);
            MempoolEntry spender = state.mempool().spenderOf(outPoint);
            ObjectNode result = outPoint.toJson();
            out.add(result);
            if (spender != null) {
                result.put("spendingtxid", spender.txid().toString());
            }
        }
        return out;
    }

    private ObjectNode describe(ChainEntry entry) {
        BlockHeader header = entry.header();
        ObjectNode out = Json.object();
        out.put("hash", entry.hash().toString());
        out.put("confirmations", state.best().confirmations(entry));
        out.put("height", entry.height());
        out.put("version", header.version());
        out.put("versionHex", Hex.encode8(header.version()));
        out.put("merkleroot", header.merkleRoot().toString());
        out.put("time", Integer.toUnsignedLong(header.time()));
        out.put("mediantime", entry.medianTimePast());
        out.put("nonce", Integer.toUnsignedLong(header.nonce()));
        out.put("bits", Hex.encode8(header.bits()));
        out.put("target", header.target().toString());
        out.put("difficulty", Difficulty.exactly(header.target(), 1));
        out.put("chainwork", chainWork(entry));
        RegtestBlock block = entry.block();
        out.put("nTx", block == null ? 0 : block.transactions().size());
        if (!header.previousBlock().equals(Hash256.ZERO)) {
            out.put("previousblockhash", header.previousBlock().toString());
        }
        ChainEntry next = state.best().contains(entry) ? state.best().at(entry.height() + 1) : null;
        if (next != null) {
            out.put("nextblockhash", next.hash().toString());
        }
        return out;
    }

    private ObjectNode describe(ChainEntry entry, RegtestBlock block) {
        ObjectNode out = describe(entry);
        out.put("strippedsize", block.baseBytes());
        out.put("size", block.sizeBytes());
        out.put("weight", block.weight());
        ArrayNode ids = out.putArray("tx");
        block.transactions().forEach(transaction -> ids.add(transaction.txid().toString()));
        return out;
    }

    private static String chainWork(ChainEntry entry) {
        return String.format("%064x", entry.work().toBigInteger());
    }
}
