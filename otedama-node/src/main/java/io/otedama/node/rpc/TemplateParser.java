package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.POJONode;
import io.otedama.chain.Amount;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.NodeException;
import io.otedama.internal.Calls;
import io.otedama.internal.Streams;
import io.otedama.job.WitnessCommitment;
import io.otedama.session.SessionTerms;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses a {@code getblocktemplate} response (BIP 22/23/145) into a {@link BlockTemplate}. An inconsistent template
 * would produce an invalid block, so it is rejected with an error that names the field.
 */
final class TemplateParser {
    /** The rules that a node may mark as mandatory ({@code "!segwit"}) and that block assembly supports. */
    private static final Set<String> SUPPORTED_RULES = Set.of("csv", "segwit", "taproot", "mweb", "testdummy");

    /**
     * The template fields that the pool uses or can safely ignore, from BIP 22, 23 and 145 and the daemons named in the
     * chain definitions.
     */
    private static final Set<String> KNOWN_FIELDS = Set.of(
            "bits",
            "capabilities",
            "coinbaseaux",
            "coinbasevalue",
            "curtime",
            "default_witness_commitment",
            "expires",
            "height",
            "longpollid",
            "longpolluri",
            "masternode_payments_enforced",
            "masternode_payments_started",
            "mintime",
            "mutable",
            "mweb",
            "noncerange",
            "odokey",
            "pow_algo",
            "pow_algo_id",
            "previousbits",
            "previousblockhash",
            "rules",
            "sigchecklimit",
            "signet_challenge",
            "sigoplimit",
            "sizelimit",
            "submitold",
            "superblocks_enabled",
            "superblocks_started",
            "target",
            "transactions",
            "vbavailable",
            "vbrequired",
            "version",
            "weightlimit");

    private static final String OP_TRUE = "51";
    private static final long MAX_UINT32 = 0xffff_ffffL;
    private static final long MAX_WEIGHT = 1L << 32;
    private static final long DEFAULT_WEIGHT_LIMIT = 4_000_000;

    /** The weight of one byte on chains without SegWit, whose nodes report sizes in bytes. */
    static final int WEIGHT_PER_BYTE = 4;

    /** The position of the flags in a transaction's extended serialisation; the preceding marker byte is zero. */
    private static final int FLAG_OFFSET = 5;

    private static final int FLAG_MWEB = 0x08;

    private final Fields fields;
    private final List<String> rules;
    private final DemandReader demands;
    private final @Nullable Network network;

    private TemplateParser(Fields fields, List<String> rules, @Nullable Network network) {
        this.fields = fields;
        this.rules = rules;
        this.demands = new DemandReader(fields, network);
        this.network = network;
    }

    /**
     * Parses and validates a template.
     *
     * @param where the node and method, for error messages
     * @param rules the rules that the request declared as supported
     * @param network supplies the chain's coinbase requirements; null if the chain is not identified yet
     * @throws NodeException naming the field that is missing, malformed or inconsistent with another
     */
    static NodeTemplate parse(String where, JsonNode result, List<String> rules, @Nullable Network network) {
        Fields fields = new Fields(where, result);
        TemplateParser parser = new TemplateParser(fields, rules, network);
        BlockTemplate template = parser.template();
        parser.checkCommitment(template);
        parser.checkMweb(template.transactions(), template.mweb());
        String longPollId = fields.has("longpollid") ? fields.text("longpollid") : null;
        List<String> activeRules =
                Streams.of(result.path("rules")).map(JsonNode::asText).toList();
        int rollableBits = network == null ? 0 : network.rules().versionMask() & SessionTerms.BIP320_MASK;
        int unknownBits = template.version() & rollableBits & ~parser.signallingBits();
        return new NodeTemplate(template, longPollId, parser.unknownFields(), activeRules, unknownBits);
    }

    /**
     * Returns a mapper that parses each transaction as it arrives. It leaves an invalid one unchanged, for {@link #parse}
     * to report.
     *
     * @param known the transactions of an earlier template. They take the place of equal ones, whose copies are then
     *     collected while that is still cheap
     */
    static TransactionMapper transactionMapper(@Nullable Network network, List<TemplateTransaction> known) {
        Map<Hash256, TemplateTransaction> byWtxid = new HashMap<>(2 * known.size());
        known.forEach(transaction -> byWtxid.put(transaction.wtxid(), transaction));
        return (parser, index) -> {
            JsonNode json = TransactionJson.read(parser);
            try {
                TemplateTransaction parsed = transaction(new Fields("", json), index, network);
                return new POJONode(parsed.orIdentical(byWtxid.get(parsed.wtxid())));
            } catch (NodeException e) {
                return json;
            }
        };
    }

    /** Returns the version bits that are available for soft-fork signalling (BIP 9). */
    private int signallingBits() {
        int bits = 0;
        for (JsonNode bit : fields.object().path("vbavailable")) {
            bits |= 1 << bit.asInt();
        }
        return bits;
    }

    private List<String> unknownFields() {
        List<String> unknown = new ArrayList<>();
        fields.object().fieldNames().forEachRemaining(name -> {
            if (!KNOWN_FIELDS.contains(name) && demands.isUnmet(name)) {
                unknown.add(RpcMessage.excerpt(name));
            }
        });
        return unknown;
    }

    private BlockTemplate template() {
        checkRules();
        checkSignetChallenge();
        demands.rejectUnmet();
        demands.requireAwaitedFields();
        List<BlockTemplate.Payment> payments = demands.payments();
        long value = fields.number("coinbasevalue", 0, Amount.MAX_UNITS);
        long poolValue = value - demands.paymentsIncludedInValue();
        if (poolValue < 0) {
            throw fields.invalid("coinbasevalue", "is " + value + ", less than the mandatory coinbase outputs");
        }
        List<TemplateTransaction> transactions = transactions();
        byte[] commitment =
                fields.has("default_witness_commitment") ? fields.bytes("default_witness_commitment") : null;
        byte[] mweb = fields.has("mweb") ? fields.bytes("mweb") : null;
        try {
            BlockTemplate.Builder template = BlockTemplate.builder()
                    .version((int) fields.number("version", Integer.MIN_VALUE, MAX_UINT32))
                    .previousBlock(fields.hash("previousblockhash"))
                    .height((int) fields.number("height", 1, Integer.MAX_VALUE))
                    .bits(bits())
                    .minTime(fields.number("mintime", 0, MAX_UINT32))
                    .curTime(fields.number("curtime", 0, MAX_UINT32))
                    .coinbaseValue(poolValue)
                    .requiredPayments(payments)
                    .weightLimit(weightLimit())
                    .transactions(transactions)
                    .coinbaseAux(coinbaseAux())
                    .witnessCommitment(commitment)
                    .requiredOutputs(demands.outputs())
                    .mweb(mweb);
            demands.addPayload(template);
            return template.build();
        } catch (IllegalArgumentException e) {
            throw new NodeException(fields.where() + " is invalid: " + e.getMessage(), Fields.UNUSABLE_REMEDY, e);
        }
    }

    private void checkRules() {
        if (!fields.has("rules")) {
            return;
        }
        for (JsonNode rule : fields.array("rules")) {
            String name = rule.asText();
            if (name.startsWith("!") && !isSupported(name.substring(1))) {
                throw fields.invalid(
                        "rules",
                        "requires the consensus rule " + RpcMessage.excerpt(name)
                                + ", which this pool does not support");
            }
        }
    }

    /** A block proposal would not reveal the missing signature, because nodes check it together with the proof of work. */
    private void checkSignetChallenge() {
        String name = "signet_challenge";
        if (fields.has(name) && !fields.text(name).equals(OP_TRUE)) {
            throw fields.invalid(
                    name, "is not OP_TRUE (51), so this signet's blocks must be signed, which the pool cannot do");
        }
    }

    private boolean isSupported(String rule) {
        return SUPPORTED_RULES.contains(rule) || rules.contains(rule);
    }

    /** Returns the compact target, checking that it matches {@code target} if that is present. */
    private int bits() {
        int bits = fields.bits();
        Target target = Calls.parsed(() -> Target.ofCompact(bits))
                .orElseThrow(() -> fields.invalid("bits", "is not a valid target: " + Hex.encode8(bits)));
        if (fields.has("target") && !fields.hash("target").toString().equals(target.toString())) {
            throw fields.invalid("target", "does not match bits " + Hex.encode8(bits));
        }
        return bits;
    }

    /**
     * Checks that the witness commitment covers exactly the listed transactions, and is present if any of them has a
     * witness.
     */
    private void checkCommitment(BlockTemplate template) {
        byte[] script = template.witnessCommitment();
        String name = "default_witness_commitment";
        if (script == null) {
            if (template.transactions().stream().anyMatch(TemplateTransaction::hasWitness)) {
                throw fields.invalid(name, "is missing although a transaction has a witness");
            }
            return;
        }
        if (!WitnessCommitment.isOne(script)) {
            throw fields.invalid(name, "is not a witness commitment script");
        }
        if (!WitnessCommitment.matches(script, WitnessCommitment.ofRoot(template.witnessRoot()))) {
            throw fields.invalid(name, "does not commit to the transactions listed");
        }
    }

    /**
     * Checks that the extension block and the transaction that commits to it (the last one) are both present or both
     * absent.
     */
    private void checkMweb(List<TemplateTransaction> transactions, byte @Nullable [] mweb) {
        boolean carried = !transactions.isEmpty() && carriesMweb(transactions.get(transactions.size() - 1));
        if (mweb == null) {
            if (carried) {
                throw fields.invalid("mweb", "is missing although the last transaction belongs to it");
            }
        } else if (mweb.length == 0) {
            throw fields.invalid("mweb", "is empty");
        } else if (!carried) {
            throw fields.invalid("mweb", "is given but the last transaction does not belong to it");
        }
    }

    private static boolean carriesMweb(TemplateTransaction tx) {
        byte[] data = tx.data();
        return data.length > FLAG_OFFSET && data[FLAG_OFFSET - 1] == 0 && (data[FLAG_OFFSET] & FLAG_MWEB) != 0;
    }

    private long weightLimit() {
        if (fields.has("weightlimit")) {
            return fields.number("weightlimit", 1, MAX_WEIGHT);
        }
        boolean useSizeLimit = fields.has("sizelimit") && !fields.has("default_witness_commitment");
        return useSizeLimit
                ? fields.number("sizelimit", 1, MAX_WEIGHT / WEIGHT_PER_BYTE) * WEIGHT_PER_BYTE
                : DEFAULT_WEIGHT_LIMIT;
    }

    private byte[] coinbaseAux() {
        ByteArrayOutputStream aux = new ByteArrayOutputStream();
        if (fields.has("coinbaseaux")) {
            Fields entries =
                    new Fields(fields.where() + ".coinbaseaux", fields.object().get("coinbaseaux"));
            entries.object().fieldNames().forEachRemaining(name -> aux.writeBytes(entries.bytes(name)));
        }
        return aux.toByteArray();
    }

    private List<TemplateTransaction> transactions() {
        JsonNode array = fields.array("transactions");
        List<TemplateTransaction> out = new ArrayList<>(array.size());
        for (int i = 0; i < array.size(); i++) {
            JsonNode element = array.get(i);
            out.add(
                    element instanceof POJONode parsed
                            ? (TemplateTransaction) parsed.getPojo()
                            : transaction(
                                    new Fields(fields.where() + ".transactions[" + i + "]", element), i, network));
        }
        return out;
    }

    private static TemplateTransaction transaction(Fields tx, int index, @Nullable Network network) {
        if (tx.has("depends")) {
            for (JsonNode dependency : tx.array("depends")) {
                if (!dependency.isInt() || dependency.intValue() < 1 || dependency.intValue() > index) {
                    throw tx.invalid(
                            "depends",
                            "names " + RpcMessage.excerpt(dependency.toString())
                                    + ", which is not an earlier transaction");
                }
            }
        }
        byte[] data = tx.bytes(TransactionJson.DATA);
        // Dash has no txid field and reports the txid as hash.
        boolean txidEqualsHash = network != null && !network.rules().segwit();
        Hash256 txid = tx.hash(txidEqualsHash && !tx.has("txid") ? "hash" : "txid");
        return new TemplateTransaction(
                data,
                txid,
                tx.has("hash") ? tx.hash("hash") : txid,
                tx.number("fee", 0, Amount.MAX_UNITS),
                tx.has("weight") ? tx.number("weight", 1, MAX_WEIGHT) : (long) data.length * WEIGHT_PER_BYTE);
    }
}
