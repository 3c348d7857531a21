package io.otedama.spi;

import java.nio.ByteBuffer;

/**
 * Two names are one account from here on: all that one has goes to the other, and so does whatever it would get later. Written while no
 * pool runs, or at a start that finds an address in two spellings.
 *
 * <pre>
 *   24 texts, each length 2 and ASCII: the name that is given up, the name that stays, why | end
 * </pre>
 */
public final class JoinRecord extends RecordView {
    private static final int FROM_OFFSET = 24;

    public JoinRecord() {}

    public JoinRecord encode(ByteBuffer bytes, long epochMillis, String from, String to, String reason) {
        beginWithTexts(bytes, RecordType.JOIN, epochMillis, FROM_OFFSET, from, to, reason);
        return this;
    }

    /** The name that is given up. */
    public String from() {
        return text(FROM_OFFSET);
    }

    /** The name that stays. */
    public String to() {
        return text(FROM_OFFSET, 1);
    }

    public String reason() {
        return text(FROM_OFFSET, 2);
    }
}
