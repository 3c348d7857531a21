package io.otedama.stratum.client;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.netty.buffer.ByteBuf;
import io.otedama.stratum.v1.Ascii;
import java.nio.charset.StandardCharsets;

/**
 * Writes {@code mining.submit} lines byte by byte, without building strings. Immutable.
 *
 * <pre>
 *   {"id":ID,"method":"mining.submit","params":["USER","JOB","EXTRANONCE2","NTIME","NONCE"(,"VERSIONBITS")]} LF
 * </pre>
 */
final class SubmitEncoder {
    private static final byte[] HEAD = Ascii.bytes("{\"id\":");
    private static final byte[] SEPARATOR = Ascii.bytes("\",\"");
    private static final byte[] TAIL = Ascii.bytes("\"]}\n");
    private static final byte[] DIGITS = Ascii.bytes("0123456789abcdef");
    private static final int NUMBERS_CHARS = 80;

    private final byte[] afterId;

    SubmitEncoder(String user) {
        String quoted = new String(JsonStringEncoder.getInstance().quoteAsString(user));
        afterId = (",\"method\":\"mining.submit\",\"params\":[\"" + quoted + "\",\"").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns an upper bound on the length of the line, in bytes. */
    int maxBytes(StratumJob job, byte[] extranonce2) {
        return NUMBERS_CHARS + afterId.length + job.idJson().length + 2 * extranonce2.length;
    }

    /**
     * Writes one submit.
     *
     * @param versionRolling whether to send the version bits as the sixth parameter
     */
    void encode(
            ByteBuf out,
            long id,
            StratumJob job,
            byte[] extranonce2,
            int time,
            int nonce,
            int versionBits,
            boolean versionRolling) {
        out.writeBytes(HEAD);
        writeDecimal(out, id);
        out.writeBytes(afterId);
        out.writeBytes(job.idJson());
        out.writeBytes(SEPARATOR);
        for (byte b : extranonce2) {
            writeHex(out, b, Byte.SIZE);
        }
        out.writeBytes(SEPARATOR);
        writeHex(out, time, Integer.SIZE);
        out.writeBytes(SEPARATOR);
        writeHex(out, nonce, Integer.SIZE);
        if (versionRolling) {
            out.writeBytes(SEPARATOR);
            writeHex(out, versionBits, Integer.SIZE);
        }
        out.writeBytes(TAIL);
    }

    private static void writeHex(ByteBuf out, int value, int bits) {
        for (int shift = bits - 4; shift >= 0; shift -= 4) {
            out.writeByte(DIGITS[(value >>> shift) & 0xf]);
        }
    }

    private static void writeDecimal(ByteBuf out, long value) {
        if (value >= 10) {
            writeDecimal(out, value / 10);
        }
        out.writeByte(DIGITS[(int) (value % 10)]);
    }
}
