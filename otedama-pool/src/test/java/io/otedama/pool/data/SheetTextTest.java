package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.WalletBalance;
import io.otedama.chain.Network;
import io.otedama.pool.data.text.SheetText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SheetTextTest {
    @Test
    void aLongSheetKeepsItsLargestEditedAndOwnRowsAndTotalsThemAll() {
        List<Row> rows = new ArrayList<>(List.of(new Row("edited", 0, 0, 1, 0, 0, 1, 0)));
        for (int i = 1; i <= 1_000; i++) {
            rows.add(new Row("miner" + i + "x", i, 0, 0, 0, 0, i, 0));
        }
        rows.add(new Row("pool:fee", 0, 0, 0, 0, 0, 0, 0));
        List<String> none = List.of();
        Reconciliation sheet = new Reconciliation(
                "id",
                "1",
                1,
                0,
                1,
                none,
                none,
                none,
                none,
                List.of(),
                List.of(),
                List.of(),
                rows,
                new WalletBalance(9, -2),
                Edits.NONE);

        List<String> lines = SheetText.lines(sheet, Network.BITCOIN_REGTEST);

        assertThat(String.join("\n", lines))
                .contains("edited", "miner1000x", "pool:fee", "of 1002; --csv", "0.00000002 BTC less than")
                .containsPattern("total +0.00500500 ")
                .doesNotContain("miner900x");
    }
}
