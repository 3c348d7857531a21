package io.otedama.funds;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the reward of each immature block into the wallet. The wallet's history is read only while a reward has not been
 * seen there. Confined to the payment thread.
 */
final class RewardArrivals {
    /** How far the wallet's node may be ahead of the pool's. */
    private static final int EXTRA_DEPTH = 100;

    private final AuditedCoin coin;
    private final Set<Hash256> arrived = new HashSet<>();

    private record Expected(Hash256 block, int height, long amount) {}

    RewardArrivals(AuditedCoin coin) {
        this.coin = coin;
    }

    /** Returns the rewards that the ledger has credited and the wallet lacks, in base units by block. */
    Map<Hash256, Long> missing(Wallet wallet) {
        List<Expected> expected = coin.ledger().ask(RewardArrivals::expected);
        arrived.retainAll(expected.stream().map(Expected::block).collect(Collectors.toSet()));
        OptionalInt oldest = unseen(expected).mapToInt(Expected::height).min();
        if (oldest.isEmpty()) {
            return Map.of();
        }
        int tip = coin.tipHeight().getAsInt();
        Optional<List<WalletReceipt>> rewards = wallet.rewards(RewardScan.depth(tip, oldest.getAsInt()) + EXTRA_DEPTH);
        if (rewards.isEmpty()) {
            return Map.of();
        }
        rewards.get().forEach(reward -> arrived.add(reward.block()));
        return unseen(expected)
                .filter(reward -> !wallet.isOrphaned(reward.block, reward.height))
                .collect(Collectors.toUnmodifiableMap(Expected::block, Expected::amount));
    }

    private Stream<Expected> unseen(List<Expected> expected) {
        return expected.stream().filter(reward -> !arrived.contains(reward.block));
    }

    private static List<Expected> expected(Accounting accounting) {
        return accounting.blocks().list().stream()
                .filter(block -> block.status() == BlockRecord.Status.IN_CHAIN)
                .map(block -> new Expected(block.hash(), block.height(), Liabilities.walletPart(accounting, block)))
                .filter(reward -> reward.amount > 0)
                .toList();
    }
}
