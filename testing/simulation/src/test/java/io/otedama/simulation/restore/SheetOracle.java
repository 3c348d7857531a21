package io.otedama.simulation.restore;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Income;
import io.otedama.Reconciliation.Row;
import io.otedama.simulation.oracle.Sheet;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates between one coin's sheets, which list accounts, and the oracle, which knows miners. */
final class SheetOracle {
    private static final Pattern UNLISTED_BLOCKS = Pattern.compile("The chain has (\\d+) lost block");

    private final World world;
    private final Coin coin;

    SheetOracle(World world, Coin coin) {
        this.world = world;
        this.coin = coin;
    }

    /** An operator with perfect records replaces the estimates of a first sheet with what each miner had earned, unless it takes parts back. */
    void fillParts(SheetDraft draft) {
        if (!world.choices().isChosen("perfectRecords") || draft.shown().number() > 1) {
            return;
        }
        Sheet sheet = translate(draft.shown());
        if (sheet.rows().values().stream().anyMatch(row -> row.proposed() < 0)) {
            return;
        }
        for (String miner : world.payees()) {
            long part = Math.max(
                    world.oracle().lostEarnings(coin, sheet, miner), excess(draft.row(world.accountOf(coin, miner))));
            if (part != draft.part(world.accountOf(coin, miner))) {
                world.noteOnce("the operator fills in the parts of " + coin.name() + " from its own records");
                draft.setPart(world.accountOf(coin, miner), part, world.fundingAccount(coin));
            }
        }
    }

    void checkProposal(Reconciliation sheet) {
        long deductedFees = world.paymentTerms(coin).minersPayFees() ? coin.transactionFees() + fees(sheet) : 0;
        world.oracle()
                .findBreach(coin, translate(sheet), world.payees(), deductedFees)
                .ifPresent(breach -> {
                    throw new AssertionError("the sheet of " + coin.name() + " breaks its rules: " + breach);
                });
    }

    /** The chain lacks the fees of transactions that have not confirmed. */
    private static long fees(Reconciliation sheet) {
        return sheet.transactions().stream()
                .mapToLong(Reconciliation.Transaction::fee)
                .sum();
    }

    void onApproved(Reconciliation sheet) {
        UNLISTED_BLOCKS.matcher(String.join(" ", sheet.notes())).results().forEach(note -> {
            world.note("the sheet names " + note.group(1) + " lost blocks that no wallet shows");
            world.oracle().onReported(Map.of(coin, Integer.parseInt(note.group(1))));
        });
        world.oracle().onApproved(coin, translate(sheet));
    }

    private Sheet translate(Reconciliation sheet) {
        Map<String, String> miners =
                world.payees().stream().collect(Collectors.toMap(miner -> world.accountOf(coin, miner), name -> name));
        Map<String, Sheet.Row> rows = new HashMap<>();
        for (Row row : sheet.rows()) {
            if (miners.containsKey(row.account())) {
                rows.put(miners.get(row.account()), new Sheet.Row(excess(row), row.proposed(), row.part()));
            } else if (!row.account().startsWith("pool:") && row.part() != 0) {
                throw new AssertionError("the sheet gives a part to an account that has earned nothing: " + row);
            }
        }
        return new Sheet(sheet.number() == 1, income(sheet, false), income(sheet, true), rows);
    }

    private static long excess(Row row) {
        return Math.max(0, row.paid() - row.restored() - row.correction());
    }

    private static Map<String, Long> income(Reconciliation sheet, boolean isUpstream) {
        return sheet.income().stream()
                .filter(income -> income.upstream() == isUpstream)
                .collect(Collectors.toMap(Income::reference, Income::amount, Long::sum));
    }
}
