package io.otedama.stratum.v2.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.otedama.stratum.v2.frame.FrameBuffers;
import io.otedama.stratum.v2.frame.FrameEncoder;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.frame.PlainCipher;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.testkit.Tags;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shares are encoded, decoded and acknowledged without allocation. */
@Tag(Tags.SLOW)
class MessageAllocationTest {
    private static final int WARM_UP = 200_000;
    private static final int SHARES = 200_000;

    private final FrameWriter writer = new FrameWriter();
    private final FrameEncoder encoder = new FrameEncoder(new PlainCipher(), new FrameBuffers());
    private final ByteBuf wire = new UnpooledByteBufAllocator(true, true).directBuffer(1_024);
    private final MessageReader reader = new MessageReader();
    private final SubmittedShare share = new SubmittedShare();
    private final byte[] extranonce = new byte[8];
    private final WorkerNameDecoder names = new WorkerNameDecoder();
    private final byte[] nameField = {2, 0, 1, 3, 0, 'r', 'i', 'g'};
    private long sum;

    @Test
    void aShareAllocatesNothing() throws FrameException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long id = Thread.currentThread().getId();
        exchange(WARM_UP);
        long before = threads.getThreadAllocatedBytes(id);
        exchange(SHARES);
        long bytes = threads.getThreadAllocatedBytes(id) - before;

        assertThat(sum).isNotZero();
        assertThat(bytes).as("bytes for %d shares", SHARES).isLessThan(SHARES / 100);
        wire.release();
    }

    private void exchange(int shares) throws FrameException {
        for (int i = 0; i < shares; i++) {
            writer.reset();
            SubmittedShare.write(writer, 2, i, 9, i, 1_700_000_001, 0x20000020, null);
            int second = writer.length();
            SubmittedShare.write(writer, 2, i, 9, i, 1_700_000_001, 0x20000020, extranonce);
            int third = writer.length();
            SubmitSharesSuccess.encode(writer, 2, i, 1, i);
            encoder.encode(writer, wire.clear());
            readShare(MessageType.SUBMIT_SHARES_STANDARD, 0);
            readShare(MessageType.SUBMIT_SHARES_EXTENDED, second);
            sum += names.read(reader.wrap(MessageType.SUBMIT_SHARES_EXTENDED, nameField, 0, nameField.length))
                    .remaining();
            wrap(MessageType.SUBMIT_SHARES_SUCCESS, third);
            sum += reader.u32("channel_id") + reader.u32("last_sequence_number");
        }
    }

    private MessageReader wrap(MessageType type, int frame) {
        int length = FrameHeader.payloadBytes(writer.array(), frame);
        return reader.wrap(type, writer.array(), frame + FrameHeader.BYTES, length);
    }

    private void readShare(MessageType type, int frame) throws FrameException {
        share.read(wrap(type, frame));
        sum += share.channelId + share.sequenceNumber + share.jobId + share.nonce;
        sum += share.ntime + share.version + share.extranonceSize + share.extranonce[0];
    }
}
