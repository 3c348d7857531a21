package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.otedama.chain.Hash256;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Ping;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts the TLS records that a real TLS connection sends, without a network. */
class SharedFlushTest {
    private static final int HEADER_BYTES = 5;

    private final EmbeddedChannel from =
            new EmbeddedChannel(new SslHandler(TlsIdentity.create().engine(true)));
    private final EmbeddedChannel to =
            new EmbeddedChannel(new SslHandler(TlsIdentity.create().engine(false)));

    @BeforeEach
    void handshake() {
        LinkPipeline.addFraming(from.pipeline(), bytes -> true);
        LinkPipeline.addFraming(to.pipeline(), bytes -> true);
        LinkPipeline.allowLargeFrames(to.pipeline());
        boolean more = true;
        while (more) {
            more = transferRecords(from, to) > 0 | transferRecords(to, from) > 0;
        }
        assertThat(from.pipeline().get(SslHandler.class).handshakeFuture().isSuccess())
                .isTrue();
    }

    @AfterEach
    void close() {
        from.finishAndReleaseAll();
        to.finishAndReleaseAll();
    }

    /** Transfers the pending output and returns the number of TLS records in it. */
    private static int transferRecords(EmbeddedChannel sender, EmbeddedChannel receiver) {
        int records = 0;
        for (ByteBuf bytes = sender.readOutbound(); bytes != null; bytes = sender.readOutbound()) {
            for (int at = 0; at < bytes.readableBytes(); at += HEADER_BYTES + bytes.getUnsignedShort(at + 3)) {
                records++;
            }
            receiver.writeInbound(bytes);
        }
        return records;
    }

    private void write(LinkMessage message) {
        // Writes to the pipeline, because the channel's own method would also run the pending tasks.
        var unused = from.pipeline().writeAndFlush(message);
    }

    private int receivedFrames() {
        int frames = 0;
        for (ByteBuf frame = to.readInbound(); frame != null; frame = to.readInbound()) {
            frame.release();
            frames++;
        }
        return frames;
    }

    @Test
    void messagesOfOneEventLoopIterationShareOneTlsRecord() {
        for (int turn = 0; turn < 3; turn++) {
            for (int i = 0; i < 100; i++) {
                write(new Ping(i));
            }
            assertThat(transferRecords(from, to)).isZero();
            from.runPendingTasks();
            assertThat(transferRecords(from, to)).isEqualTo(1);
            assertThat(receivedFrames()).isEqualTo(100);
        }
    }

    @Test
    void foundBlockAndLargeMessageAreFlushedImmediately() {
        write(new Ping(1));
        write(new CompactBlock(7, new byte[80], true, new byte[100], new byte[12], new byte[0]));
        assertThat(transferRecords(from, to)).isEqualTo(1);
        assertThat(receivedFrames()).isEqualTo(2);
        write(new Ping(2));
        write(new WholeBlock(Hash256.ZERO, new byte[100_000]));
        assertThat(transferRecords(from, to)).isEqualTo(7);
        assertThat(receivedFrames()).isEqualTo(2);
        from.runPendingTasks();
        assertThat(transferRecords(from, to)).isZero();
    }

    @Test
    void foundBlockIsFlushedDuringReadAndResponseWhenReadCompletes() {
        to.writeOutbound(new Ping(1));
        var unused = from.writeOneInbound(to.readOutbound()); // The read is not complete yet.
        from.<ByteBuf>readInbound().release();

        write(new Ping(2));
        from.runPendingTasks();
        assertThat(transferRecords(from, to)).isZero();
        write(new CompactBlock(7, new byte[80], true, new byte[100], new byte[12], new byte[0]));
        assertThat(transferRecords(from, to)).isEqualTo(1);
        assertThat(receivedFrames()).isEqualTo(2);

        write(new Ping(3));
        from.flushInbound();
        assertThat(transferRecords(from, to)).isEqualTo(1);
        assertThat(receivedFrames()).isEqualTo(1);
    }

    @Test
    void pendingMessagesAreFlushedOnClose() {
        write(new Ping(1));
        from.close();
        transferRecords(from, to);
        assertThat(receivedFrames()).isEqualTo(1);
    }
}
