package io.otedama.funds;

import io.otedama.accounting.RunIds;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.RawTransaction;
import io.otedama.internal.Calls;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Recognises the blocks that an Otedama pool has found. Each has the pool's boot number in its coinbase: the time of that
 * start in epoch milliseconds, as 8 big-endian bytes. A reward from {@code generatetoaddress} or other software has none.
 */
final class BootNumbers {
    /** September 2020, long before the first release. */
    private static final long EARLIEST = 1_600_000_000_000L;

    /** The clock of a start that the ledger lacks may have been ahead. */
    private static final Duration CLOCK_SLACK = Duration.ofDays(400);

    private BootNumbers() {}

    /**
     * Returns the boot number in a reward's coinbase; empty if it has none. The block's time stands in if a regional
     * server found it, or if it is merge-mined and the nodes have pruned it, so that the operator decides about its reward
     * and it is not passed over.
     *
     * @param currentBoot the boot number of this start, which is ahead of the clock if an earlier start's clock was
     */
    static OptionalLong find(AuditedCoin coin, Wallet wallet, WalletReceipt reward, long currentBoot) {
        long latest = Math.max(currentBoot, coin.clock().epochMillis()) + CLOCK_SLACK.toMillis();
        if (coin.ledger().journal().isPoolPaid()) {
            return findIn(wallet.coinbaseData(reward.txid()), latest, reward);
        }
        return coin.nodes()
                .block(reward.block())
                .map(block -> findIn(parentScript(block), latest, reward))
                .orElseGet(() -> OptionalLong.of(reward.blockMillis()));
    }

    private static OptionalLong findIn(byte[] coinbaseData, long latest, WalletReceipt reward) {
        ByteBuffer data = ByteBuffer.wrap(coinbaseData);
        // The bytes before the boot number vary with the node and with merged mining.
        return IntStream.rangeClosed(0, data.limit() - Long.BYTES)
                .mapToLong(data::getLong)
                .map(number -> RunIds.isMarked(number) ? reward.blockMillis() : number)
                .filter(boot -> boot >= EARLIEST && boot <= latest)
                .findFirst();
    }

    /** The daemon builds the coinbase of a merge-mined block. The pool's own opens the AuxPoW, after the header. */
    private static byte[] parentScript(byte[] block) {
        return Calls.parsed(() -> RawTransaction.parse(block, BlockHeader.BYTES).firstInputScript())
                .orElse(new byte[0]);
    }
}
