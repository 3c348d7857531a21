package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restored, wiped and duplicated data directories neither repeat nor skip a share. */
@Tag(Tags.LONG)
class RegionRestoreIT extends LitecoinRegions {
    private static final String REPLACED = "a regional server was restored or wiped";

    /** @param isLate whether the lost shares return only after the operator has booked their payment */
    @ParameterizedTest
    @CsvSource({"pplns, false", "fpps, false", "pplns, true", "fpps, true"})
    void restoredMainPoolPaysNobodyTwice(String scheme, boolean isLate) throws Exception {
        if (scheme.equals("fpps")) {
            useFpps();
        } else {
            usePplns(WIDE_WINDOW);
        }
        sites.start();
        mineShares(sites.us, alice, 3);
        sites.awaitBooked();
        Path backup = sites.main.backUp();
        mineShares(sites.eu, bob, 4);
        mineBlock(sites.eu, alice);
        matureAndAssertPaid();
        generate(6);

        sites.main.kill();
        if (isLate) {
            sites.broker.wipe();
        }
        sites.main = sites.like(sites.main, "restored");
        sites.main.restore(backup);
        sites.main.start();
        if (!isLate) {
            sites.awaitBooked();
        }
        bookLostPayments();
        if (isLate) {
            sites.broker.restart();
        }

        sites.awaitBooked();
        mineShares(sites.us, alice, 2);
        mineBlock(sites.us, bob);
        matureAndAssertPaid();
    }

    /** The booking is rejected until the restored pool has credited its blocks and shares. */
    private void bookLostPayments() {
        await().untilAsserted(() -> {
            generate(1);
            sites.main.stop();
            try {
                assertThat(sites.main.run("payout", "book", "all")).contains("booked=all");
            } finally {
                sites.main.start();
            }
        });
    }

    @Test
    void restoredRegionAndItsTwinAreBookedOnce() throws Exception {
        usePplns(WIDE_WINDOW);
        sites.start();
        mineShares(sites.eu, alice, 3);
        Path backup = sites.eu.backUp();
        mineShares(sites.eu, alice, 20);
        sites.awaitBooked();
        sites.eu.kill();

        Site restored = sites.like(sites.eu, "restored");
        restored.restore(backup);
        restored.start();
        mineShares(restored, bob, 5);
        sites.awaitBooked();
        sites.main.awaitIssue(REPLACED);
        sites.main.run("regions", "accept-loss", "eu");
        sites.main.awaitNoIssue(REPLACED);

        sites.eu.start();
        mineShares(sites.eu, alice, 2);
        mineShares(restored, bob, 2);
        sites.main.awaitIssue("two regional servers run under one name");
        sites.awaitBooked();
        mineBlock(restored, bob);
        matureAndAssertPaid();
    }

    @Test
    void wipedRegionIsBookedAndItsOldDirectoryDeliversTheRest() throws Exception {
        usePplns(WIDE_WINDOW);
        sites.start();
        mineShares(sites.eu, alice, 10);
        sites.awaitBooked();
        sites.broker.kill();
        mineShares(sites.eu, alice, 4);
        sites.eu.kill();
        sites.broker.restart();

        Site wiped = sites.like(sites.eu, "wiped");
        wiped.copyKeyFrom(sites.eu);
        wiped.start();
        mineShares(wiped, bob, 3);
        sites.main.awaitIssue(REPLACED);
        await().pollInterval(Deployment.POLL).until(() -> sites.journals().bookedShares() == 10 + 3);
        wiped.stop();

        sites.eu.start();
        sites.awaitBooked();
        mineBlock(sites.us, bob);
        matureAndAssertPaid();
    }
}
