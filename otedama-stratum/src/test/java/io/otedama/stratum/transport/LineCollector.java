package io.otedama.stratum.transport;

import io.netty.buffer.PooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A line decoder with a sink that collects the lines and can be paused. */
final class LineCollector implements LineSink {
    final List<String> lines = new ArrayList<>();
    final LineDecoder decoder;
    private boolean ready = true;

    LineCollector(int maxLineBytes, int maxPendingBytes) {
        decoder = new LineDecoder(maxLineBytes, maxPendingBytes, new byte[maxLineBytes]);
    }

    void setReady(boolean value) {
        ready = value;
    }

    LineDecoder.Outcome feed(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return feed(bytes, 0, bytes.length);
    }

    LineDecoder.Outcome feed(byte[] bytes, int from, int to) {
        return decoder.feed(PooledByteBufAllocator.DEFAULT.directBuffer(64).writeBytes(bytes, from, to - from), this);
    }

    LineDecoder.Outcome resume() {
        return decoder.resume(this);
    }

    void release() {
        decoder.release();
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void onLine(byte[] line, int length) {
        lines.add(new String(line, 0, length, StandardCharsets.ISO_8859_1));
    }
}
