package io.otedama.coin;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Network;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.testkit.FakeAddresses;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

class LedgerWarningsTest {
    private final Accounting accounting = new Accounting(new InMemoryJournal());
    private long sequence;

    private void credit(String account, long amount) {
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        CorrectionRecord record = new CorrectionRecord().encode(bytes, 0, amount, "pool:reserve", account, "test");
        record.assignSequence(++sequence);
        accounting.apply(record);
    }

    private ComponentHealth unpayable() {
        return LedgerWarnings.unpayableAccounts(accounting, Network.BITCOIN_REGTEST);
    }

    @Test
    void listsUnpayableAccountsWithTheirBalances() {
        credit(FakeAddresses.of(1), 5);
        assertThat(unpayable()).isNull();
        credit("bob", 150_000_000);
        assertThat(unpayable().detail()).startsWith("1 accounts ").endsWith(": bob (1.50000000)");
        for (int i = 1; i <= LedgerWarnings.MAX_SHOWN; i++) {
            credit("m" + i, 1);
        }
        ComponentHealth many = unpayable();
        assertThat(many.facts()).containsEntry("unpayable", Integer.toString(LedgerWarnings.MAX_SHOWN + 1));
        assertThat(many.detail().chars().filter(c -> c == '(')).hasSize(LedgerWarnings.MAX_SHOWN);
        assertThat(many.detail())
                .startsWith("21 accounts have a balance")
                .contains("bob (1.50000000), m1 ")
                .endsWith("…");
    }
}
