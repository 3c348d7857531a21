package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.otedama.account.Account;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.UnpaidCredits;
import io.otedama.contract.NetworkBits;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.WorkerRecord;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests accounts that pay their own fee instead of the pool's. */
class OwnFeesTest {
    private static final int BITS = NetworkBits.ofWork(1_000);
    private static final long VALUE = 1_000_000;
    private static final Hash256 FIRST = AccountingRig.hash(1);
    private static final Hash256 SECOND = AccountingRig.hash(2);
    private static final List<String> MINERS = List.of("free", "same", "dear", "other");

    private AccountingRig rig = new AccountingRig();
    private final List<byte[]> snapshots = new ArrayList<>();

    @AfterEach
    void everySnapshotLeadsToTheSameState() {
        byte[] state = rig.accounting.state();
        assertThat(rig.replayed().state()).isEqualTo(state);
        snapshots.forEach(snapshot -> assertThat(rig.restored(snapshot).state()).isEqualTo(state));
    }

    private void start(String terms) {
        rig.changeTerms(terms);
        rig.job(BITS, VALUE);
        rig.fee("free", 0);
        rig.fee("same", 200);
        rig.register(Account.named("dear").withFee(1_000), true);
    }

    /** Each miner does a quarter of a block's work. */
    private void mine() {
        MINERS.forEach(miner -> rig.share(miner, 250));
        snapshots.add(rig.accounting.state());
    }

    private void block(Hash256 hash, Status... statuses) {
        for (Status status : statuses) {
            rig.block(status, hash, "dear", VALUE);
            snapshots.add(rig.accounting.state());
        }
    }

    private List<Long> balances(Bucket bucket) {
        return Stream.concat(MINERS.stream(), Stream.of("pool:fee"))
                .map(account -> rig.balance(account, bucket))
                .toList();
    }

    private long payable(String account) {
        return rig.balance(account, Bucket.PAYABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop:", "pplns:window=1,", "tides:window=1,direct=no,", "tides:window=1,"})
    void differenceGoesToPoolFeeAndOthersAreUnchanged(String scheme) {
        start(scheme + "fee=2%");
        mine();
        block(FIRST, Status.FOUND, Status.IN_CHAIN);
        BlockExplanation explanation = rig.accounting.explain(FIRST).orElseThrow();
        assertThat(MINERS.stream().map(miner -> explanation.ownFee(rig.account(miner))))
                .containsExactly(0, 200, 1_000, null);

        block(FIRST, Status.MATURE);
        assertThat(balances(Bucket.PAYABLE)).containsExactly(250_000L, 245_000L, 225_000L, 245_000L, 35_000L);
    }

    @Test
    void soloFinderPaysItsOwnFee() {
        start("solo:direct=no,fee=2%");
        block(FIRST, Status.FOUND, Status.MATURE);

        assertThat(balances(Bucket.PAYABLE)).containsExactly(0L, 0L, 900_000L, 0L, 100_000L);
    }

    @Test
    void donationIsUnchanged() {
        start("prop:fee=2%,donation=4%,donation-to=free");
        rig.fee("same", 9_900);
        mine();
        block(FIRST, Status.FOUND, Status.MATURE);

        assertThat(balances(Bucket.PAYABLE)).containsExactly(240_000L + 40_000, 0L, 215_000L, 235_000L, 270_000L);
    }

    @Test
    void amountPaidInCoinbaseIsNotAdjusted() {
        start("tides:window=1,fee=2%");
        mine();
        rig.split(1, VALUE, Map.of("dear", 245_000L));
        rig.block(Status.MATURE, FIRST, "dear", VALUE, 1);

        assertThat(rig.balance("dear", Bucket.PAID)).isEqualTo(245_000);
        assertThat(balances(Bucket.PAYABLE)).containsExactly(250_000L, 245_000L, 0L, 245_000L, 15_000L);
        assertThat(rig.accounting.explain(FIRST).orElseThrow().ownFee(rig.account("dear")))
                .isNull();
    }

    @Test
    void roundingNeverMakesThePoolPay() {
        start("prop:fee=2%");
        rig.share("free", 1);
        rig.block(Status.MATURE, FIRST, "free", 49); // The fee rounds down to 0, and 49 / 0.98 is 50.

        assertThat(rig.balances()).containsOnly(entry("free PAYABLE", 49L), entry("chain PAYABLE", -49L));
    }

    @Test
    void blockKeepsItsFeesThroughOrphaningAndReturn() {
        start("pplns:window=1,fee=2%");
        mine();
        block(FIRST, Status.FOUND);
        rig.fee("free", 5_000);
        block(FIRST, Status.IN_CHAIN);
        List<Long> credited = balances(Bucket.IMMATURE);
        rig.register(Account.named("dear"), true);
        block(FIRST, Status.ORPHANED);
        assertThat(balances(Bucket.IMMATURE)).containsOnly(0L);
        rig.fee("other", 0);
        block(FIRST, Status.IN_CHAIN, Status.MATURE);

        assertThat(balances(Bucket.PAYABLE))
                .isEqualTo(credited)
                .containsExactly(250_000L, 245_000L, 225_000L, 245_000L, 35_000L);
    }

    @Test
    void roundOfOrphanIsPaidAtTheFeesOfTheBlockThatTakesItOver() {
        start("prop:fee=2%");
        rig.share("free", 100);
        block(FIRST, Status.FOUND, Status.IN_CHAIN);
        rig.fee("free", 5_000);
        rig.share("other", 100);
        block(SECOND, Status.FOUND, Status.IN_CHAIN);
        rig.fee("free", 9_000);
        block(FIRST, Status.ORPHANED);

        assertThat(balances(Bucket.IMMATURE)).containsExactly(250_000L, 0L, 0L, 490_000L, 260_000L);
    }

    @Test
    void lateBlockKeepsTheFeesOfTheTimeWhenItWasFound() {
        start("pplns:window=1,fee=2%");
        mine();
        List<RecordView> weighing =
                rig.replayed().weighLate(FIRST, rig.account("dear"), 1, 0).records(1);
        rig.fee("free", 5_000);
        weighing.forEach(rig::append);
        block(FIRST, Status.FOUND, Status.MATURE);

        assertThat(balances(Bucket.PAYABLE)).containsExactly(250_000L, 245_000L, 225_000L, 245_000L, 35_000L);
    }

    @Test
    void reversalTakesBackWhatWasCredited() {
        start("prop:fee=2%");
        mine();
        block(FIRST, Status.FOUND, Status.IN_CHAIN, Status.MATURE, Status.LOST);
        rig.fee("free", 5_000);
        UnpaidCredits.of(new OfflineReplay(rig.journal, null), FIRST, Network.BITCOIN_REGTEST)
                .records(1, "reorg")
                .forEach(rig::append);
        assertThat(balances(Bucket.PAYABLE)).containsOnly(0L);

        block(FIRST, Status.MATURE);
        assertThat(balances(Bucket.PAYABLE)).containsExactly(250_000L, 245_000L, 225_000L, 245_000L, 35_000L);
    }

    /** Beside a per-share scheme, the pool's fee is deducted from the weights instead of the reward. */
    @ParameterizedTest
    @ValueSource(ints = {2, 100})
    void replacedSchemeAppliesOwnFees(int percent) {
        start("prop:fee=2%");
        mine();
        rig.changeTerms("pps:reserve=1000000,fee=" + percent + "%");
        block(FIRST, Status.FOUND, Status.IN_CHAIN);

        long other = 2_500L * (100 - percent);
        assertThat(balances(Bucket.IMMATURE)).containsExactly(250_000L, 245_000L, 225_000L, other, 280_000 - other);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 100})
    void upstreamPaymentUsesTheFeesInForceWhenItIsShared(int percent) {
        EarningsRig upstream = new EarningsRig(rig, "pplns:fee=" + percent + "%", "daily");
        upstream.job(EarningsRig.REWARD);
        rig.fee("free", 5_000);
        MINERS.forEach(miner -> upstream.mine(1, miner, 250_000));
        rig.fee("free", 0);
        rig.fee("same", 200);
        rig.fee("dear", 1_000);
        upstream.receive(25, VALUE, false);

        long other = 2_500L * (100 - percent);
        assertThat(balances(Bucket.PAYABLE)).containsExactly(250_000L, 245_000L, 225_000L, other, 280_000 - other);
        assertThat(rig.accounting.earnings().lastShared().orElseThrow().fee()).isEqualTo(280_000 - other);
    }

    @Test
    void poolFeeOfEverythingLeavesOnlyOwnFees() {
        start("pplns:window=1,fee=100%");
        mine();
        block(FIRST, Status.FOUND, Status.MATURE);

        assertThat(balances(Bucket.PAYABLE)).containsExactly(250_000L, 245_000L, 225_000L, 0L, 280_000L);
    }

    @Test
    void nameAndAddressPayTheirOwnFeesOnMergedCoin() {
        start("prop:fee=2%");
        merged(new ConfigRecord().encodeKeeping(LittleEndian.bytes(256), 1, "prop", "", 200, 0, ""));
        for (String miner : MINERS) {
            merged(WorkerRecord.of(1, rig.worker(miner), miner + ".rig", miner));
        }
        mine();
        merged(new BlockRecord()
                .encode(LittleEndian.bytes(256), 1, Status.MATURE, 5, FIRST, 1, rig.worker("free"), 1, VALUE, 0));

        try (MergedBooks doge = new MergedBooks(rig.journal, "dogecoin", "DOGE")) {
            doge.replay(rig.journal);
            Accounting books = doge.books();
            assertThat(MINERS.stream()
                            .map(miner ->
                                    books.ledger().balance(books.accounts().find(miner), Bucket.PAYABLE)))
                    .containsExactly(250_000L, 245_000L, 225_000L, 245_000L);
        }
    }

    private void merged(RecordView record) {
        rig.append(MergedRecord.of("dogecoin", record));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pps:fee=2%", "fpps:fee=2%", "pps:fee=100%", "fpps:fee=100%"})
    void perShareCreditsAreAdjustedAgainstTheReserve(String terms) {
        start(terms + ",reserve=5000000");
        mine();
        long bound = rig.accounting.schemes().unsettled();
        rig.job(BITS, VALUE);

        long other = terms.endsWith("2%") ? 245_000 : 0;
        assertThat(balances(Bucket.PAYABLE)).containsExactly(250_000L, 245_000L, 225_000L, other, 0L);
        assertThat(5_000_000 - payable("pool:reserve"))
                .isEqualTo(720_000 + other)
                .isLessThanOrEqualTo(bound);
    }

    @Test
    void sharesAreCreditedBeforeTheirFeeChanges() {
        start("pps:fee=2%,reserve=5000000");
        mine();
        rig.fee("same", 5_000);
        rig.fee("other", 5_000);
        mine();
        rig.job(BITS, VALUE);

        assertThat(payable("same")).isEqualTo(245_000 + 125_000);
        assertThat(payable("other")).isEqualTo(245_000 + 125_000);
    }

    /** Otherwise, changing the fees of many accounts would take one pass over all accounts for each. */
    @Test
    void changingTheFeeOfAnIdleAccountCreditsNobody() {
        start("pps:fee=2%,reserve=5000000");
        rig.share("other", 250);
        rig.fee("same", 300);
        rig.fee("new", 300);

        assertThat(payable("other")).isZero();
    }

    @Test
    void creditsOfOneUnitCarryTheirRemainder() {
        rig.changeTerms("pps:reserve=5000");
        rig.fee("small", 1_000);
        for (int tip = 0; tip < 1_000; tip++) {
            rig.job(BITS, 1_000);
            rig.share("small", 1);
            if (tip == 503) {
                snapshots.add(rig.accounting.state());
            }
        }
        rig.job(BITS, 1_000);

        assertThat(payable("small")).isEqualTo(900);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pps", "fpps"})
    void accountWithLowerFeeCannotOverdrawTheReserve(String scheme) {
        rig.changeTerms(scheme + ":fee=50%,reserve=100000");
        rig.job(BITS, VALUE);
        rig.fee("free", 0);
        for (int i = 0; i < 1_000 && !rig.accounting.isReserveSpent(); i++) {
            rig.share("free", BigInteger.ONE);
        }
        assertThat(rig.accounting.schemes().unsettled()).isEqualTo(100_000);
        rig.job(BITS, VALUE);

        assertThat(payable("free")).isEqualTo(100_000);
        assertThat(payable("pool:reserve")).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 100})
    void sharesFromBeforeTheUpgradeKeepThePoolFee(int percent) {
        rig = AccountingRig.ofFormat(6);
        rig.changeTerms("pps:reserve=5000000,fee=" + percent + "%");
        rig.job(BITS, VALUE);
        mine();
        rig.start();
        snapshots.add(rig.accounting.state());
        rig.fee("dear", 1_000);
        mine();
        rig.job(BITS, VALUE);

        assertThat(payable("dear")).isEqualTo(2_500L * (100 - percent) + 225_000);
        assertThat(payable("other")).isEqualTo(2 * 2_500L * (100 - percent));
    }

    @Test
    void blockOfManyAccountsWithOwnFeesIsDividedExactly() {
        int accounts = SeededRandom.rounds(1_000, 100_000);
        long value = 1_000L * accounts;
        rig.changeTerms("prop:fee=2%");
        rig.job(BITS, value);
        for (int i = 0; i < accounts; i++) {
            rig.fee("miner" + i, i % 2 * 1_000);
            rig.share("miner" + i, 1);
        }
        long startNs = System.nanoTime();
        rig.block(Status.FOUND, FIRST, "miner0", value);
        rig.block(Status.IN_CHAIN, FIRST, "miner0", value);
        System.out.printf(
                "a block of %d accounts with own fees: %d ms%n", accounts, (System.nanoTime() - startNs) / 1_000_000);

        assertThat(rig.balance("miner0", Bucket.IMMATURE)).isEqualTo(1_000);
        assertThat(rig.balance("miner1", Bucket.IMMATURE)).isEqualTo(900);
        assertThat(rig.balance("pool:fee", Bucket.IMMATURE)).isEqualTo(50L * accounts);
    }
}
