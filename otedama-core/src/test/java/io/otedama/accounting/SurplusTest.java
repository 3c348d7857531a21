package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.contract.NetworkBits;
import io.otedama.funds.AuditedCoin;
import io.otedama.funds.Surplus;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FakeWallet;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The wallet holds 1,007: a reward of 1,000, of which alice is owed 900 and the pool 100, and 7 that nobody has booked. */
class SurplusTest {
    private static final Surplus AT_START = new Surplus(7, 107, false);
    private static final Hash256 NEXT = AccountingRig.hash(2);
    private static final int SPENDABLE = 101;

    private final AccountingRig rig = new AccountingRig();
    private final FakeWallet wallet = new FakeWallet();
    private PaymentPolicy policy = PaymentPolicy.defaults();

    @BeforeEach
    void mineTheFirstBlock() {
        rig.job(NetworkBits.ofWork(1_000), 1_000);
        rig.changeTerms("prop:fee=1000");
        mine(AccountingRig.hash(1), Status.MATURE);
        wallet.listsRewards = true;
        receiveReward(AccountingRig.hash(1), SPENDABLE, new byte[0]);
        wallet.fund(7);
        assertThat(surplus()).isEqualTo(AT_START);
    }

    @Test
    void coldStorageCountsLikeTheWallet() {
        wallet.sweep();
        policy = policy.withColdStorage(950);

        assertThat(surplus()).isEqualTo(new Surplus(950 - 1_000, 950 - 900, false));
    }

    @Test
    void aRewardThatMaturesInTheWalletFirstIsNoSurplus() {
        mine(NEXT, Status.IN_CHAIN);
        receiveReward(NEXT, SPENDABLE, new byte[0]);
        assertThat(surplus()).isEqualTo(AT_START);

        wallet.listsRewards = false;
        assertThat(whileRunning(SPENDABLE)).isEqualTo(AT_START);
    }

    @Test
    void aRewardThatMaturesInTheLedgerFirstIsNoShortfall() {
        mine(NEXT, Status.MATURE);
        receiveReward(NEXT, SPENDABLE - 1, new byte[0]);

        assertThat(surplus()).isEqualTo(new Surplus(7, 107 + 100, false));
    }

    @Test
    void withoutAListOfRewardsTheTipTellsWhichHaveYetToReachTheFunds() {
        wallet.listsRewards = false;
        rig.height++;
        mine(NEXT, Status.IN_CHAIN);
        assertThat(whileRunning(SPENDABLE - 1)).isEqualTo(AT_START);

        rig.block(Status.MATURE, NEXT, "alice", 1_000);
        assertThat(whileRunning(SPENDABLE - 1)).isEqualTo(new Surplus(7, 107 + 100, false));

        wallet.fund(1_000);
        assertThat(whileRunning(SPENDABLE)).isEqualTo(new Surplus(7, 107 + 100, false));
    }

    @Test
    void aStoppedPoolAsksSuchAWalletForItsHeight() {
        wallet.listsRewards = false;
        rig.height += SPENDABLE;
        mine(NEXT, Status.IN_CHAIN);
        IntStream.rangeClosed(1, rig.height).forEach(height -> wallet.blocks.put(height, NEXT));
        assertThat(surplus()).isEqualTo(AT_START);

        IntStream.range(rig.height, rig.height + SPENDABLE).forEach(height -> wallet.blocks.put(height, NEXT));
        wallet.fund(1_000);
        assertThat(surplus()).isEqualTo(AT_START);

        wallet.blocks.clear();
        assertThatThrownBy(this::surplus).hasMessageContaining("while the pool is running");
    }

    @Test
    void whatACoinbasePaysToMinersIsNotExpectedInTheWallet() {
        wallet.listsRewards = false;
        rig.height++;
        rig.split(1, 1_000, Map.of("alice", 900L));
        rig.blockShare("alice", BigInteger.TEN, NEXT);
        rig.block(Status.MATURE, NEXT, "alice", 1_000, 1);

        assertThat(whileRunning(SPENDABLE - 1).unexplained()).isLessThanOrEqualTo(7);
    }

    @Test
    void aRewardToAnExternalAddressIsNotExpectedInTheWallet() {
        wallet.listsRewards = false;
        policy = policy.withExternalAddress(true);
        rig.height++;
        mine(NEXT, Status.MATURE);

        assertThat(whileRunning(SPENDABLE - 1)).isEqualTo(whileRunning(SPENDABLE));
    }

    @Test
    void aRewardThatTheLedgerLacksIsASurplusOnlyIfThisPoolHasNotMinedIt() {
        byte[] bootNumber =
                ByteBuffer.allocate(Long.BYTES).putLong(1_700_000_000_000L).array();
        receiveReward(NEXT, SPENDABLE, bootNumber);
        assertThat(surplus()).isEqualTo(AT_START);

        rig.append(FundsRecord.rewardRecovered(0, NEXT, rig.height, 1_000));
        assertThat(surplus()).isEqualTo(AT_START);

        receiveReward(AccountingRig.hash(3), SPENDABLE, new byte[0]);
        assertThat(surplus()).isEqualTo(new Surplus(1_007, 1_107, false));
    }

    @Test
    void anUpstreamsPaymentIsNoSurplusBeforeOrAfterItIsBooked() {
        rig.append(EarningsRecord.of(0, 1, "paysTo", "daily", 100));
        WalletReceipt payment = new WalletReceipt(NEXT, "paysTo", 500, NEXT, rig.height, 0, false, 1);
        wallet.incoming.put(NEXT, payment);
        wallet.fund(500);
        assertThat(surplus()).isEqualTo(AT_START);

        rig.append(ReceiptRecord.of(0, payment));
        assertThat(surplus()).isEqualTo(AT_START);
    }

    @Test
    void aBalanceThatAnImmatureCoinbasePaysStillNeedsItsCoins() {
        rig.split(1, 1_000, 0, Map.of(), Map.of("alice", 300L));
        rig.block(Status.FOUND, NEXT, "alice", 1_000, 1);

        assertThat(rig.balances()).containsEntry("alice PAYABLE", 600L);
        assertThat(surplus()).isEqualTo(AT_START);
    }

    private void mine(Hash256 block, Status status) {
        rig.blockShare("alice", BigInteger.TEN, block);
        rig.block(status, block, "alice", 1_000);
    }

    private void receiveReward(Hash256 block, int confirmations, byte[] coinbaseScript) {
        wallet.listReward(
                new WalletReceipt(block, "pool", 1_000, block, rig.height, 0, true, confirmations), coinbaseScript);
        if (confirmations >= SPENDABLE) {
            wallet.fund(1_000);
        }
    }

    private Surplus surplus() {
        return Surplus.ofStoppedPool(
                Network.BITCOIN_REGTEST, new ReadOnlyGate(rig.accounting, rig.journal), wallet, policy);
    }

    /** @param confirmations those of the latest block */
    private Surplus whileRunning(int confirmations) {
        AuditedCoin coin = new AuditedCoin(
                Network.BITCOIN_REGTEST,
                new ReadOnlyGate(rig.accounting, rig.journal),
                block -> BlockPosition.UNKNOWN,
                PoolClock.system(),
                null,
                SPENDABLE - 1,
                policy,
                () -> rig.height + confirmations - 1);
        return Surplus.read(coin, wallet, wallet.funds());
    }

    private record ReadOnlyGate(Accounting accounting, JournalSource journal) implements BooksGate {
        @Override
        public CompletableFuture<Long> publish(RecordView record) {
            throw new AssertionError("reading the surplus wrote a " + record.type() + " record");
        }

        @Override
        public <T> CompletableFuture<T> query(Function<Accounting, T> query) {
            return CompletableFuture.completedFuture(query.apply(accounting));
        }
    }
}
