package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.PoolControl.Ban;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A journal record of the operator's decision to ban a network, or to lift a ban. A ban begins at the record's time.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length followed by
 * that many bytes of UTF-8.
 *
 * <pre>
 * offset  bytes   field
 * 24      8       when the ban expires, in epoch milliseconds
 * 32      4       how often the network has been banned; 0 if its ban is lifted
 * 36      text    network, as in {@link Ban#network}
 * next    text    reason
 * </pre>
 */
@Internal
public final class BanDecisionRecord extends RecordView {
    private static final int UNTIL_OFFSET = 24;
    private static final int TIMES_OFFSET = 32;
    private static final int TEXTS_OFFSET = 36;

    public BanDecisionRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static BanDecisionRecord of(RecordView record) {
        return (BanDecisionRecord) new BanDecisionRecord().wrap(record);
    }

    public static BanDecisionRecord banned(Ban ban) {
        ByteBuffer bytes = LittleEndian.bytes(TEXTS_OFFSET + utf8Bytes(ban.network()) + utf8Bytes(ban.reason()));
        BanDecisionRecord record = new BanDecisionRecord();
        record.beginWithTexts(
                bytes, RecordType.BAN_DECISION, ban.sinceMillis(), TEXTS_OFFSET, ban.network(), ban.reason());
        bytes.putLong(UNTIL_OFFSET, ban.untilMillis()).putInt(TIMES_OFFSET, ban.times());
        return record;
    }

    public static BanDecisionRecord lifted(long epochMillis, String network) {
        return banned(new Ban(network, epochMillis, 0, 0, ""));
    }

    @Override
    Charset charset() {
        return StandardCharsets.UTF_8;
    }

    public String network() {
        return text(TEXTS_OFFSET);
    }

    /** Returns empty if the ban is lifted. */
    public Optional<Ban> ban() {
        int times = buffer.getInt(offset + TIMES_OFFSET);
        long untilMillis = buffer.getLong(offset + UNTIL_OFFSET);
        return times == 0
                ? Optional.empty()
                : Optional.of(new Ban(network(), epochMillis(), untilMillis, times, text(TEXTS_OFFSET, 1)));
    }
}
