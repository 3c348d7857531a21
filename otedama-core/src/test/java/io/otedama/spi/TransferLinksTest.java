package io.otedama.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.spi.StoredPayment.Output;
import io.otedama.spi.StoredPayment.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferLinksTest {
    private final TransferLinks links = new TransferLinks();

    @Test
    void whatAPaymentDidNotCoverStaysPayableUntilALaterOneDoes() {
        links.add(new StoredTransfer(10, "alice", "hers", 70, 0, 0));
        links.add(new StoredTransfer(11, "alice", "hers", 30, 0, 0));

        pay(1, Status.CONFIRMED, 60);
        assertThat(payablePayingAndPaid()).containsExactly(40L, 0L, 60L);

        pay(2, Status.BROADCAST, 25);
        assertThat(payablePayingAndPaid()).containsExactly(15L, 25L, 60L);

        links.cancel(2, 2);
        assertThat(payablePayingAndPaid()).containsExactly(40L, 0L, 60L);

        pay(3, Status.CONFIRMED, 500);
        assertThat(payablePayingAndPaid()).containsExactly(0L, 0L, 100L);
    }

    private void pay(long id, Status status, long amount) {
        links.put(new StoredPayment(id, 0, status, Hash256.ZERO, 0, List.of(new Output("hers", amount, amount))));
    }

    private List<Long> payablePayingAndPaid() {
        StoredAccount account = links.addUnpaidTo(new StoredAccount("alice", true, 0, 0, 0, 0, 100, true));
        return List.of(account.payable(), account.paying(), account.paidOut());
    }
}
