package io.otedama.gateway.view;

import io.otedama.MergedCoinStatus;
import io.otedama.ledger.BlockBook;
import io.otedama.spi.BlockRecord.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A coin that is mined along with the pool's own; amounts in its base units. */
public record MergedView(
        String chain,
        String ticker,
        int height,
        long workAt,
        int blocks,
        int orphaned,
        @Nullable Last lastBlock,
        long immature,
        long payable,
        long paying,
        long paid,
        @Nullable String lastError) {
    /** The newest block that was found. */
    public record Last(int height, String hash, String status, long at) {}

    public static MergedView of(MergedCoinStatus coin) {
        List<BlockBook.Entry> blocks = coin.blocks();
        BlockBook.Entry last = blocks.isEmpty() ? null : blocks.get(blocks.size() - 1);
        return new MergedView(
                coin.chain(),
                coin.ticker(),
                coin.height(),
                coin.workMillis(),
                blocks.size(),
                (int) blocks.stream()
                        .filter(block -> block.status() == Status.ORPHANED)
                        .count(),
                last == null
                        ? null
                        : new Last(
                                last.height(),
                                last.hash().toString(),
                                last.status().name(),
                                last.statusMillis()),
                coin.immature(),
                coin.payable(),
                coin.paying(),
                coin.paid(),
                coin.lastError());
    }
}
