package io.otedama;

import io.otedama.coin.CoinSummary;
import io.otedama.coin.MergedBlocks;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a coin is that is mined along; a copy.
 *
 * @param chain its name
 * @param ticker by which miners name it
 * @param height of the block that is worked on; 0 while there is no work
 * @param workMillis when its daemon has given the newest work, milliseconds since 1970; 0 before the first
 * @param blocks found, oldest first
 * @param immature what miners have of blocks that are not deep enough yet, base units
 * @param payable what miners are owed
 * @param paying what is on its way to them, in payments that are not confirmed yet
 * @param paid what they have received
 * @param lastError why there is no work, or why the newest block was refused; null when all is well
 */
public record MergedCoinStatus(
        String chain,
        String ticker,
        int height,
        long workMillis,
        List<BlockBook.Entry> blocks,
        long immature,
        long payable,
        long paying,
        long paid,
        @Nullable String lastError) {
    static MergedCoinStatus of(PoolCoin coin, MergedBlocks.Report daemon) {
        CoinSummary books = coin.books().summary();
        return new MergedCoinStatus(
                coin.chain().name(),
                coin.ticker(),
                daemon.height(),
                daemon.workMillis(),
                books.blocks(),
                books.miners(Bucket.IMMATURE),
                books.miners(Bucket.PAYABLE),
                books.miners(Bucket.PAYING),
                books.miners(Bucket.PAID),
                daemon.error());
    }

    /** Without payments on their way. */
    public MergedCoinStatus(
            String chain,
            String ticker,
            int height,
            long workMillis,
            List<BlockBook.Entry> blocks,
            long immature,
            long payable,
            long paid,
            @Nullable String lastError) {
        this(chain, ticker, height, workMillis, blocks, immature, payable, 0, paid, lastError);
    }
}
