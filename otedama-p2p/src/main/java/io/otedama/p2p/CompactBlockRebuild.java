package io.otedama.p2p;

import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Transactions;
import io.otedama.spi.FoundBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A compact block on its way to a whole one. One thread.
 *
 * @param transactions in the block's order, null where one is missing; filled up here
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record CompactBlockRebuild(
        Link from,
        CompactBlock compact,
        Hash256 hash,
        @Nullable TemplateTransaction[] transactions,
        long askedAtNs) {

    /** Places of transactions that this pool does not know. */
    int[] missing() {
        return IntStream.range(0, transactions.length)
                .filter(i -> transactions[i] == null)
                .toArray();
    }

    /** Takes what was asked for, in that order. */
    void fill(List<Transactions.Raw> answer) {
        int[] places = missing();
        for (int i = 0; i < Math.min(places.length, answer.size()); i++) {
            Transactions.Raw raw = answer.get(i);
            transactions[places[i]] = new TemplateTransaction(raw.data(), raw.txid(), Sha256d.of(raw.data()), 0, 0);
        }
    }

    /** The block, or null when something is missing or is not what the header commits to. */
    @Nullable
    FoundBlock block() {

        List<TemplateTransaction> all = new ArrayList<>();
        for (TemplateTransaction transaction : transactions) {
            if (transaction == null) {
                return null;
            }
            all.add(transaction);
        }
        FoundBlock block = new FoundBlock(
                compact.height(), hash, compact.header(), compact.coinbase(), compact.witness(), all, compact.mweb());
        return block.isWhole() ? block : null;
    }
}
