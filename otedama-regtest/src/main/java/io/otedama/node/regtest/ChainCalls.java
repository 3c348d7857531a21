package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.node.regtest.rpc.CoreAnswers;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import java.util.Map;

/** The calls that look at the chain, at waiting transactions and at single outputs. Any thread. */
final class ChainCalls {

    private final RegtestChain chain;

    ChainCalls(RegtestChain chain) {
        this.chain = chain;
    }

    void register(Map<String, RpcMethod> methods) {
        methods.put("getblockhash", this::getBlockHash);
        methods.put("getbestblockhash", a -> Json.text(chain.tip().hash().toString()));
        methods.put("getblockcount", a -> Json.number(chain.height()));
        methods.put("getblockheader", this::getBlockHeader);
        methods.put("getblock", this::getBlock);
        methods.put("getblockchaininfo", a -> chain.read(ChainCalls::blockchain));
        methods.put("getnetworkinfo", a -> CoreAnswers.network());
        methods.put("getmempoolinfo", a -> chain.read(ChainCalls::mempool));
        methods.put(
                "getrawmempool",
                a -> chain.read(s -> Json.texts(s.mempool().entries().stream()
                        .map(entry -> entry.transaction().txid().toString())
                        .toList())));
        methods.put("validateaddress", a -> CoreAnswers.address(a, chain.network()));
        methods.put("estimatesmartfee", ChainCalls::estimateSmartFee);
        methods.put("gettxout", this::getTxOut);
        methods.put("testmempoolaccept", this::testAccept);
        methods.put("getmempoolentry", this::getEntry);
        methods.put("gettxspendingprevout", this::getSpenders);
    }

    private JsonNode getBlockHash(RpcArguments arguments) {
        int height = arguments.integer(0, "height");
        return chain.blockAt(height)
                .map(block -> Json.text(block.hash().toString()))
                .orElseThrow(() -> new RpcError(RpcError.BAD_PARAMETER, "Block height out of range"));
    }

    private JsonNode getBlockHeader(RpcArguments arguments) {
        Hash256 hash = arguments.hash(0, "hash");
        boolean verbose = arguments.flag(1, "verbose", true);
        return chain.read(s -> {
            ChainEntry entry = find(s, hash);
            return verbose
                    ? describe(s, entry)
                    : Json.text(Hex.encode(entry.header().toBytes()));
        });
    }

    private JsonNode getBlock(RpcArguments arguments) {
        Hash256 hash = arguments.hash(0, "blockhash");
        int verbosity = arguments.at(1).isBoolean()
                ? (arguments.at(1).booleanValue() ? 1 : 0)
                : arguments.integer(1, "verbosity", 1);
        return chain.read(s -> {
            ChainEntry entry = find(s, hash);
            RegtestBlock block = entry.block();
            if (block == null) {
                throw new RpcError(RpcError.MISC, "Block not available (not fully downloaded)");
            }
            return verbosity <= 0 ? Json.text(Hex.encode(block.toBytes())) : describe(s, entry, block);
        });
    }

    private static ChainEntry find(ChainState s, Hash256 hash) {
        ChainEntry entry = s.tree().find(hash);
        if (entry == null) {
            throw new RpcError(RpcError.UNKNOWN_KEY, "Block not found");
        }
        return entry;
    }

    private static JsonNode blockchain(ChainState s) {
        ChainEntry tip = s.tip();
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
        out.set("warnings", Json.array());
        return out;
    }

    private static JsonNode mempool(ChainState s) {
        ObjectNode out = Json.object();
        out.put("loaded", true);
        out.put("size", s.mempool().size());
        out.put(
                "bytes",
                s.mempool().entries().stream()
                        .mapToLong(entry -> RelayRules.virtualBytes(entry.transaction()))
                        .sum());
        out.put("mempoolminfee", Json.coins(1_000));
        return out;
    }

    /** As a real node on regtest: it has seen too few blocks to know. */
    private static JsonNode estimateSmartFee(RpcArguments arguments) {
        int blocks = arguments.integer(0, "conf_target");
        if (blocks < 1 || blocks > 1_008) {
            throw new RpcError(RpcError.BAD_PARAMETER, "Invalid conf_target, must be between 1 and 1008");
        }
        ObjectNode out = Json.object();
        out.putArray("errors").add("Insufficient data or no feerate found");
        out.put("blocks", Math.max(2, blocks));
        return out;
    }

    private JsonNode getTxOut(RpcArguments arguments) {
        OutPoint outPoint = new OutPoint(arguments.hash(0, "txid"), arguments.integer(1, "n"));
        boolean withMempool = arguments.flag(2, "include_mempool", true);
        return chain.read(s -> {
            Coin coin = withMempool ? s.mempool().find(outPoint) : s.coins().find(outPoint);
            if (coin == null) {
                return Json.nothing();
            }
            boolean waits = coin.height() == Integer.MAX_VALUE;
            ObjectNode out = Json.object();
            out.put("bestblock", s.tip().hash().toString());
            out.put("confirmations", waits ? 0 : s.tip().height() - coin.height() + 1);
            out.put("value", Json.coins(coin.value()));
            out.putObject("scriptPubKey").put("hex", Hex.encode(coin.script()));
            out.put("coinbase", coin.coinbase());
            return out;
        });
    }

    private JsonNode testAccept(RpcArguments arguments) {
        JsonNode given = arguments.at(0);
        if (given.size() != 1) {
            throw new RpcError(RpcError.BAD_PARAMETER, "Array must contain exactly one raw transaction");
        }
        RegtestTransaction transaction = RawTransactionCalls.transaction(new RpcArguments(given));
        return chain.read(s -> {
            ArrayNode out = Json.array();
            ObjectNode one = out.addObject();
            one.put("txid", transaction.txid().toString());
            one.put("wtxid", transaction.wtxid().toString());
            try {
                MempoolEntry entry = s.judge(transaction);
                one.put("allowed", true);
                one.put("vsize", RelayRules.virtualBytes(transaction));
                one.putObject("fees").put("base", Json.coins(entry.fee()));
            } catch (RejectedException e) {
                boolean missing = e.reason().equals("bad-txns-inputs-missingorspent");
                one.put("allowed", false);
                one.put("reject-reason", missing ? "missing-inputs" : e.reason());
            }
            return out;
        });
    }

    private JsonNode getEntry(RpcArguments arguments) {
        Hash256 txid = arguments.hash(0, "txid");
        return chain.read(s -> {
            MempoolEntry entry = s.mempool().find(txid);
            if (entry == null) {
                throw new RpcError(RpcError.UNKNOWN_KEY, "Transaction not in mempool");
            }
            ObjectNode out = Json.object();
            out.put("vsize", RelayRules.virtualBytes(entry.transaction()));
            out.put("weight", entry.transaction().weight());
            out.put("wtxid", entry.transaction().wtxid().toString());
            out.putObject("fees").put("base", Json.coins(entry.fee()));
            return out;
        });
    }

    private JsonNode getSpenders(RpcArguments arguments) {
        JsonNode given = arguments.at(0);
        return chain.read(s -> {
            ArrayNode out = Json.array();
            for (JsonNode one : given) {
                OutPoint outPoint = WalletCalls.outPoint(one);
                MempoolEntry spender = s.mempool().spenderOf(outPoint);
                ObjectNode answer = out.addObject();
                answer.put("txid", outPoint.txid().toString()).put("vout", outPoint.index());
                if (spender != null) {
                    answer.put("spendingtxid", spender.transaction().txid().toString());
                }
            }
            return out;
        });
    }

    private static ObjectNode describe(ChainState s, ChainEntry entry) {
        BlockHeader header = entry.header();
        ObjectNode out = Json.object();
        out.put("hash", entry.hash().toString());
        out.put("confirmations", s.best().confirmations(entry));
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
        ChainEntry parent = entry.parent();
        if (parent != null) {
            out.put("previousblockhash", parent.hash().toString());
        }
        ChainEntry next = s.best().contains(entry) ? s.best().at(entry.height() + 1) : null;
        if (next != null) {
            out.put("nextblockhash", next.hash().toString());
        }
        return out;
    }

    private static ObjectNode describe(ChainState s, ChainEntry entry, RegtestBlock block) {
        ObjectNode out = describe(s, entry);
        out.put("strippedsize", block.baseBytes());
        out.put("size", block.sizeBytes());
        out.put("weight", block.weight());
        out.set(
                "tx",
                Json.texts(block.transactions().stream()
                        .map(t -> t.txid().toString())
                        .toList()));
        return out;
    }

    private static String chainWork(ChainEntry entry) {
        return String.format("%064x", entry.work().toBigInteger());
    }
}
