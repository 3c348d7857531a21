package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.coin.CoinAccounting;
import io.otedama.ledger.Bucket;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionNoteRecord.Kind;
import io.otedama.spi.RegionNoteRecord.Span;
import io.otedama.spi.ShareRecord;
import io.otedama.testkit.PlainPool;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A regional server sends a block again to a restored pool whose wallet has made a payment that the backup lacks. */
class ResentBlocksTest {

    private static final long REWARD = PayoutRig.SUBSIDY;
    private static final int MATURITY = 101;
    private static final int TIP_AT_PAYMENT = 110;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @AfterEach
    void close() {
        rig.close();
    }

    /** @param bookedAt the block's status when the operator books the payment; null if it has not arrived */
    @ParameterizedTest
    @CsvSource({
        "10, true, , false", "10, false, , false", "10, true, MATURE, false", "10, false, MATURE, false",
        "11, true, , true", "11, false, , true", "11, true, MATURE, true", "11, false, MATURE, true",
        "11, true, IN_CHAIN, true"
    })
    void onlyABlockThatWasMatureCanHaveBeenPaid(int height, boolean isConfirmed, Status bookedAt, boolean isOwed)
            throws Exception {
        backUp();
        rig.credit(1, REWARD);
        rig.dueRound();
        long paid = rig.received(1);
        if (isConfirmed) {
            rig.wallet.mine(1);
        }
        rig.restore();
        rig.job(TIP_AT_PAYMENT + 1);

        if (bookedAt == null) {
            bookPayments();
        }
        rig.publish(new ShareRecord()
                .encode(
                        PayoutRig.bytes(),
                        now(),
                        TIP_AT_PAYMENT + 1,
                        1,
                        0,
                        new byte[Hash256.BYTES],
                        ShareTarget.of(Difficulty.ONE, 1),
                        PayoutRig.BITS));
        TrackedBlock block = new TrackedBlock(Sha256d.of(new byte[1]), height, BlockRecord.REMOTE_JOB, 1, REWARD, 0);
        for (Status status : List.of(Status.FOUND, Status.IN_CHAIN, Status.MATURE)) {
            rig.publish(CoinAccounting.recordOf(now(), block, status, status == Status.MATURE ? MATURITY : 1));
            if (status == bookedAt) {
                bookPayments();
            }
        }

        assertThat(rig.balance(1, Bucket.PAYABLE) + rig.received(1) - paid).isEqualTo(isOwed ? REWARD : 0);
    }

    private void backUp() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.hasNodes = false;
        rig.bootWithNewestRules();
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), now(), "prop", "", 0, 0, ""));
        rig.publish(RegionNoteRecord.of(now(), Kind.ADDRESS, PlainPool.ADDRESS, Span.NONE));
        rig.publish(RegionNoteRecord.of(now(), Kind.MATURITY, "", new Span(0, MATURITY, 0, 0)));
        rig.login(1);
        rig.job(1);
        rig.backUp();
        for (int height = 1; height <= TIP_AT_PAYMENT; height++) {
            rig.wallet.mine(1);
            rig.wallet.blocks.put(height, Sha256d.of(new byte[] {(byte) (height + 1)}));
        }
    }

    private void bookPayments() {
        rig.reboot();
        rig.runCommand(run -> run.bookSends(List.of()));
    }

    private long now() {
        return rig.clock.epochMillis();
    }
}
