package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatementViewTest {
    @Test
    void aReasonFromAnApplicationsStoreIsNeverReadAsDays() {
        for (String reason : List.of("bonus [2026-01-30/2026-01-31]", "[2026-01-30/2026-01-31] ")) {
            StatementLine line = new StatementLine(new EntryEvent(5, 1, EntryKind.RECEIPT, "txid", 152, reason), 30);
            Statement stored = new Statement("alice", 0, 10, true, 0, List.of(line));
            PoolQuery store = (PoolQuery) Proxy.newProxyInstance(
                    PoolQuery.class.getClassLoader(),
                    new Class<?>[] {PoolQuery.class},
                    (proxy, method, arguments) -> method.getName().equals("statement")
                            ? Optional.of(stored)
                            : InvocationHandler.invokeDefault(proxy, method, arguments));

            StatementView.Item item = StatementView.of(
                            store.statementWithPaidDays("alice", 0, 10).orElseThrow(), List.of(), "BTC", true)
                    .items()
                    .get(0);

            assertThat(item.description()).doesNotContain("2026");
            assertThat(item.reason()).isEqualTo(reason);
        }
    }

    @Test
    void anOffsetFollowsTheCreditThatItReduces() {
        List<StatementLine> lines = List.of(
                new StatementLine(new EntryEvent(5, 1, EntryKind.CORRECTION, "txid", 0, ""), -20),
                new StatementLine(new EntryEvent(5, 1, EntryKind.RECEIPT, "txid", 152, ""), 30));

        List<StatementView.Item> items = StatementView.of(
                        new Statement("alice", 0, 10, true, 0, lines), List.of(), "BTC", true)
                .items();

        assertThat(items).extracting(StatementView.Item::balance).containsExactly(30L, 10L);
        assertThat(items.get(1).description()).startsWith("Offset");
    }

    @Test
    void eachAddressOfATransferHasItsOwnItemAndTransaction() {
        StatementLine transfer = new StatementLine(
                new EntryEvent(5, 1, EntryKind.TRANSFER, "", 0, ""),
                -100,
                List.of(
                        new StatementLine.Part("a", 60, 0, 5, 7, "txid"),
                        new StatementLine.Part("b", 20, 0, 0, 0, ""),
                        new StatementLine.Part("c", 15, 15, 0, 0, ""),
                        new StatementLine.Part("d", 5, 0, 5, 0, "")));

        StatementView view =
                StatementView.of(new Statement("alice", 0, 10, true, 100, List.of(transfer)), List.of(), "BTC", false);

        assertThat(view.items())
                .extracting(item -> item.balance() + " " + item.description() + " " + item.reference())
                .containsExactly(
                        "40 Transfer to a, in payment 7, partly returned txid",
                        "20 Transfer to b, awaiting payment ",
                        "5 Transfer to c, covered by an earlier payment ",
                        "0 Transfer to d, returned ");
        assertThat(view.payments()).isEqualTo(-100);
    }
}
