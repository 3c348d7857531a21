package io.otedama.recovery.sheet;

import static io.otedama.operation.Operation.PAYOUT_BOOK;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RecoveredRewards;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds what miners have already received of a sheet's income, through the payments that {@code payout book} has booked for an
 * earlier restore. That procedure would offset it once the income is shared, but an approval ends all offsetting.
 */
final class BookedIncome {
    /** One reward or upstream payment, which the wallet could spend from this height. */
    private record Item(LostIncome income, int spendableHeight) {}

    private BookedIncome() {}

    /** Returns base units by account: at most its expected part, and at most what it was paid beyond its balance. */
    static Map<String, Long> alreadyPaid(
            RestoredCoin coin, LostIncome income, ExpectedParts expected, Findings findings) {
        Map<String, Long> paid = new HashMap<>();
        List<Item> items = coin.ledger().ask(accounting -> mayHaveBeenPaid(coin, income, accounting));
        for (Item item : items) {
            Map<String, Long> excess =
                    coin.ledger().ask(accounting -> accounting.restoreOffsets().excessSince(item.spendableHeight));
            expected.of(item.income).parts().forEach((account, part) -> {
                long parts = Math.addExact(paid.getOrDefault(account, 0L), part);
                paid.put(account, Math.min(parts, excess.getOrDefault(account, 0L)));
            });
        }
        paid.values().removeIf(amount -> amount == 0);
        if (!items.isEmpty()) {
            findings.note("Payments that " + PAYOUT_BOOK.mention()
                    + " booked for an earlier restore may have paid out some of the income. The proposal deducts "
                    + coin.format(Proposal.sum(paid))
                    + " from their payees' parts. If one was"
                    + " booked to the payout address of a named account, lower that account's part yourself.");
        }
        return paid;
    }

    /** The newest comes first, because the payments that may have spent it may also have spent all older ones. */
    private static List<Item> mayHaveBeenPaid(RestoredCoin coin, LostIncome income, Accounting accounting) {
        List<Item> items = new ArrayList<>();
        income.rewards()
                .forEach(reward -> items.add(new Item(
                        new LostIncome(List.of(reward), List.of(), 0, List.of(), Map.of()),
                        RecoveredRewards.spendableHeight(reward.height(), coin.chain()))));
        income.receipts()
                .forEach(receipt -> items.add(new Item(
                        new LostIncome(List.of(), List.of(receipt), 0, List.of(), Map.of()),
                        accounting.earnings().spendableHeight(receipt.paid()))));
        items.removeIf(item -> !accounting.restoreOffsets().mayHaveSpent(item.spendableHeight));
        items.sort(Comparator.comparingInt(Item::spendableHeight).reversed());
        return items;
    }
}
