package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.payout.PayoutTerms;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions within the wallet, which cost their fee once and need no command. */
class WalletTransfersTest extends WalletFixture {
    @ParameterizedTest
    @ValueSource(strings = {"unbooked", "while stopped", "booked before", "booked at once", "booked later"})
    void aConsolidationCostsItsFeeOnce(String how) {
        open();
        if (how.equals("booked before")) {
            book(FEE);
        } else if (how.equals("while stopped")) {
            rig.close();
        }
        consolidate(FEE);
        if (how.equals("booked at once")) {
            book(FEE);
        }
        start();
        assertQuiet();
        if (how.equals("booked later")) {
            book(FEE);
        }

        assertThat(fees()).isEqualTo(4 * COIN - FEE);
        start();
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
        assertPays();
    }

    @Test
    void onlyTheVersionOfAConsolidationThatIsInTheChainIsCharged() {
        open();
        Hash256 first = consolidate(FEE);
        assertQuiet();
        Hash256 bumped = wallet.bumpFee(first, 500);
        wallet.mine(1);
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE - 500);

        wallet.reorgOut(bumped, false);
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN);

        wallet.broadcast(wallet.find(first).orElseThrow().raw(), first);
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
    }

    @Test
    void aRunWaitsQuietlyForAConsolidationButNotForever() {
        open();
        consolidate(FEE);
        payouts().runNow().join();
        assertQuiet();

        rig.clock.advance(Duration.ofHours(1));
        assertThat(issuesIn(1)).containsExactly("WALLET_BUSY");
        assertPays();
    }

    @ParameterizedTest
    @ValueSource(strings = {"consolidation", "only change", "bumped", "withdrawal"})
    void aTransactionThatLeftTheMempoolIsNamedAndIsNoLoss(String kind) {
        open();
        Hash256 first = switch (kind) {
            case "only change" -> wallet.spendAll(FEE);
            case "withdrawal" -> send(COIN);
            default -> consolidate(FEE);
        };
        long booked = kind.equals("withdrawal") ? COIN + FEE : 0;
        if (booked > 0) {
            book(booked, first);
        }
        assertQuiet();
        Hash256 txid = kind.equals("bumped") ? wallet.bumpFee(first, 500) : first;
        wallet.dropFromMempool(txid);
        payouts().runNow().join();

        assertThat(issuesIn(6)).containsExactly("FUNDS_UNSPENDABLE");
        assertThat(fundsDetail()).containsOnlyOnce("10.00000000 BTC is tied up").contains("abandontransaction " + txid);

        wallet.abandoned.addAll(List.of(first, txid));
        assertPays();
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - booked);
    }

    @Test
    void anUnlistedTransferIsChargedAlthoughItsChangeIsSpent() {
        open();
        spendUnlistedTransferWhileStopped(FEE);

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - 2 * FEE);
    }

    @Test
    void anUnlistedTheftOfFeesIsReportedAlthoughItsChangeIsSpent() {
        openWithSurplus();

        assertReported(spendUnlistedTransferWhileStopped(COIN));
    }

    private Hash256 spendUnlistedTransferWhileStopped(long fee) {
        rig.close();
        Hash256 txid = wallet.spendAll(fee);
        wallet.unlisted.add(txid);
        wallet.mine(1);
        consolidate(FEE);
        start();
        return txid;
    }

    @Test
    void aTransactionThatLeftTheMempoolHidesNoOtherLoss() {
        open();
        wallet.dropFromMempool(consolidate(FEE));
        rig.credit("alice", 5 * COIN);

        assertThat(issuesIn(6)).containsExactly("FUNDS_SHORTFALL");
    }

    @Test
    void aMergedCoinsConsolidationIsChargedInItsOwnLedger() {
        Network namecoin = Network.named("namecoin").orElseThrow();
        String owner = Address.ofScript(Hex.decode("76a914" + "22".repeat(20) + "88ac"), namecoin)
                .orElseThrow()
                .canonical();
        FakeWallet own = new FakeWallet();
        own.now = rig.clock::epochMillis;
        own.fund(COIN);
        rig.start(builder -> builder.payout(PayoutTerms.parse("pplns"))
                .payments(wallet, policy)
                .merge(MergedCoin.of(namecoin, new FakeMergedNode(1, FakeNode.HARD_BITS), owner)
                        .paidFrom(own, policy)));
        PoolCoin merged = rig.pool.coins().get(1);
        rig.credit(merged, "pool:fee", COIN);

        own.spendAll(FEE);

        assertQuiet();
        assertThat(merged.treasury().finances().join().fees()).isEqualTo(COIN - FEE);
        assertThat(fees()).isZero();
    }
}
