package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.ledger.Bucket;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.testkit.FakeAddresses;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests starts that find unfinished work. */
class PayoutStartupTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @AfterEach
    void close() {
        rig.close();
    }

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Test
    void poolThatWasDownAtFirstScheduledRunCatchesUp() throws Exception {
        ConfigRecord terms = new ConfigRecord().encodeKeeping(bytes(), rig.clock.epochMillis(), "prop", "", 0, 0, "");
        rig.pipeline.publish(terms, null).get();
        rig.credit(1, 50_000);
        rig.reboot();
        assertThat(rig.round().completedRuns()).isZero(); // It is still the same hour.
        rig.clock.advance(Duration.ofHours(3));
        rig.reboot();
        assertThat(rig.round().completedRuns()).isEqualTo(1);
        assertThat(rig.balance(1, Bucket.PAYING)).isEqualTo(50_000);
    }

    /** The failed write keeps the payout run from broadcasting the payment. */
    @Test
    void paymentRejectedByLedgerStopsNeitherPoolNorRestart() throws Exception {
        rig.credit(1, 50_000);
        int account = rig.query(accounting -> accounting.accounts().find(FakeAddresses.of(1)));
        Hash256 txid = Hash256.ofInternal(new byte[Hash256.BYTES]);
        PaymentIntentRecord tooMuch = new PaymentIntentRecord()
                .encode(
                        bytes(),
                        rig.clock.epochMillis(),
                        1,
                        txid,
                        10,
                        List.of(new Input(txid, 0)),
                        List.of(new Output(account, 50_001, 50_001)),
                        new byte[] {1});
        assertThatThrownBy(() -> rig.pipeline.publish(tooMuch, null).get()).hasCauseInstanceOf(JournalException.class);
        rig.reboot();
        List<String> rejections = rig.query(accounting -> accounting.refusals());
        assertThat(rejections)
                .singleElement()
                .asString()
                .contains("payment 1 of record", FakeAddresses.of(1) + " is owed 50000, not 50001");
        assertThat(rig.dueRound().completedRuns()).isEqualTo(1);
        rig.wallet.mine(3);
        rig.round();
        rig.assertSettled(1);
    }
}
