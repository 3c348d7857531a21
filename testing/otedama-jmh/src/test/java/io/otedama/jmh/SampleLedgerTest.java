package io.otedama.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.otedama.account.Account;
import java.util.List;
import org.junit.jupiter.api.Test;

class SampleLedgerTest {
    @Test
    void journalsSharesAndBlocksOfCustomers() {
        List<Account> customers = List.of(Account.named("alice").withFee(350), Account.named("bob"));
        try (SampleLedger ledger = new SampleLedger(customers, SampleWork.NETWORK_BITS, "pplns")) {
            long first = ledger.share();
            assertThat(ledger.share()).isEqualTo(first + 1);

            ledger.block(SampleWork.hash(1));

            assertThat(ledger.share())
                    .as("after the block's share and its two statuses")
                    .isEqualTo(first + 5);
        }
    }

    @Test
    void rejectsALedgerWithoutMiners() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new SampleLedger(0, SampleWork.NETWORK_BITS, "prop"))
                .withMessageContaining("miner");
    }
}
