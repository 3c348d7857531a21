package io.otedama.p2p.dht;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.otedama.p2p.wire.SignedRecord;

/** Creates records with invalid signatures. */
final class Records {
    private Records() {}

    static SignedRecord withInvalidSignature(SignedRecord record) {
        ByteBuf bytes = Unpooled.copiedBuffer(record.toBytes());
        int last = bytes.readableBytes() - 1;
        bytes.setByte(last - 40, bytes.getByte(last - 40) ^ 1);
        return SignedRecord.read(bytes);
    }
}
