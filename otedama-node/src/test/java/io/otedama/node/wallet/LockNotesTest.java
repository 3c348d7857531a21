package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that is killed between locking and paying leaves UTXOs locked in a daemon that keeps running. */
class LockNotesTest {
    @TempDir
    private Path directory;

    @Test
    void restartUnlocksLeftoverUtxosButCopiedDataDirectoryDoesNot() throws Exception {
        Path data = Files.createDirectory(directory.resolve("data"));
        Path copy = Files.createDirectory(directory.resolve("copy"));
        Path notes = data.resolve("wallet.locks");
        try (RegtestDaemon daemon = new RegtestDaemon(directory.resolve("chain"), "");
                CoreWallet killed = daemon.builder().lockNotes(notes).build()) {
            long all = killed.spendable();

            PreparedTransaction unsent = killed.prepare(plan(daemon));
            Files.copy(notes, copy.resolve("wallet.locks"));
            try (CoreWallet other =
                    daemon.builder().lockNotes(copy.resolve("wallet.locks")).build()) {
                assertThat(other.lockedByOthers()).containsExactlyElementsOf(unsent.inputs());
                assertThat(other.spendable()).isLessThan(all);
            }
            try (CoreWallet next = daemon.builder().lockNotes(notes).build()) {
                assertThat(next.spendable()).isEqualTo(all);
                assertThat(next.lockedByOthers()).isEmpty();
            }
        }
    }

    @Test
    void utxosAreAnnouncedBeforeTheyAreLocked() throws Exception {
        try (RegtestDaemon daemon = new RegtestDaemon(directory.resolve("chain"), "");
                CoreWallet wallet = daemon.builder().build();
                CoreWallet observer = daemon.builder().build()) {
            List<TxOutPoint> announced = new ArrayList<>();
            assertThat(wallet.announceLocks(utxos -> {
                        assertThat(observer.lockedByOthers()).isEmpty();
                        announced.addAll(utxos);
                    }))
                    .isTrue();

            assertThat(wallet.prepare(plan(daemon)).inputs()).isEqualTo(announced);
        }
    }

    /** Two colliding payers both release their UTXOs, and the one that retries first takes the largest. */
    @Test
    void releasedUtxoMayBeLockedByAnotherPayer() throws Exception {
        try (RegtestDaemon daemon = new RegtestDaemon(directory.resolve("chain"), "");
                CoreWallet first = daemon.builder().build();
                CoreWallet second = daemon.builder().build()) {
            PreparedTransaction released = first.prepare(plan(daemon));
            first.unlock(released.inputs());

            assertThat(second.prepare(plan(daemon)).inputs()).isEqualTo(released.inputs());

            assertThat(first.lockedByOthers()).containsExactlyElementsOf(released.inputs());
        }
    }

    /** The payout service uses the cause to distinguish this from a daemon failure. */
    @Test
    void aFileThatCannotBeWrittenIsAFileSystemFailure() {
        assertThatThrownBy(() -> new LockNotes(directory).write(List.of()))
                .hasMessageContaining("free space")
                .cause()
                .isInstanceOf(FileSystemException.class)
                .hasCauseInstanceOf(IOException.class);
    }

    private static TransactionPlan plan(RegtestDaemon daemon) throws Exception {
        return new TransactionPlan(
                List.of(new PaymentOutput(daemon.stranger(), 100_000)),
                FeeRate.fixed(2_000),
                FeePayer.WALLET,
                1_000_000);
    }
}
