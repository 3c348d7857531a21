package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hex;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;

/**
 * A journal record of the output script with which an account that is not an address has logged in, so that coinbases
 * still pay it after a restart.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      text    account
 * next    text    script in hexadecimal; empty if the account no longer has one
 * </pre>
 */
@Internal
public final class PayoutScriptRecord extends RecordView {
    public PayoutScriptRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static PayoutScriptRecord of(RecordView record) {
        return (PayoutScriptRecord) new PayoutScriptRecord().wrap(record);
    }

    /** Creates a record in a buffer of its own. */
    public static PayoutScriptRecord of(long epochMillis, Owner owner) {
        String script = owner.hasScript() ? Hex.encode(owner.script()) : "";
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES + textBytes(owner.account()) + textBytes(script));
        PayoutScriptRecord record = new PayoutScriptRecord();
        record.beginWithTexts(bytes, RecordType.PAYOUT_SCRIPT, epochMillis, HEADER_BYTES, owner.account(), script);
        return record;
    }

    public Owner owner() {
        String script = text(HEADER_BYTES, 1);
        return script.isEmpty() ? Owner.of(text(HEADER_BYTES)) : Owner.of(text(HEADER_BYTES), Hex.decode(script));
    }
}
