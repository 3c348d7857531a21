package io.otedama.region;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.metrics.RejectedLogin;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message from a regional server to its main pool.
 *
 * @param mainBoot the boot number in the latest reply; 0 before the first
 * @param accountDigests the server's {@link AccountNames#digests}, if they differ from the main pool's; otherwise empty
 * @param batch null from a server that only asks for the settings
 * @param clockOffsetMillis what the latest reply {@linkplain MainReply#clockOffsetAt proved}; 0 from an earlier version
 * @param mainPools the server's {@link ReplySources#duplicates}; null from an earlier version
 * @param rejectedLogins the names that the server keeps rejecting; null in most messages, and from an earlier version
 */
record ServerMessage(
        Stamp stamp,
        long mainBoot,
        List<Long> accountDigests,
        @Nullable Batch batch,
        long clockOffsetMillis,
        @Nullable Map<Long, Long> mainPools,
        @Nullable List<RejectedLogin> rejectedLogins) {
    static final int MAX_REJECTED_LOGINS = 100;

    /** Each has three texts of at most 200 characters. */
    static final int MAX_REJECTED_LOGINS_BYTES = MAX_REJECTED_LOGINS * 640;

    ServerMessage(
            Stamp stamp,
            long mainBoot,
            List<Long> accountDigests,
            @Nullable Batch batch,
            long clockOffsetMillis,
            @Nullable Map<Long, Long> mainPools) {
        this(stamp, mainBoot, accountDigests, batch, clockOffsetMillis, mainPools, null);
    }

    ServerMessage(Stamp stamp, long mainBoot, List<Long> accountDigests, @Nullable Batch batch) {
        this(stamp, mainBoot, accountDigests, batch, 0, null);
    }

    /**
     * Identifies a message.
     *
     * @param sender the run that sends it, which may be exporting an earlier run
     */
    record Stamp(long sender, long number, long sentMillis) {
        void write(StateWriter out) {
            out.putLong(sender).putLong(number).putLong(sentMillis);
        }

        static Stamp read(StateReader in) {
            return new Stamp(in.getLong(), in.getLong(), in.getLong());
        }
    }

    /** @param entries the shares and blocks of the range, as {@link BatchEncoder} writes them */
    @SuppressWarnings("ArrayRecordComponent") // Batches are never compared.
    record Batch(ServerReport report, JournalRange range, byte[] entries) {}

    void write(StateWriter out) {
        stamp.write(out);
        out.putLong(mainBoot).putAll(accountDigests, out::putLong).putBoolean(batch != null);
        if (batch != null) {
            batch.report.write(out);
            batch.range.write(out);
            out.putBytes(batch.entries);
        }
        out.putLong(clockOffsetMillis);
        if (mainPools != null) {
            out.putAll(mainPools, (boot, silence) -> out.putLong(boot).putLong(silence));
            out.putBoolean(batch != null && batch.report.isOutageCovered());
            if (rejectedLogins != null) {
                out.putAll(firstOf(rejectedLogins), login -> writeLogin(login, out));
            }
        }
    }

    private static List<RejectedLogin> firstOf(List<RejectedLogin> logins) {
        return logins.stream().limit(MAX_REJECTED_LOGINS).toList();
    }

    private static void writeLogin(RejectedLogin login, StateWriter out) {
        List.of(login.name(), login.reason(), login.address()).forEach(text -> out.putText(Envelope.printable(text)));
        out.putLong(login.attempts()).putLong(login.firstMillis()).putLong(login.lastMillis());
        out.putBoolean(login.knownNetwork());
    }

    private static RejectedLogin readLogin(StateReader in) {
        return new RejectedLogin(
                Envelope.printable(in.getText()),
                Envelope.printable(in.getText()),
                Envelope.printable(in.getText()),
                "",
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getBoolean());
    }

    static ServerMessage read(StateReader in) {
        Stamp stamp = Stamp.read(in);
        long mainBoot = in.getLong();
        List<Long> accountDigests = in.getList(in::getLong);
        Batch batch = in.getBoolean() ? new Batch(ServerReport.read(in), JournalRange.read(in), in.getBytes()) : null;
        long clockOffsetMillis = in.hasMore() ? in.getLong() : 0;
        Map<Long, Long> mainPools = in.hasMore() ? in.getMap(in::getLong, in::getLong) : null;
        if (in.hasMore() && in.getBoolean() && batch != null) {
            batch = new Batch(batch.report.withOutageCovered(), batch.range, batch.entries);
        }
        List<RejectedLogin> rejected = in.hasMore() ? firstOf(in.getList(() -> readLogin(in))) : null;
        return new ServerMessage(stamp, mainBoot, accountDigests, batch, clockOffsetMillis, mainPools, rejected);
    }
}
