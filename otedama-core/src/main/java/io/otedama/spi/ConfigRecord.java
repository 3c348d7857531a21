package io.otedama.spi;

import java.nio.ByteBuffer;

/**
 * The terms that hold from here on. Written at a start whose terms differ from the last ones.
 *
 * <pre>
 *   24 fee 4 (basis points) | 28 donation 4 (basis points)
 *   32 texts, each length 2 and ASCII: payout scheme, its parameters, account of the donation | end
 * </pre>
 *
 * <p>Format 1, which older versions wrote, forgets the shares that are not paid for yet. Format 2 keeps them: for the same scheme as if
 * nothing had been written, beside another one until they are paid. It may have no scheme: then the pool keeps what it finds from here on.
 */
public final class ConfigRecord extends RecordView {
    /** Longest text of the parameters. */
    public static final int MAX_PARAMETER_CHARS = 1_000;

    private static final int SCHEME_OFFSET = 32;

    private static final byte KEEPS = 2;

    public ConfigRecord() {}

    /**
     * @param parameters canonical text, {@code key=value,key=value} in the order of the keys
     * @param donationAccount account text, empty when nothing is donated
     */
    public ConfigRecord encode(
            ByteBuffer bytes,
            long epochMillis,
            String scheme,
            String parameters,
            int feeBasisPoints,
            int donationBasisPoints,
            String donationAccount) {
        beginWithTexts(bytes, RecordType.CONFIG, epochMillis, SCHEME_OFFSET, scheme, parameters, donationAccount);
        bytes.putInt(24, feeBasisPoints).putInt(28, donationBasisPoints);
        return this;
    }

    /**
     * Terms that keep unpaid work.
     *
     * @param scheme empty: there is none any more
     * @param parameters as of {@link #encode}
     */
    public ConfigRecord encodeKeeping(
            ByteBuffer bytes,
            long epochMillis,
            String scheme,
            String parameters,
            int feeBasisPoints,
            int donationBasisPoints,
            String donationAccount) {
        encode(bytes, epochMillis, scheme, parameters, feeBasisPoints, donationBasisPoints, donationAccount);
        bytes.put(FORMAT_OFFSET, KEEPS);
        return this;
    }

    /** Whether shares that are not paid for yet outlive these terms. */
    public boolean keepsUnpaidWork() {
        return format() >= KEEPS;
    }

    public int feeBasisPoints() {
        return buffer.getInt(offset + 24);
    }

    public int donationBasisPoints() {
        return buffer.getInt(offset + 28);
    }

    /** Name of the payout scheme; empty when there is none any more. */
    public String scheme() {
        return text(SCHEME_OFFSET);
    }

    public String parameters() {
        return text(SCHEME_OFFSET, 1);
    }

    public String donationAccount() {
        return text(SCHEME_OFFSET, 2);
    }
}
