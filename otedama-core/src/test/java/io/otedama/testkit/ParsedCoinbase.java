package io.otedama.testkit;

import io.otedama.chain.Hex;
import io.otedama.spi.JobVariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** A coinbase transaction without witness, parsed independently of the production code. */
public final class ParsedCoinbase {
    public final int version;
    public final byte[] script;
    public final int sequence;
    public final List<Long> values = new ArrayList<>();
    public final List<String> scripts = new ArrayList<>();
    public final int lockTime;
    public final int sizeBytes;

    /** Returns the variant's coinbase with the given extranonce. */
    public static byte[] bytes(JobVariant variant, byte[] extranonce) {
        byte[] prefix = variant.coinbasePrefix();
        byte[] suffix = variant.coinbaseSuffix();
        return ByteBuffer.allocate(prefix.length + extranonce.length + suffix.length)
                .put(prefix)
                .put(extranonce)
                .put(suffix)
                .array();
    }

    public ParsedCoinbase(byte[] serialised) {
        ByteBuffer in = ByteBuffer.wrap(serialised).order(ByteOrder.LITTLE_ENDIAN);
        sizeBytes = serialised.length;
        version = in.getInt();
        expect(in.get() == 1, "one input, no witness marker");
        byte[] outpoint = new byte[36];
        in.get(outpoint);
        expect(Hex.encode(outpoint).equals("00".repeat(32) + "ffffffff"), "null outpoint");
        script = new byte[in.get() & 0xff];
        in.get(script);
        sequence = in.getInt();
        int outputs = readCompactSize(in);
        for (int i = 0; i < outputs; i++) {
            values.add(in.getLong());
            byte[] out = new byte[readCompactSize(in)];
            in.get(out);
            scripts.add(Hex.encode(out));
        }
        lockTime = in.getInt();
        expect(!in.hasRemaining(), "nothing behind the lock time");
    }

    public long sum() {
        return values.stream().mapToLong(Long::longValue).sum();
    }

    private static int readCompactSize(ByteBuffer in) {
        int first = in.get() & 0xff;
        return first < 0xfd ? first : first == 0xfd ? in.getShort() & 0xffff : in.getInt();
    }

    private static void expect(boolean condition, String description) {
        if (!condition) {
            throw new IllegalStateException("coinbase: " + description);
        }
    }
}
