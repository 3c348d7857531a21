package io.otedama.stratum.template;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/**
 * The last {@value #MAX_TEMPLATES} templates of the current connection from which jobs were made, used to find the
 * template that a block solves. Thread-safe.
 */
final class AnnouncedTable {
    /** Matches the number of jobs that a pool keeps for one chain tip. */
    static final int MAX_TEMPLATES = 256;

    private record Entry(long id, Hash256 prevHash, List<Hash256> merklePath) {}

    private final Deque<Entry> entries = new ArrayDeque<>();

    synchronized void add(AnnouncedTemplate template, ChainTip tip) {
        entries.addFirst(new Entry(template.id(), tip.prevHash(), template.merklePath()));
        if (entries.size() > MAX_TEMPLATES) {
            entries.removeLast();
        }
    }

    /** Removes all templates, because their IDs are valid only on one connection. */
    synchronized void clear() {
        entries.clear();
    }

    /**
     * Returns the ID of the newest template that matches the header's previous block and, with this coinbase, its
     * merkle root.
     */
    synchronized OptionalLong find(BlockHeader header, Hash256 coinbaseTxid) {
        for (Entry entry : entries) {
            if (entry.prevHash.equals(header.previousBlock())
                    && MerkleTree.fold(coinbaseTxid, entry.merklePath).equals(header.merkleRoot())) {
                return OptionalLong.of(entry.id);
            }
        }
        return OptionalLong.empty();
    }
}
