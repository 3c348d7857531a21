package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockExplanation;
import io.otedama.chain.Hash256;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A breakdown of how one block's reward was distributed among accounts. Immutable.
 *
 * @param finder the account that found the block
 * @param value subsidy plus fees, in base units
 * @param sequence the journal record that first reported the block in the best chain
 * @param totalWeight the weight of all lines plus the retained weight
 * @param retainedWeight weight that no miner earned; the reserve keeps that part of the reward
 * @param firstShare journal sequence of the oldest share that counts, possibly only in part; 0 if the scheme does not
 *     weigh shares or the journal has pruned that share
 * @param lastShare journal sequence of the newest share that counts
 * @param lines one per account, including fee, donation, reserve and rounding; their {@code owed} and {@code direct}
 *     amounts add up to {@code value}
 */
public record BlockStatement(
        Hash256 block,
        String finder,
        long value,
        long sequence,
        BigInteger totalWeight,
        BigInteger retainedWeight,
        long firstShare,
        long lastShare,
        List<Line> lines) {
    static BlockStatement of(Hash256 block, BlockExplanation why, Accounting books, JournalSource journal) {
        long firstShare = why.firstShare() < journal.firstSequence() ? 0 : why.firstShare();
        Map<Integer, Long> shares = shares(journal, firstShare, why, books);
        TreeSet<Integer> accounts = new TreeSet<>(why.weights().byAccount().keySet());
        Stream.of(why.shares().owed(), why.shares().direct(), why.carried())
                .forEach(amounts -> amounts.accounts().forEach(accounts::add));
        List<Line> lines = new ArrayList<>();
        for (int account : accounts) {
            long owed = why.shares().owed().get(account);
            long direct = why.shares().direct().get(account);
            long carried = why.carried().get(account);
            BigInteger weight = why.weights().weight(account);
            if (owed != 0 || direct != 0 || carried != 0 || weight.signum() != 0) {
                lines.add(new Line(
                        books.accounts().name(account),
                        shares.getOrDefault(account, 0L),
                        weight,
                        owed,
                        direct,
                        carried));
            }
        }
        return new BlockStatement(
                block,
                books.accounts().name(why.finder()),
                why.value(),
                books.lastSequence(),
                why.weights().total(),
                why.weights().retained(),
                firstShare,
                why.lastShare(),
                List.copyOf(lines));
    }

    private static Map<Integer, Long> shares(
            JournalSource journal, long first, BlockExplanation why, Accounting books) {
        Map<Integer, Long> shares = new TreeMap<>();
        if (first == 0) {
            return shares;
        }
        ShareRecord share = new ShareRecord();
        try (JournalCursor cursor = journal.readFrom(first)) {
            while (cursor.next() && cursor.record().sequence() <= why.lastShare()) {
                share.wrap(cursor.record());
                if (share.type() == RecordType.SHARE
                        && !share.isUpstream()
                        && books.schemes().isCounted(cursor.record().sequence())) {
                    int account = books.workers().account(share.workerId());
                    boolean isWeighed =
                            why.weights().weight(account).signum() != 0; // else it was joined to another before
                    shares.merge(isWeighed ? account : books.ledger().owner(account), 1L, Long::sum);
                }
            }
        }
        return shares;
    }

    /**
     * One account's part of the block reward. Amounts are in base units.
     *
     * @param shares the number of its shares that count
     * @param weight the weight of those shares in the window or round
     * @param owed the amount credited to its balance, to be paid later
     * @param direct the amount of this block's reward that the coinbase pays it directly
     * @param carried an additional amount that the coinbase pays it to settle debt from earlier blocks; not part of
     *     this block's reward
     */
    public record Line(String account, long shares, BigInteger weight, long owed, long direct, long carried) {}
}
