package io.otedama.pool.data.text;

import io.otedama.BlockStatement;
import io.otedama.BlockStatement.Line;
import io.otedama.chain.CoinUnit;
import io.otedama.ledger.BlockBook;
import io.otedama.pool.console.TextTable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Formats the division of one block's reward for {@code ledger explain}, as a table or as JSON.
 */
public final class StatementText {
    private static final int PART_DIGITS = 6;

    private final BlockBook.Entry block;
    private final BlockStatement statement;
    private final @Nullable String address;
    private final String unit;
    private final CoinUnit coins;

    /** @param address the only account to show; null to show all */
    public StatementText(
            BlockBook.Entry block, BlockStatement statement, @Nullable String address, String unit, CoinUnit coins) {
        this.block = block;
        this.statement = statement;
        this.address = address;
        this.unit = unit;
        this.coins = coins;
    }

    public List<String> lines() {
        List<String> text = new ArrayList<>();
        text.add("block " + block.hash() + " at height " + block.height() + ", " + block.status());
        text.add("found by " + statement.finder() + ", worth " + coins.format(statement.value())
                + ", divided as of journal record " + statement.sequence());
        text.add("total weight " + statement.totalWeight() + ", of which unearned and kept in the reserve: "
                + statement.retainedWeight());
        if (statement.firstShare() != 0) {
            text.add("based on the shares in journal records " + statement.firstShare() + " to " + statement.lastShare()
                    + "; the oldest share may count only in part");
        }
        TextTable table = new TextTable("account", ">shares", ">weight", ">part", ">owed", ">direct", ">carried");
        for (Line line : shown()) {
            table.row(
                    line.account(),
                    line.shares(),
                    line.weight(),
                    part(line.weight()),
                    coins.format(line.owed()),
                    coins.format(line.direct()),
                    coins.format(line.carried()));
        }
        text.addAll(table.lines());
        return text;
    }

    private List<Line> shown() {
        return statement.lines().stream()
                .filter(line -> address == null || line.account().equals(address))
                .toList();
    }

    /** Formats a weight as a fraction of the total weight, rounded for display. */
    private String part(BigInteger weight) {
        BigInteger total = statement.totalWeight();
        return total.signum() == 0
                ? "-"
                : new BigDecimal(weight)
                        .divide(new BigDecimal(total), PART_DIGITS, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }

    public Map<String, Object> object() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("block", block.hash().toString());
        all.put("height", block.height());
        all.put("status", block.status().name());
        all.put("finder", statement.finder());
        all.put("unit", unit);
        all.put("value", statement.value());
        all.put("sequence", statement.sequence());
        all.put("totalWeight", statement.totalWeight().toString());
        all.put("retainedWeight", statement.retainedWeight().toString());
        all.put("firstShare", statement.firstShare());
        all.put("lastShare", statement.lastShare());
        all.put("lines", shown());
        return all;
    }
}
