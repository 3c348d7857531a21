package io.otedama.offline;

import io.otedama.BlockStatement;
import io.otedama.BlockStatement.Line;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockExplanation;
import io.otedama.accounting.BlockShares;
import io.otedama.chain.Hash256;
import io.otedama.coin.OfflineReplay;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains the distribution of a block's reward by replaying the journal up to the record that distributed it. */
public final class BlockStatements {
    private BlockStatements() {}

    /** Returns empty if the block was never in the best chain, or matured before the oldest retained record. */
    public static Optional<BlockStatement> replay(
            JournalSource journal, @Nullable LedgerStore snapshots, Hash256 block, LongConsumer progress) {
        try (Accounting accounting = new OfflineReplay(journal, snapshots, progress, note -> {})
                .runFromBefore(block, replayed -> distribution(replayed, block).isPresent())) {
            return distribution(accounting, block)
                    .map(explanation -> statement(block, explanation, accounting, journal));
        }
    }

    private static Optional<BlockExplanation> distribution(Accounting accounting, Hash256 block) {
        return accounting.explain(block).filter(e -> !e.shares().equals(BlockShares.NONE));
    }

    private static BlockStatement statement(
            Hash256 block, BlockExplanation explanation, Accounting accounting, JournalSource journal) {
        long firstShare = explanation.firstShare() < journal.firstSequence() ? 0 : explanation.firstShare();
        Map<Integer, Long> shares = countShares(journal, firstShare, explanation, accounting);
        TreeSet<Integer> accounts =
                new TreeSet<>(explanation.weights().byAccount().keySet());
        Stream.of(explanation.shares().owed(), explanation.shares().direct(), explanation.carried())
                .forEach(amounts -> amounts.accounts().forEach(accounts::add));
        List<Line> lines = new ArrayList<>();
        for (int account : accounts) {
            long owed = explanation.shares().owed().get(account);
            long direct = explanation.shares().direct().get(account);
            long carried = explanation.carried().get(account);
            BigInteger weight = explanation.weights().weight(account);
            if (owed != 0 || direct != 0 || carried != 0 || weight.signum() != 0) {
                lines.add(new Line(
                        accounting.accounts().name(account),
                        shares.getOrDefault(account, 0L),
                        weight,
                        owed,
                        direct,
                        carried,
                        explanation.ownFee(account)));
            }
        }
        return new BlockStatement(
                block,
                accounting.accounts().name(explanation.finder()),
                explanation.value(),
                accounting.lastSequence(),
                explanation.weights().total(),
                explanation.weights().retained(),
                firstShare,
                explanation.lastShare(),
                List.copyOf(lines));
    }

    private static Map<Integer, Long> countShares(
            JournalSource journal, long first, BlockExplanation explanation, Accounting accounting) {
        Map<Integer, Long> shares = new TreeMap<>();
        if (first == 0) {
            return shares;
        }
        ShareRecord share = new ShareRecord();
        try (JournalCursor cursor = journal.readFrom(first)) {
            while (cursor.next() && cursor.record().sequence() <= explanation.lastShare()) {
                share.wrap(cursor.record());
                if (share.type() == RecordType.SHARE
                        && !share.isUpstream()
                        && accounting.schemes().isCounted(cursor.record().sequence())) {
                    int account = accounting.workers().account(share.workerId());
                    // Otherwise merged into another account.
                    boolean isWeighed = explanation.weights().weight(account).signum() != 0;
                    shares.merge(isWeighed ? account : accounting.ledger().owner(account), 1L, Long::sum);
                }
            }
        }
        return shares;
    }
}
