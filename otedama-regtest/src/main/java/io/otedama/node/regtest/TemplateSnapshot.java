package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.TemplateTransaction;
import io.otedama.node.regtest.rpc.CoreAnswers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The next block as it is at one moment.
 *
 * @param entries the transactions of the template, same order
 * @param mempoolSequence tells this choice of transactions from another on the same tip
 */
record TemplateSnapshot(BlockTemplate template, List<MempoolEntry> entries, long mempoolSequence) {
    private static final int RESERVED_WEIGHT = 8_000;
    private static final int RESERVED_SIGOP_COST = 400;

    static TemplateSnapshot of(Consensus consensus, ChainEntry tip, Mempool mempool, long nowSeconds) {
        List<MempoolEntry> entries = choose(mempool);
        long minTime = tip.medianTimePast() + 1;
        BlockTemplate template = BlockTemplate.builder()
                .version(consensus.version())
                .previousBlock(tip.hash())
                .height(tip.height() + 1)
                .bits(consensus.bits())
                .minTime(minTime)
                .curTime(Math.max(minTime, nowSeconds))
                .coinbaseValue(consensus.subsidy(tip.height() + 1)
                        + entries.stream().mapToLong(MempoolEntry::fee).sum())
                .weightLimit(Consensus.MAX_BLOCK_WEIGHT)
                .transactions(entries.stream().map(TemplateSnapshot::inTemplate).toList())
                .witnessCommitment(consensus.segwit() ? WitnessCommitment.script(transactions(entries)) : null)
                .build();
        return new TemplateSnapshot(template, entries, mempool.sequence());
    }

    /** In the mempool's order, which has parents first; what depends on something left out is left out too. */
    private static List<MempoolEntry> choose(Mempool mempool) {
        List<MempoolEntry> chosen = new ArrayList<>();
        Set<Hash256> leftOut = new HashSet<>();
        long weight = Consensus.MAX_BLOCK_WEIGHT - RESERVED_WEIGHT;
        int sigops = Consensus.MAX_SIGOP_COST - RESERVED_SIGOP_COST;
        for (MempoolEntry entry : mempool.entries()) {
            RegtestTransaction transaction = entry.transaction();
            boolean fits = transaction.weight() <= weight && entry.sigopCost() <= sigops;
            if (!fits || parents(entry).stream().anyMatch(leftOut::contains)) {
                leftOut.add(transaction.txid());
                continue;
            }
            chosen.add(entry);
            weight -= transaction.weight();
            sigops -= entry.sigopCost();
        }
        return List.copyOf(chosen);
    }

    private static List<Hash256> parents(MempoolEntry entry) {
        return entry.transaction().inputs().stream()
                .map(input -> input.previous().txid())
                .toList();
    }

    private static TemplateTransaction inTemplate(MempoolEntry entry) {
        RegtestTransaction transaction = entry.transaction();
        return new TemplateTransaction(
                transaction.toBytes(), transaction.txid(), transaction.wtxid(), entry.fee(), transaction.weight());
    }

    static List<RegtestTransaction> transactions(List<MempoolEntry> entries) {
        return entries.stream().map(MempoolEntry::transaction).toList();
    }

    /** Tip and a counter, as Bitcoin Core writes it. */
    String longPollId() {
        return template.previousBlock().toString() + mempoolSequence;
    }

    ObjectNode toJson() {
        List<CoreAnswers.Listed> listed = entries.stream()
                .map(entry -> new CoreAnswers.Listed(inTemplate(entry), parents(entry), entry.sigopCost()))
                .toList();
        return CoreAnswers.template(template, listed, longPollId());
    }
}
