package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.RegionBook;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.metrics.RejectedLogin;
import io.otedama.spi.Owner;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionTransport;
import io.otedama.spi.ShareRecord;
import io.otedama.testkit.Tags;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchCodecTest {
    private static final BatchEntry.JobPrice PRICE = new BatchEntry.JobPrice(5, new RegionBatchRecord.Reward(50, 2));
    private static final JournalRange RANGE =
            new JournalRange(new RegionBook.OwnRun(7, 1, false, Long.MAX_VALUE), 0, 1, 100_000, 1, false, true);

    /** Returns the entries of a batch whose first record is a share. */
    static byte[] oneShare() {
        BatchEncoder encoder = new BatchEncoder();
        encoder.onWorker(1, RegionRig.BOB, RegionRig.BOB, false);
        encoder.begin(1);
        encoder.add(share(1, 1, Difficulty.MIN), job -> PRICE);
        return encoder.toBytes();
    }

    private static ShareRecord share(int number, long job, Difficulty difficulty) {
        ShareRecord share = new ShareRecord()
                .encode(
                        LittleEndian.bytes(ShareRecord.BYTES),
                        0,
                        job,
                        number,
                        0,
                        new byte[Hash256.BYTES],
                        ShareTarget.of(difficulty, 1),
                        0x1703a30c);
        share.assignSequence(number);
        return share;
    }

    @ParameterizedTest(name = "names of {0} characters, {1} shares per job")
    @CsvSource({"1, 10000", "255, 10000", "40, 1"})
    void aFullBatchFitsAMessageAndDecodes(int nameChars, int sharesPerJob) {
        BatchEncoder encoder = new BatchEncoder();
        String account = "a".repeat(Math.min(nameChars, Owner.MAX_ACCOUNT_CHARS));
        int shares = 0;
        encoder.begin(1);
        while (!encoder.isFull()) {
            encoder.onWorker(++shares, "w".repeat(nameChars), account, true);
            encoder.add(share(shares, shares / sharesPerJob, Difficulty.of(1 + shares % 300)), job -> PRICE);
        }
        ServerReport report = new ServerReport(Hash256.ZERO, Hash256.ZERO, 0, 0, 0, 0, 0, "x".repeat(100_000));
        ServerMessage message = new ServerMessage(
                new ServerMessage.Stamp(1, 1, 1),
                1,
                new AccountNames().digests(),
                new ServerMessage.Batch(report, RANGE, encoder.toBytes()),
                0,
                LongStream.range(0, ReplySources.MAX_SOURCES)
                        .boxed()
                        .collect(Collectors.toMap(boot -> boot, boot -> 0L)),
                Collections.nCopies(
                        1_000, new RejectedLogin(report.issue(), report.issue(), report.issue(), "", 3, 1, 2, true)));

        assertThat(Envelope.TO_MAIN.seal("n".repeat(24), SigningKey.generate(), message::write).length)
                .isLessThanOrEqualTo(RegionTransport.MAX_MESSAGE_BYTES);
        assertThat(BatchDecoder.decode(encoder.toBytes(), RANGE))
                .hasSize(shares)
                .map(BatchEntry.Share.class::cast)
                .allSatisfy(share -> {
                    assertThat(share.login())
                            .isEqualTo(new BatchEntry.Login("w".repeat(nameChars), Owner.of(account), true));
                    assertThat(share.price()).isEqualTo(PRICE);
                    assertThat(share.target().work())
                            .isEqualTo(ShareTarget.of(Difficulty.of(1 + share.sequence() % 300), 1)
                                    .work());
                });
    }

    @Test
    @Tag(Tags.SLOW)
    void aSignedBatchWithAnyByteChangedIsDecodedOrRejected() {
        SigningKey key = SigningKey.generate();
        int rejected = 0;
        for (int index = 0; index < oneShare().length; index++) {
            byte[] entries = oneShare();
            entries[index] = (byte) ~entries[index];
            byte[] message = Envelope.TO_MAIN.seal("eu", key, out -> out.putBytes(entries));
            try {
                List<BatchEntry> decoded = Envelope.TO_MAIN.open(
                        message, name -> key.publicKey(), (name, in) -> BatchDecoder.decode(in.getBytes(), RANGE));
                assertThat(decoded).hasSize(1);
            } catch (RejectedMessageException e) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }
}
