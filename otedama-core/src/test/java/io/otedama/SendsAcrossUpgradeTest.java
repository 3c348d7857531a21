package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.spi.BootRecord;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wallet transactions around an upgrade from a release that did not journal their classification. */
class SendsAcrossUpgradeTest extends WalletFixture {
    private static final int RELEASED_FORMAT = 12;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUpgradeNeitherChargesNorReportsEarlierTransactions(boolean wereSeen) {
        rig.journal.bootFormat = RELEASED_FORMAT;
        open();
        consolidate(FEE);
        book(FEE);
        wallet.mine(1);
        Hash256 withdrawal = send(COIN);
        book(COIN + FEE);
        wallet.mine(1);
        if (wereSeen) {
            assertQuiet();
        }
        rig.journal.bootFormat = BootRecord.newestFormat();
        start();
        if (!wereSeen) { // That format does not keep the open bookings.
            assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
            treasury().ignore(withdrawal, "booked");
        }
        assertQuiet();
        consolidate(FEE);
        assertQuiet();
        start();
        assertQuiet();

        assertThat(fees()).isEqualTo(3 * COIN - 3 * FEE);
    }

    @Test
    void anOutflowDuringTheStopForAnUpgradeIsLogged() {
        rig.journal.bootFormat = RELEASED_FORMAT;
        wallet.fund(10 * COIN);
        start();
        rig.credit(ALICE, COIN);
        rig.close();
        Hash256 txid = send(COIN);
        rig.journal.bootFormat = BootRecord.newestFormat();
        start();

        assertQuiet();
        assertThat(warnings()).contains(txid.toString(), "secure the wallet");
    }

    @Test
    void anOutflowAfterAnUpgradeIsReportedEvenIfItIsInTheFirstListing() {
        rig.journal.bootFormat = RELEASED_FORMAT;
        wallet.fund(10 * COIN);
        start();
        rig.credit(ALICE, COIN);
        wallet.lag = "rescanning";
        rig.journal.bootFormat = BootRecord.newestFormat();
        start();
        rig.clock.advance(Duration.ofMinutes(1));
        Hash256 txid = send(COIN);
        wallet.lag = null;

        assertReported(txid);
    }

    @Test
    void aConsolidationDuringARollingUpgradeIsNotLoggedAsATheft() {
        rig.journal.bootFormat = RELEASED_FORMAT;
        openWithSurplus();
        consolidate(FEE);
        assertQuiet();
        assertThat(warnings()).doesNotContain("secure the wallet");

        runPrintedBooking(warnings());

        assertThat(fees()).isEqualTo(4 * COIN - FEE);
    }
}
