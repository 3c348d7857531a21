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
    private static final int FRACTION_DIGITS = 6;

    private final BlockBook.Entry block;
    private final BlockStatement statement;
    private final @Nullable String address;
    private final String unitName;
    private final CoinUnit coinUnit;

    /** @param address the only account to show; null to show all */
    public StatementText(
            BlockBook.Entry block,
            BlockStatement statement,
            @Nullable String address,
            String unitName,
            CoinUnit coinUnit) {
        this.block = block;
        this.statement = statement;
        this.address = address;
        this.unitName = unitName;
        this.coinUnit = coinUnit;
    }

    public List<String> lines() {
        List<String> text = new ArrayList<>();
        text.add("block " + block.hash() + " at height " + block.height() + ", " + block.status());
        text.add("found by " + statement.finder() + ", worth " + coinUnit.format(statement.value())
                + ", divided as of journal record " + statement.sequence());
        text.add("total weight " + statement.totalWeight() + ", of which unearned and kept in the reserve: "
                + statement.retainedWeight());
        if (statement.firstShare() != 0) {
            text.add("based on the shares in journal records " + statement.firstShare() + " to " + statement.lastShare()
                    + "; the oldest share may count only in part");
        }
        TextTable table = new TextTable("account", ">shares", ">weight", ">part", ">owed", ">direct", ">carried");
        for (Line line : shownLines()) {
            table.row(
                    line.account(),
                    line.shares(),
                    line.weight(),
                    formatFraction(line.weight()),
                    coinUnit.format(line.owed()),
                    coinUnit.format(line.direct()),
                    coinUnit.format(line.carried()));
        }
        text.addAll(table.lines());
        for (Line line : shownLines()) {
            Integer fee = line.feeBasisPoints();
            if (fee != null) {
                text.add(line.account() + " pays its own fee of "
                        + BigDecimal.valueOf(fee, 2).stripTrailingZeros().toPlainString() + "%");
            }
        }
        return text;
    }

    private List<Line> shownLines() {
        return statement.lines().stream()
                .filter(line -> address == null || line.account().equals(address))
                .toList();
    }

    /** Formats a weight as a fraction of the total weight, rounded for display. */
    private String formatFraction(BigInteger weight) {
        BigInteger total = statement.totalWeight();
        return total.signum() == 0
                ? "-"
                : new BigDecimal(weight)
                        .divide(new BigDecimal(total), FRACTION_DIGITS, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }

    public Map<String, Object> toJsonFields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("block", block.hash().toString());
        fields.put("height", block.height());
        fields.put("status", block.status().name());
        fields.put("finder", statement.finder());
        fields.put("unit", unitName);
        fields.put("value", statement.value());
        fields.put("sequence", statement.sequence());
        fields.put("totalWeight", statement.totalWeight().toString());
        fields.put("retainedWeight", statement.retainedWeight().toString());
        fields.put("firstShare", statement.firstShare());
        fields.put("lastShare", statement.lastShare());
        fields.put("lines", shownLines());
        return fields;
    }
}
