package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoredBlockCredit;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredCredits.Credit;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the API responses that show how a block's reward was divided among miners. They give the amounts in base
 * units (such as satoshis), and an explanatory sentence for miners with the amounts in whole coins.
 */
public final class CreditViews {
    private static final AccountTable POOL_ACCOUNTS = new AccountTable();
    private static final String RESERVE = POOL_ACCOUNTS.name(AccountTable.RESERVE);

    private CreditViews() {}

    /**
     * The credits of all accounts for one block.
     *
     * @param hidden the credits that {@code items} leaves out; null if there are none
     */
    public record OfBlock(
            String hash, List<Credit> items, @Nullable Hidden hidden, String explanation) {}

    /** The sum of the credits of the accounts that are concealed from the caller. */
    public record Hidden(int accounts, long owed) {}

    /**
     * One account's credit for one block, or for one hour of shares under a per-share scheme.
     *
     * @param kind {@code BLOCK} or {@code SHARES}
     * @param at when the block got its status, or the start of the hour
     * @param block empty for shares, whose {@code height} is 0 and {@code percent} null
     * @param percent its part of the block's value
     * @param sequence the position in the list, for paging
     */
    public record OfAccount(
            EntryKind kind,
            long at,
            String block,
            int height,
            Status status,
            long owed,
            long direct,
            @Nullable Double percent,
            String explanation,
            @JsonIgnore long sequence) {}

    public static OfBlock ofBlock(CoinViews coin, BlockView block, StoredCredits credits, Set<String> concealed) {
        List<Credit> all = credits.credits();
        List<Credit> shown = all.stream()
                .filter(credit -> !concealed.contains(credit.account()))
                .toList();
        Hidden hidden = concealed.isEmpty() ? null : new Hidden(all.size() - shown.size(), total(all) - total(shown));
        return new OfBlock(block.hash(), shown, hidden, explain(coin, block, all));
    }

    private static String explain(CoinViews coin, BlockView block, List<Credit> credits) {
        if (credits.isEmpty()) {
            return block.status() == Status.ORPHANED
                    ? "The block at height " + block.height()
                            + " was orphaned, so it pays nothing. Its work counts towards the next block."
                    : "Nothing has been credited yet: the block is not in the chain, or the query store is catching up.";
        }
        List<Credit> miners = credits.stream()
                .filter(credit -> !AccountTable.isOwn(credit.account()))
                .toList();
        long reserve = total(credits.stream()
                .filter(credit -> credit.account().equals(RESERVE))
                .toList());
        long pool = total(credits) - total(miners) - reserve;
        StringBuilder text = new StringBuilder("Of " + coin.format(total(credits)) + ", " + coin.format(total(miners))
                + " went to " + miners.size() + (miners.size() == 1 ? " miner." : " miners."));
        if (pool > 0) {
            text.append(" The pool's fee and rounding took ")
                    .append(coin.format(pool))
                    .append('.');
        }
        if (reserve > 0) {
            text.append(' ')
                    .append(coin.format(reserve))
                    .append(
                            miners.isEmpty()
                                    ? " went to the pool's reserve, from which it pays for every share."
                                    : " stayed in the pool's reserve. Under PPLNS this happens while the share window is not yet full.");
        }
        return text.toString();
    }

    private static long total(List<Credit> credits) {
        return credits.stream()
                .mapToLong(credit -> credit.owed() + credit.direct())
                .sum();
    }

    /** @param withValue whether the reader may know what the whole block was worth */
    public static OfAccount ofAccount(CoinViews coin, StoredBlockCredit credit, boolean withValue) {
        long value = credit.block().value();
        long earned = credit.owed() + credit.direct();
        Double percent = withValue ? DifficultyExplanation.percent((double) earned, (double) value) : null;
        Status status = credit.block().status();
        String explanation = (withValue
                        ? "Block " + credit.block().height() + " was worth " + coin.format(value) + ". "
                        : "")
                + "Your shares earned "
                + coin.format(earned) + (percent == null ? "" : String.format(Locale.ROOT, " (%.2f%%)", percent)) + "."
                + (credit.direct() > 0 ? " The coinbase paid you " + coin.format(credit.direct()) + " directly." : "")
                + caveat(status);
        return new OfAccount(
                EntryKind.BLOCK,
                coin.foundAt(credit.block().hash()).orElse(credit.block().statusMillis()),
                credit.block().hash().toString(),
                credit.block().height(),
                status,
                credit.owed(),
                credit.direct(),
                percent,
                explanation,
                credit.block().sequence());
    }

    private static String caveat(Status status) {
        return switch (status) {
            case MATURE -> "";
            case LOST ->
                " The block was later lost to a chain reorganisation; your statement shows whether this credit was reversed.";
            default -> " The block is still immature: if it is orphaned, this credit is reversed.";
        };
    }

    /**
     * Builds the view of one hour of share credits. They are payable at once, so they have the status of a mature
     * block.
     */
    public static OfAccount ofShares(CoinViews coin, StatementLine hour) {
        String explanation = "Your shares in this hour earned " + coin.format(hour.amount())
                + ", whether or not the pool found a block.";
        EntryEvent event = hour.event();
        return new OfAccount(
                EntryKind.SHARES,
                event.epochMillis(),
                "",
                0,
                Status.MATURE,
                hour.amount(),
                0,
                null,
                explanation,
                event.number());
    }
}
