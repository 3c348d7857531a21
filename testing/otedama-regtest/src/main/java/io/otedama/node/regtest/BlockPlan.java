package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.chain.TemplateTransaction;
import io.otedama.node.regtest.rpc.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The contents of the next block, from which either a template or a block of the built-in miner is made.
 *
 * @param entries its transactions, without the coinbase
 * @param minTime the earliest allowed header time, in Unix seconds
 * @param time the suggested header time
 * @param mempoolSequence distinguishes this selection of transactions from others on the same parent
 */
record BlockPlan(
        Consensus consensus,
        Hash256 parent,
        int height,
        List<MempoolEntry> entries,
        long minTime,
        long time,
        long mempoolSequence) {
    /** Returns the coinbase value (subsidy plus fees), in base units. */
    long coinbaseValue() {
        return consensus.subsidy(height)
                + entries.stream().mapToLong(MempoolEntry::fee).sum();
    }

    int bits() {
        return consensus.bits(height);
    }

    List<RegtestTransaction> transactions() {
        return entries.stream().map(MempoolEntry::transaction).toList();
    }

    /** Returns the tip followed by a counter, in Bitcoin Core's format. */
    String longPollId() {
        return parent.toString() + mempoolSequence;
    }

    BlockTemplate toTemplate() {
        return BlockTemplate.builder()
                .version(consensus.version())
                .previousBlock(parent)
                .height(height)
                .bits(bits())
                .minTime(minTime)
                .curTime(time)
                .coinbaseValue(coinbaseValue())
                .weightLimit(Consensus.MAX_BLOCK_WEIGHT)
                .transactions(
                        entries.stream().map(BlockPlan::toTemplateTransaction).toList())
                .witnessCommitment(consensus.segwit() ? WitnessCommitment.script(transactions()) : null)
                .build();
    }

    private static TemplateTransaction toTemplateTransaction(MempoolEntry entry) {
        RegtestTransaction transaction = entry.transaction();
        return new TemplateTransaction(
                transaction.toBytes(), transaction.txid(), transaction.wtxid(), entry.fee(), transaction.weight());
    }

    /** Returns the {@code getblocktemplate} response, with the keys in Bitcoin Core's order. */
    ObjectNode toJson() {
        boolean segwit = consensus.segwit();
        ObjectNode out = Json.object();
        out.putArray("capabilities").add("proposal");
        out.put("version", consensus.version());
        out.putPOJO("rules", segwit ? List.of("csv", "!segwit", "taproot") : List.of("csv"));
        out.putObject("vbavailable");
        out.put("vbrequired", 0);
        out.put("previousblockhash", parent.toString());
        addTransactions(out.putArray("transactions"));
        out.putObject("coinbaseaux");
        out.put("coinbasevalue", coinbaseValue());
        out.put("longpollid", longPollId());
        out.put("target", Target.ofCompact(bits()).toString());
        out.put("mintime", minTime);
        out.putArray("mutable").add("time").add("transactions").add("prevblock");
        out.put("noncerange", "00000000ffffffff");
        int scale = segwit ? 1 : RegtestTransaction.WITNESS_SCALE;
        out.put("sigoplimit", Consensus.MAX_SIGOP_COST / scale);
        out.put("sizelimit", Consensus.MAX_BLOCK_WEIGHT / scale);
        if (segwit) {
            out.put("weightlimit", Consensus.MAX_BLOCK_WEIGHT);
        }
        out.put("curtime", time);
        out.put("bits", Hex.encode8(bits()));
        out.put("height", height);
        return segwit
                ? out.put("default_witness_commitment", Hex.encode(WitnessCommitment.script(transactions())))
                : out;
    }

    private void addTransactions(ArrayNode out) {
        Map<Hash256, Integer> positions = new HashMap<>();
        for (MempoolEntry entry : entries) {
            RegtestTransaction transaction = entry.transaction();
            ObjectNode txJson = out.addObject();
            txJson.put("data", Hex.encode(transaction.sharedBytes()));
            txJson.put("txid", transaction.txid().toString());
            txJson.put("hash", transaction.wtxid().toString());
            ArrayNode depends = txJson.putArray("depends");
            entry.parents()
                    .map(positions::get)
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(depends::add);
            txJson.put("fee", entry.fee());
            txJson.put("sigops", entry.sigopCost());
            if (consensus.segwit()) {
                txJson.put("weight", transaction.weight());
            }
            positions.put(transaction.txid(), positions.size() + 1);
        }
    }
}
