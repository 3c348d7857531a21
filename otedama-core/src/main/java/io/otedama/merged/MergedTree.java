package io.otedama.merged;

import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The AuxPoW merkle tree that commits to the blocks of several chains. A chain's slot depends only on its id and the
 * tree size, so two chains collide exactly if their ids are equal modulo the size. Immutable.
 *
 * @param slots each chain's leaf position, in the order in which the chains were given
 * @param branches each chain's merkle branch from its leaf to the root, in the same order
 */
record MergedTree(int size, Hash256 root, List<Integer> slots, List<List<Hash256>> branches) {
    private static final int LCG_MULTIPLIER = 1103515245;
    private static final int LCG_INCREMENT = 12345;

    /**
     * Builds the tree.
     *
     * @param ids the chain ids, all distinct
     * @param blocks the chains' block hashes, in the same order
     */
    static MergedTree of(List<Integer> ids, List<Hash256> blocks) {
        int size = size(ids);
        List<List<Hash256>> branches = new ArrayList<>();
        List<Integer> slots = ids.stream().map(id -> slot(id, 0, size)).toList();
        Map<Integer, Hash256> level = new HashMap<>();
        for (int i = 0; i < blocks.size(); i++) {
            level.put(slots.get(i), blocks.get(i));
            branches.add(new ArrayList<>());
        }
        Hash256 empty = Hash256.ZERO;
        for (int height = 0; size >> height > 1; height++) {
            for (int i = 0; i < blocks.size(); i++) {
                branches.get(i).add(level.getOrDefault(slots.get(i) >> height ^ 1, empty));
            }
            Map<Integer, Hash256> parentLevel = new HashMap<>();
            for (int node : level.keySet()) {
                Hash256 left = level.getOrDefault(node & ~1, empty);
                parentLevel.put(node >> 1, hashPair(left, level.getOrDefault(node | 1, empty)));
            }
            level = parentLevel;
            empty = hashPair(empty, empty);
        }
        return new MergedTree(size, level.getOrDefault(0, empty), slots, branches);
    }

    private static Hash256 hashPair(Hash256 left, Hash256 right) {
        return MerkleTree.fold(left, List.of(right));
    }

    /** Returns the smallest tree size at which no two ids share a slot. */
    private static int size(List<Integer> ids) {
        for (int height = 0; height <= AuxPowRules.MAX_BRANCH; height++) {
            Set<Integer> used = new HashSet<>();
            int mask = (1 << height) - 1;
            if (ids.stream().allMatch(id -> used.add(id & mask))) {
                return mask + 1;
            }
        }
        throw new IllegalArgumentException("merge-mined chains have equal ids: " + ids);
    }

    /**
     * Returns a chain's leaf position in the tree.
     *
     * @param size the tree size, a power of two
     */
    static int slot(int chainId, int nonce, int size) {
        int r = (nonce * LCG_MULTIPLIER + LCG_INCREMENT + chainId) * LCG_MULTIPLIER + LCG_INCREMENT;
        return r & (size - 1);
    }
}
