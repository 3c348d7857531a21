package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatementViewTest {
    @Test
    void anOffsetFollowsTheCreditThatItReduces() {
        List<StatementLine> lines = List.of(
                new StatementLine(new EntryEvent(5, 1, EntryKind.CORRECTION, "txid", 0, ""), -20),
                new StatementLine(new EntryEvent(5, 1, EntryKind.RECEIPT, "txid", 152, ""), 30));

        List<StatementView.Item> items = StatementView.of(new Statement("alice", 0, 10, true, 0, lines), "BTC", true)
                .items();

        assertThat(items).extracting(StatementView.Item::balance).containsExactly(30L, 10L);
        assertThat(items.get(1).description()).startsWith("Offset");
    }
}
