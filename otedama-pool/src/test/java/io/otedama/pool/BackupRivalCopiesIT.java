package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.pool.console.ExitCode;
import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two restored copies that owe the same balances start together, with one target and one wallet. */
@Tag(Tags.LONG)
class BackupRivalCopiesIT extends BackupThroughProxy {
    private BackupHost one;
    private BackupHost other;

    @BeforeEach
    void restoreTwice() throws Exception {
        BackupHost original = hostOnS3("original", "held");
        original.startProcess();
        chain.mineShares(original, alice, 2);
        chain.generate(1);
        await().pollInterval(BackupHost.POLL).until(() -> original.balance(alice, "payable") > 0);
        original.awaitBackup();
        original.loseDisk();

        original.configure(settings("automatic"));
        one = track(original.sibling("one"));
        other = track(original.sibling("other"));
        one.restore();
        other.restore();
    }

    @Test
    void oneSurvivesIfBothClaimBeforeEitherUploads() throws Exception {
        CountDownLatch claims = new CountDownLatch(2);
        CountDownLatch uploads = new CountDownLatch(2);
        proxy.observe((request, isResponse) -> {
            if (!isResponse && (isPut(request, "claims") || isPut(request, "log"))) {
                CountDownLatch both = isPut(request, "claims") ? claims : uploads;
                both.countDown();
                both.await();
            }
        });
        one.launchProcess();
        other.launchProcess();

        BackupHost loser = awaitLoser();
        assertThat(loser.pool().awaitExit()).isEqualTo(ExitCode.FAILURE);
        assertThat(loser.pool().err()).contains("another copy of this pool has taken over");
        assertPaysOnce(loser == one ? other : one);
    }

    /** The second copy has the higher claim, but finds that the first has uploaded since it checked the log. */
    @Test
    void oneSurvivesIfItUploadsBetweenTheOthersCheckAndClaim() throws Exception {
        CountDownLatch uploading = new CountDownLatch(1);
        CountDownLatch claiming = new CountDownLatch(1);
        CountDownLatch overtaken = new CountDownLatch(1);
        CountDownLatch claimed = new CountDownLatch(1);
        CountDownLatch claimSeen = new CountDownLatch(1);
        proxy.observe((request, isResponse) -> {
            if (isPut(request, "log")) {
                uploading.countDown();
                claiming.await();
            } else if (isPut(request, "claims") && uploading.getCount() == 0) {
                (isResponse ? claimed : claiming).countDown();
                (isResponse ? claimSeen : overtaken).await();
            } else if (isResponse && claimed.getCount() == 0 && request.contains("claims")) {
                claimSeen.countDown();
            }
        });
        one.launchProcess().awaitPort();
        await().until(() -> uploading.getCount() == 0);
        other.launchProcess();
        one.awaitBackup();
        overtaken.countDown();
        await().until(() -> claimed.getCount() == 0);
        chain.mineShares(one, bob, 1); // Its upload is followed by a listing of the claims.

        assertThat(other.pool().awaitExit()).as(other.pool().err()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(other.pool().err()).contains("is out of date");
        assertPaysOnce(one);
    }

    private static boolean isPut(String request, String folder) {
        return request.startsWith("PUT ") && request.contains("/" + folder + "/");
    }

    private BackupHost awaitLoser() {
        List<BackupHost> copies = List.of(one, other);
        return await().until(() -> copies.stream().filter(BackupHost::hasExited).findAny(), found -> found.isPresent())
                .orElseThrow();
    }

    private void assertPaysOnce(BackupHost survivor) throws Exception {
        await().pollInterval(BackupHost.POLL).until(() -> survivor.hasExited() || chain.received(alice) > 0);
        assertThat(survivor.hasExited()).as(survivor.pool().err()).isFalse();
        survivor.pool().awaitLine(line -> line.startsWith("http: listening on "));
        chain.mineUntilPaid(survivor, bob);
        new BackupFeedConsumer().awaitPaidOnce(survivor, chain, alice, bob);
        survivor.awaitHealthy();
        survivor.stop();

        BackupHost third = track(survivor.sibling("third"));
        third.restore();
        assertThat(third.count(RecordType.PAYMENT_INTENT)).isEqualTo(survivor.count(RecordType.PAYMENT_INTENT));
    }
}
