package io.otedama.simulation.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethods;
import io.otedama.node.regtest.rpc.RpcMethods.Response;
import java.io.IOException;
import java.util.List;

/**
 * The blocks that a daemon has yet to process. It turns the responses of a current daemon into those of one that has reached
 * only an earlier height. Thread-safe.
 */
public final class Backlog {
    private static final int IN_INITIAL_DOWNLOAD = -10;

    private final RegtestChain chain;
    private final Wallets wallets;
    private final Kind kind;

    /** The daemon stays below the tip that the chain had at the beginning. */
    private final int lastHeight;

    private int height;

    public enum Kind {
        /** The node has all headers, and its wallet takes the transactions of later blocks for unconfirmed. */
        REINDEX,
        /** The node is current, but its wallet is from an old file, and does not know the later transactions. */
        RESCAN
    }

    Backlog(RegtestChain chain, Wallets wallets, Kind kind, int blocks) {
        this.chain = chain;
        this.wallets = wallets;
        this.kind = kind;
        this.lastHeight = chain.height() - 1;
        this.height = chain.height() - blocks;
    }

    synchronized Response apply(JsonNode request, Response current) throws IOException {
        String method = request.path("method").asText();
        if (method.equals("getchaintips")) {
            return RpcMethods.success(
                    request,
                    kind == Kind.RESCAN
                            ? List.of(tipAt(chain.height(), "active"))
                            : List.of(tipAt(chain.height(), "valid-headers"), tipAt(height, "active")));
        }
        JsonNode body = Json.parse(Json.write(current.body()));
        if (body.hasNonNull("error")) {
            return current;
        }
        try {
            JsonNode result = ofWallet(method, body.path("result"));
            return RpcMethods.success(request, kind == Kind.REINDEX ? ofNode(method, request, result) : result);
        } catch (RpcError e) {
            return RpcMethods.errorResponse(request, e);
        }
    }

    private Object ofNode(String method, JsonNode request, JsonNode result) {
        return switch (method) {
            case "getblocktemplate" -> throw new RpcError(IN_INITIAL_DOWNLOAD, "the node is in initial sync");
            case "getblockcount" -> height;
            case "getbestblockhash" -> hashAt(height);
            case "waitfornewblock" -> Json.object().put("hash", hashAt(height)).put("height", height);
            case "getblockchaininfo" ->
                ((ObjectNode) result)
                        .put("blocks", height)
                        .put("bestblockhash", hashAt(height))
                        .put("initialblockdownload", true);
            case "getblockhash" -> {
                RpcError.badParameterIf(request.at("/params/0").asInt() > height, "Block height out of range");
                yield result;
            }
            case "getblockheader", "getblock" -> result instanceof ObjectNode block ? position(block) : result;
            case "gettxout" -> result instanceof ObjectNode output && isReached(output) ? output : null;
            default -> result;
        };
    }

    /** The worst timing for a caller who asks for the height next: the node connects a block just after it has denied it. */
    private JsonNode position(ObjectNode block) {
        if (block.path("confirmations").asInt() > 0 && !isReached(block)) {
            block.put("confirmations", -1).remove("nextblockhash");
            if (block.path("height").asInt() <= lastHeight) {
                height = Math.max(height, block.path("height").asInt());
            }
        }
        return block;
    }

    private JsonNode ofWallet(String method, JsonNode result) {
        switch (method) {
            case "getwalletinfo" -> {
                if (kind == Kind.RESCAN) {
                    ((ObjectNode) result)
                            .putObject("scanning")
                            .put("duration", 1)
                            .put("progress", 0.5);
                }
            }
            case "gettransaction" -> {
                if (!isKnown((ObjectNode) result)) {
                    throw new RpcError(RpcError.UNKNOWN_KEY, "Invalid or non-wallet transaction id");
                }
            }
            case "listtransactions" -> ((ArrayNode) result).removeIf(entry -> !isKnown((ObjectNode) entry));
            case "listsinceblock" -> {
                ((ObjectNode) result).put("lastblock", hashAt(height));
                ((ArrayNode) result.path("transactions")).removeIf(entry -> !isKnown((ObjectNode) entry));
            }
            case "listunspent" -> ((ArrayNode) result).removeIf(utxo -> !isReached((ObjectNode) utxo));
            case "getbalances" ->
                ((ObjectNode) result.path("mine"))
                        .put("trusted", Json.coins(balance()))
                        .put("immature", 0);
            case "getbalance" -> {
                return Daemon.JSON.valueToTree(Json.coins(balance()));
            }
            default -> {}
        }
        return result;
    }

    private long balance() {
        return wallets.ask("", "listunspent")
                .valueStream()
                .filter(utxo -> isReached((ObjectNode) utxo))
                .mapToLong(utxo -> Json.baseUnits(utxo.path("amount")))
                .sum();
    }

    private boolean isKnown(ObjectNode transaction) {
        if (isReached(transaction)) {
            return true;
        }
        transaction.put("confirmations", 0).remove(List.of("blockhash", "blockheight", "blockindex", "blocktime"));
        return kind == Kind.REINDEX;
    }

    /** Returns whether the daemon has processed the block of an entry, and then counts its confirmations as the node does. */
    private boolean isReached(ObjectNode entry) {
        int confirmations = entry.path("confirmations").asInt() - (chain.height() - height);
        if (confirmations > 0 && kind == Kind.REINDEX) {
            entry.put("confirmations", confirmations);
        }
        return confirmations > 0;
    }

    private JsonNode tipAt(int tipHeight, String status) {
        return Json.object()
                .put("height", tipHeight)
                .put("hash", hashAt(tipHeight))
                .put("status", status);
    }

    private String hashAt(int blockHeight) {
        return chain.blockAt(blockHeight).orElseThrow().hash().toString();
    }
}
