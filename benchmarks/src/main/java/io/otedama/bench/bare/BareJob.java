package io.otedama.bench.bare;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.stratum.v1.Ascii;
import io.otedama.stratum.v1.NotifyEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A realistically sized job: a coinbase as long as Otedama's, a merkle branch and a header. Its arrays are never
 * modified, so it is thread-safe.
 *
 * <p>Each field is followed by its size in bytes.
 *
 * <pre>
 *   coinbase = prefix | extranonce1 4 | extranonce2 | suffix      168 bytes
 *   header   = version 4 | previous 32 | root 32, filled in | time 4 | bits 4 | nonce 4, filled in
 * </pre>
 */
final class BareJob {
    /** The offset of extranonce1 in the coinbase. */
    static final int PREFIX_BYTES = 110;

    static final int EXTRANONCE2_OFFSET = PREFIX_BYTES + Integer.BYTES;
    static final int VERSION = 0x20000000;

    /** Compact bits of a target that no share meets by accident. */
    private static final int BITS = 0x1d00ffff;

    /** The job ID is this number in 8 hex digits. */
    final int number;

    final byte[] coinbase = new byte[BareConfig.COINBASE_BYTES];
    final byte[] header = new byte[BlockHeader.BYTES];

    /** The hashes of the merkle branch, concatenated. */
    final byte[] branch;

    private final ByteBuf line;

    BareJob(int number, BareConfig config) {
        this.number = number;
        this.branch = new byte[config.branches() * Hash256.BYTES];
        List.of(coinbase, branch, header).forEach(new SplittableRandom(number)::nextBytes);
        ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).putInt(BlockHeader.BITS_OFFSET, BITS);
        byte[] ascii = Ascii.bytes(notifyLine(config));
        // Freed by the garbage collector once it is unreferenced.
        ByteBuffer direct = ByteBuffer.allocateDirect(ascii.length).put(ascii).flip();
        this.line = Unpooled.wrappedBuffer(direct);
    }

    private String notifyLine(BareConfig config) {
        byte[] previous = NotifyEncoder.swapWords(
                Arrays.copyOfRange(header, BlockHeader.PREVIOUS_OFFSET, BlockHeader.MERKLE_OFFSET));
        ObjectNode notify = JsonNodeFactory.instance.objectNode().putNull("id").put("method", "mining.notify");
        ArrayNode params = notify.putArray("params").add(Hex.encode8(number)).add(Hex.encode(previous));
        params.add(Hex.encode(coinbase, 0, PREFIX_BYTES));
        params.add(Hex.encode(coinbase, EXTRANONCE2_OFFSET + config.extranonce2Size(), coinbase.length));
        ArrayNode nodes = params.addArray();
        for (int i = 0; i < branch.length; i += Hash256.BYTES) {
            nodes.add(Hex.encode(branch, i, i + Hash256.BYTES));
        }
        int time = (int) (System.currentTimeMillis() / 1_000);
        params.add(Hex.encode8(VERSION))
                .add(Hex.encode8(BITS))
                .add(Hex.encode8(time))
                .add(true);
        return notify + "\n";
    }

    /** Returns a new view of the encoded notification, for one connection. */
    ByteBuf line() {
        return line.retainedDuplicate();
    }
}
