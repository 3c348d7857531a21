package io.otedama.node.regtest.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.AddressException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Results that do not depend on how a daemon keeps its chain, key by key in Bitcoin Core's order. */
public final class CoreAnswers {
    private static final int VERSION = 310_000;
    private static final int PROTOCOL_VERSION = 70_016;
    private static final int MAX_BLOCK_WEIGHT = 4_000_000;
    private static final int MAX_SIGOP_COST = 80_000;
    private static final int WITNESS_SCALE = 4;
    private static final int OP_16 = 0x60;
    private static final byte OP_HASH160 = (byte) 0xa9;

    private CoreAnswers() {}

    /**
     * A transaction of a template, with what only the RPC shows of it.
     *
     * @param parents transactions whose outputs it spends
     */
    public record Listed(TemplateTransaction transaction, List<Hash256> parents, int sigopCost) {}

    /** Of {@code getnetworkinfo}. */
    public static JsonNode network() {
        ObjectNode out = Json.object();
        out.put("version", VERSION);
        out.put("subversion", "/OtedamaRegtest/");
        out.put("protocolversion", PROTOCOL_VERSION);
        out.put("localrelay", true);
        out.put("timeoffset", 0);
        out.put("networkactive", true);
        out.put("connections", 1);
        out.put("relayfee", Json.coins(1_000));
        out.set("warnings", Json.array());
        return out;
    }

    /** Of {@code validateaddress}. */
    public static JsonNode address(RpcArguments arguments, Network network) {
        String text = arguments.text(0, "address");
        ObjectNode out = Json.object();
        try {
            byte[] script = Address.parse(text, network).script();
            out.put("isvalid", true);
            out.put("address", text);
            out.put("scriptPubKey", Hex.encode(script));
            out.put("isscript", script[0] == OP_HASH160);
            out.put("iswitness", Byte.toUnsignedInt(script[0]) <= OP_16);
        } catch (AddressException e) {
            out.put("isvalid", false);
            out.set("error_locations", Json.array());
            out.put("error", "Invalid or unsupported Segwit (Bech32) or Base58 encoding.");
        }
        return out;
    }

    /** Of {@code getblocktemplate}; a template without a witness commitment is one of a chain without segwit. */
    public static ObjectNode template(BlockTemplate template, List<Listed> transactions, String longPollId) {
        byte[] commitment = template.witnessCommitment();
        boolean segwit = commitment != null;
        ObjectNode out = Json.object();
        out.set("capabilities", Json.texts(List.of("proposal")));
        out.put("version", template.version());
        out.set("rules", Json.texts(segwit ? List.of("csv", "!segwit", "taproot") : List.of("csv")));
        out.set("vbavailable", Json.object());
        out.put("vbrequired", 0);
        out.put("previousblockhash", template.previousBlock().toString());
        out.set("transactions", transactions(transactions, segwit));
        out.set("coinbaseaux", Json.object());
        out.put("coinbasevalue", template.coinbaseValue());
        out.put("longpollid", longPollId);
        out.put("target", template.target().toString());
        out.put("mintime", template.minTime());
        out.set("mutable", Json.texts(List.of("time", "transactions", "prevblock")));
        out.put("noncerange", "00000000ffffffff");
        int scale = segwit ? 1 : WITNESS_SCALE;
        out.put("sigoplimit", MAX_SIGOP_COST / scale);
        out.put("sizelimit", MAX_BLOCK_WEIGHT / scale);
        if (segwit) {
            out.put("weightlimit", MAX_BLOCK_WEIGHT);
        }
        out.put("curtime", template.curTime());
        out.put("bits", Hex.encode8(template.bits()));
        out.put("height", template.height());
        return commitment == null ? out : out.put("default_witness_commitment", Hex.encode(commitment));
    }

    private static JsonNode transactions(List<Listed> all, boolean segwit) {
        ArrayNode out = Json.array();
        Map<Hash256, Integer> positions = new HashMap<>();
        for (Listed listed : all) {
            TemplateTransaction transaction = listed.transaction;
            ObjectNode one = out.addObject();
            one.put("data", Hex.encode(transaction.data()));
            one.put("txid", transaction.txid().toString());
            one.put("hash", transaction.wtxid().toString());
            ArrayNode depends = one.putArray("depends");
            listed.parents.stream()
                    .map(positions::get)
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(depends::add);
            one.put("fee", transaction.fee());
            one.put("sigops", listed.sigopCost);
            if (segwit) {
                one.put("weight", transaction.weight());
            }
            positions.put(transaction.txid(), positions.size() + 1);
        }
        return out;
    }
}
