package io.otedama.gateway;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainJob;
import java.time.Instant;

/** The journal of a pool in which Alice mined for an upstream on one day, and a payment arrived that does not match. */
final class EarningsJournal {
    static final String DAY = "2024-03-01";
    static final String PAYS_TO = FakeAddresses.of(77);
    static final Hash256 TXID = Hash256.ofDisplay("5a".repeat(Hash256.BYTES));
    static final long AMOUNT = 5_000_000;

    private EarningsJournal() {}

    static InMemoryJournal create() {
        long at = Instant.parse(DAY + "T12:00:00Z").toEpochMilli();
        BlockTemplate template = new FakeNode(0x1b00ffff).template(2, TXID);
        InMemoryJournal journal = new InMemoryJournal();
        journal.retain(1);
        journal.append(EarningsRecord.of(at, 1, PAYS_TO, "daily", 100));
        journal.append(JobRecord.ofUpstream(at, new PlainJob(1, TXID, template.bits()), PAYS_TO, template, 0));
        journal.append(WorkerRecord.of(at, 1, RigPool.ALICE_RIG, RigPool.ALICE));
        journal.append(new ShareRecord()
                .encode(
                        LittleEndian.bytes(ShareRecord.BYTES),
                        at,
                        1,
                        1,
                        ShareRecord.upstreamFlags(1, false),
                        new byte[Hash256.BYTES],
                        ShareTarget.of(Difficulty.ONE, 1),
                        template.bits()));
        journal.append(ReceiptRecord.of(at, new WalletReceipt(TXID, PAYS_TO, AMOUNT, TXID, 3, at, false, 6)));
        journal.flush();
        return journal;
    }

    static String writeOff(String day, boolean dryRun) {
        return "{\"from\":\"" + day + "\",\"to\":\"" + day + "\",\"reason\":\"unpaid\",\"dryRun\":" + dryRun + "}";
    }

    static String assignment(String day, boolean dryRun) {
        return "{\"txid\":\"" + TXID + "\",\"from\":\"" + day + "\",\"to\":\"" + day
                + "\",\"reason\":\"bonus\",\"dryRun\":" + dryRun + "}";
    }
}
