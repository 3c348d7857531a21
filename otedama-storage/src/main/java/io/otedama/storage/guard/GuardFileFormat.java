package io.otedama.storage.guard;

import static io.otedama.internal.CheckedFile.require;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.CheckedFile;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.GuardStore;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.PoolControl.StandingEvent;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Bytes of a guard's file, as the package draws them. */
final class GuardFileFormat {
    /** Longest text, bytes. */
    static final int MAX_TEXT_BYTES = 1_024;

    /** Four texts and one for each event, and beside each at most 32 bytes of numbers. */
    private static final int MAX_RECORD_BYTES = (4 + GuardRecord.MAX_EVENTS) * (MAX_TEXT_BYTES + 32);

    private static final CheckedFile FILE = new CheckedFile("OTEDGARD", 1, Integer.BYTES);

    private GuardFileFormat() {}

    /**
     * The whole file.
     *
     * @throws IllegalArgumentException when a text is too long
     */
    static ByteBuffer encode(List<GuardRecord> records) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ByteBuffer one = ByteBuffer.allocate(MAX_RECORD_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (GuardRecord record : records) {
            put(one.clear(), record);
            all.write(one.array(), 0, one.position());
        }
        ByteBuffer file = FILE.begin(FILE.newestFormat(), Integer.BYTES + all.size());
        return CheckedFile.finish(file.putInt(records.size()).put(all.toByteArray()));
    }

    private static void put(ByteBuffer out, GuardRecord record) {
        putText(out, record.subject()).putLong(record.goodMilli()).putLong(record.badMilli());
        putText(out, record.step()).putLong(record.atMillis());
        out.putShort((short) record.events().size());
        for (StandingEvent event : record.events()) {
            out.putLong(event.epochMillis());
            putText(out, event.kind()).putLong(event.times()).putLong(event.points());
        }
        Ban ban = record.ban();
        out.put((byte) (ban == null ? 0 : 1));
        if (ban != null) {
            putText(out, ban.network()).putLong(ban.sinceMillis()).putLong(ban.untilMillis());
            putText(out.putInt(ban.times()), ban.reason());
        }
    }

    private static ByteBuffer putText(ByteBuffer out, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        require(utf8.length <= MAX_TEXT_BYTES, "a text has at most " + MAX_TEXT_BYTES + " bytes, found " + utf8.length);
        return out.putShort((short) utf8.length).put(utf8);
    }

    /**
     * Reads all of it.
     *
     * @throws IllegalArgumentException when the bytes are no undamaged file of this format; the message says what is wrong
     */
    static List<GuardRecord> decode(byte[] file) {
        ByteBuffer in = FILE.open(file);
        int count = in.getInt();
        require(count >= 0 && count <= GuardStore.MAX_RECORDS, "it claims " + count + " records");
        try {
            List<GuardRecord> records = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                records.add(record(in));
            }
            require(!in.hasRemaining(), "it is longer than its records");
            GuardStore.check(records);
            return records;
        } catch (BufferUnderflowException | CharacterCodingException e) {
            throw new IllegalArgumentException("a record is cut or no text", e);
        }
    }

    private static GuardRecord record(ByteBuffer in) throws CharacterCodingException {
        String subject = text(in);
        long good = in.getLong();
        long bad = in.getLong();
        String step = text(in);
        long at = in.getLong();
        int events = Short.toUnsignedInt(in.getShort());
        require(events <= GuardRecord.MAX_EVENTS, "a record claims " + events + " events");
        List<StandingEvent> list = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            list.add(new StandingEvent(in.getLong(), text(in), in.getLong(), in.getLong()));
        }
        int banned = in.get();
        require(banned == 0 || banned == 1, "a record is neither banned nor not");
        Ban ban = banned == 0 ? null : new Ban(text(in), in.getLong(), in.getLong(), in.getInt(), text(in));
        return new GuardRecord(subject, good, bad, step, at, list, ban);
    }

    private static String text(ByteBuffer in) throws CharacterCodingException {
        int length = Short.toUnsignedInt(in.getShort());
        require(length <= MAX_TEXT_BYTES, "a text claims " + length + " bytes");
        ByteBuffer utf8 = ByteBuffer.wrap(ByteArrays.take(in, length));
        return StandardCharsets.UTF_8.newDecoder().decode(utf8).toString();
    }
}
