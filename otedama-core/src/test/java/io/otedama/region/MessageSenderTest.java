package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Logins;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.JournalScan;
import io.otedama.chain.Hash256;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionTransport;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageSenderTest {
    /** Each run is a batch of its own. */
    private static final int RUNS = 200;

    private static final SharedSettings SETTINGS = new SharedSettings(
            0,
            "test",
            Hash256.ZERO,
            "sha256d",
            "",
            Map.of(),
            new SharedSettings.LoginRules(Logins.ADDRESSES, null, false),
            SharedSettings.PayoutRules.of(null, false));

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final InMemoryRegionTransport transport = new InMemoryRegionTransport(clock);
    private final RegionTransport.Endpoint main = transport.openMain(0);
    private final SigningKey key = SigningKey.generate();
    private final MessageSender sender = new MessageSender(
            new ServerConfig("eu", transport, key, key.publicKey(), null, Duration.ZERO, null),
            transport.openServer("eu"),
            RUNS,
            List.of(),
            clock);
    private final InMemoryJournal journal = new InMemoryJournal();
    private long sent;

    @Test
    void aBacklogWaitsForRepliesUnlessTheMainPoolIsDown() {
        sender.startExport(exportOfManyRuns(), () -> ServerReport.NONE);
        sendAll();
        reply(false);
        assertThat(sendAll()).as("the probe").isOne();
        reply(true);
        assertThat(sendAll()).isEqualTo(64);

        clock.advance(Duration.ofMinutes(3));
        assertThat(sendAll()).isEqualTo(RUNS - 64);
    }

    @Test
    void aShutdownAlsoSendsThePartialBatchAfterACompleteOne() {
        JournalExport export = exportOfManyRuns();
        long last = journal.append(WorkerRecord.of(0, 1, "alice.rig", "alice"));
        sender.startExport(export, () -> ServerReport.NONE);
        sender.flush(last);

        assertThat(sendAll()).isEqualTo(2);
        assertThat(export.position()).isEqualTo(last + 1);
    }

    private JournalExport exportOfManyRuns() {
        for (int run = 1; run <= RUNS; run++) {
            journal.append(RegionNoteRecord.of(
                    0, RegionNoteRecord.Kind.RUN_STARTED, "eu", new RegionNoteRecord.Span(run, run, 0, 0)));
        }
        try (Accounting ledger = new Accounting(journal)) {
            JournalScan.withoutShares(journal, 1, ledger::apply);
            return new JournalExport(journal, ledger);
        }
    }

    private long sendAll() {
        long before = sent;
        for (int tick = 0; tick < RUNS; tick++) {
            sender.sendDue();
        }
        while (main.poll() != null) {
            sent++;
        }
        return sent - before;
    }

    private void reply(boolean isBooked) {
        MainReply.Progress progress = new MainReply.Progress(isBooked, 0, Map.of(), 0);
        sender.onReply(
                new MainReply(
                        new ServerMessage.Stamp(RUNS, sent, 0),
                        1,
                        progress,
                        false,
                        SETTINGS,
                        new AccountNames.Update(0, Map.of()),
                        0),
                List.of());
    }

    @Test
    void aBatchThatIsAlwaysRejectedIsRepeatedByTheClockAndNotByTheReplies() {
        JournalExport export = exportOfManyRuns();
        sender.startExport(export, () -> ServerReport.NONE);
        sendAll();

        int attempts = 0;
        long messages = 1;
        for (int replies = 0; replies < 20 && messages > 0; replies++) {
            reply(export.position() == 1); // Only the empty probe is accepted.
            messages = sendAll();
            attempts += messages > 1 ? 1 : 0;
        }

        assertThat(attempts).isOne();
        clock.advance(Duration.ofSeconds(1));
        assertThat(sendAll()).isPositive();
    }

    @Test
    void aBrokerThatStoresNothingGetsOneMessagePerInterval() {
        sender.startExport(exportOfManyRuns(), () -> ServerReport.NONE);
        transport.setAvailable(false);
        for (int second = 0; second < 10; second++) {
            sendAll();
            clock.advance(Duration.ofSeconds(1));
        }

        transport.setAvailable(true);
        sender.sendDue();

        ServerMessage first =
                Envelope.TO_MAIN.open(main.poll(), server -> key.publicKey(), (server, in) -> ServerMessage.read(in));
        assertThat(first.stamp().number()).isEqualTo(11);
    }
}
