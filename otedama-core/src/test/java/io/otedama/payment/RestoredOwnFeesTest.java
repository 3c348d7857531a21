package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.PlainJob;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An account's fee changes after the backup, and the wallet pays it before the restore. */
@Timeout(60)
class RestoredOwnFeesTest {
    private static final String PAYS_TO = "paysTo";
    private static final int POOL_FEE = 200;
    private static final int OLD_FEE = 500;

    /** The value of one share, and of a block. */
    private static final long VALUE = PayoutRig.SUBSIDY;

    private static final long AT_OLD_FEE = 47_500;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);
    private int height = 1;
    private byte hashes;

    @BeforeEach
    void start() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.chain = block -> BlockPosition.inChain(rig.wallet.incoming.isEmpty() ? 1 : 100);
        rig.bootWithNewestRules();
        accounts.payTo("alice", to(1));
        setFee(OLD_FEE);
        rig.publish(WorkerRecord.of(now(), 1, "alice", "alice", true));
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void anImmatureBlockKeepsItsFee(int newFee) throws Exception {
        useScheme("prop", "");
        share(0);
        Hash256 block = newHash();
        publishBlock(block, BlockRecord.Status.FOUND);
        publishBlock(block, BlockRecord.Status.IN_CHAIN);
        confirm();
        rig.backUp();
        setFee(newFee);
        publishBlock(block, BlockRecord.Status.MATURE);
        pay();

        rig.restore();
        setFee(newFee);
        publishBlock(block, BlockRecord.Status.MATURE);
        bookAndPay();

        assertAliceReceived(AT_OLD_FEE);
    }

    @ParameterizedTest
    @CsvSource({"pps, 0", "pps, 1000", "fpps, 0", "fpps, 1000"})
    void uncreditedSharesKeepTheirFeeAndLaterOnesStayOwed(String scheme, int newFee) throws Exception {
        useScheme(scheme, "reserve=1000000");
        share(0);
        rig.backUp();
        setFee(newFee);
        pay();

        rig.restore();
        setFee(newFee);
        rig.job(++height);
        share(0);
        rig.job(++height);
        bookAndPay();

        assertAliceReceived(AT_OLD_FEE + VALUE * (10_000 - newFee) / 10_000);
    }

    /** The payment is not shared again before the booking, so the operator can repeat the change first. */
    @ParameterizedTest
    @CsvSource({"0, 50000", "1000, 45000"})
    void anUpstreamPaymentIsPaidOnceAtTheNewFee(int newFee, long total) throws Exception {
        useScheme("prop", "");
        useUpstream();
        share(ShareRecord.upstreamFlags(1, false));
        rig.backUp();
        setFee(newFee);
        rig.clock.advance(Duration.ofDays(1));
        Hash256 txid = newHash();
        rig.wallet.incoming.put(txid, new WalletReceipt(txid, PAYS_TO, VALUE, txid, height, now(), false, 3));
        confirm();
        pay();

        rig.restore();
        rig.round();
        setFee(newFee);
        bookAndPay();

        assertAliceReceived(total);
    }

    private long now() {
        return rig.clock.epochMillis();
    }

    private Hash256 newHash() {
        return Sha256d.of(new byte[] {0, ++hashes});
    }

    private void setFee(int basisPoints) {
        accounts.put(accounts.get("alice").withFee(basisPoints));
    }

    private void useScheme(String name, String parameters) throws Exception {
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), now(), name, parameters, POOL_FEE, 0, ""));
        rig.job(height);
    }

    private void useUpstream() throws Exception {
        rig.publish(EarningsRecord.of(now(), 1, PAYS_TO, "daily", 3));
        BlockTemplate own = BlockTemplate.builder()
                .version(1)
                .previousBlock(newHash())
                .height(height)
                .bits(PayoutRig.BITS)
                .minTime(1)
                .curTime(2)
                .coinbaseValue(VALUE)
                .build();
        rig.publish(JobRecord.ofUpstream(now(), new PlainJob(height, newHash(), PayoutRig.BITS), PAYS_TO, own, VALUE));
    }

    private void share(int flags) throws Exception {
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        rig.publish(new ShareRecord()
                .encode(PayoutRig.bytes(), now(), height, 1, flags, newHash().toBytes(), target, PayoutRig.BITS));
    }

    private void publishBlock(Hash256 hash, BlockRecord.Status status) throws Exception {
        rig.publish(new BlockRecord().encode(PayoutRig.bytes(), now(), status, 1, hash, 1, 1, 0, VALUE, 0));
    }

    private void confirm() {
        rig.wallet.mine(3);
        height += 3;
        rig.round();
    }

    private void pay() {
        accounts.pay();
        height += 3;
    }

    private void bookAndPay() {
        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        assertThat(rig.runCommand(run -> run.bookSends(List.of(), List.of(new Charge(Charge.LISTED, Charge.PAY_TO))))
                        .state())
                .isEqualTo(State.IDLE);
        accounts.resume();
        pay();
    }

    private void assertAliceReceived(long total) {
        assertThat(rig.received(1)).isEqualTo(total);
        assertThat(accounts.payable("alice")).isZero();
    }
}
