package io.otedama.region;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a regional server remembers of its main pool, so that it can start while that is unreachable. Losing the file
 * loses nothing else. One thread updates it, and any thread may read it.
 */
final class MainPoolCopy {
    private static final Log LOG = Log.of(MainPoolCopy.class);
    private static final CheckedFile FORMAT = new CheckedFile("OTDMMAIN", 1, 0);
    private static final long SAVE_INTERVAL_MS = 60_000;
    private static final long MARK_INTERVAL_MS = TimeUnit.HOURS.toMillis(1);

    private final ServerConfig config;
    private final AccountNames accounts = new AccountNames();

    /** The first sequence that the main pool had not booked, by time, for the last {@code keepBooked}. */
    private final TreeMap<Long, Long> unbookedAt = new TreeMap<>();

    private volatile @Nullable SharedSettings settings;
    private volatile boolean isReserveSpent;
    private volatile long contactMillis;
    private volatile long retainFrom = 1;
    private OptionalLong savedLedger = OptionalLong.empty();
    private boolean hasChanged;
    private long savedMillis;

    MainPoolCopy(ServerConfig config) {
        this.config = config;
        Path file = config.copyFile();
        try {
            if (file != null && Files.exists(file)) {
                ByteBuffer content = FORMAT.open(Files.readAllBytes(file));
                read(new StateReader(ByteArrays.take(content, content.remaining())));
            }
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            LOG.warn("Ignoring the copy of the main pool's settings in {}: {}", file, e.getMessage());
        }
    }

    /** Takes over a reply's content, and returns whether the account names are now complete. */
    boolean onReply(MainReply reply) {
        accounts.apply(reply.accounts());
        boolean isComplete = accounts.digest() == reply.accounts().digest();
        hasChanged |= !reply.accounts().buckets().isEmpty()
                || !reply.settings().equals(settings)
                || reply.isReserveSpent() != isReserveSpent;
        isReserveSpent = reply.isReserveSpent();
        if (reply.progress().untilMillis() > 0 || settings == null) {
            contactMillis = reply.message().sentMillis();
        }
        if (isComplete || settings != null) {
            settings = reply.settings();
        }
        return isComplete;
    }

    /** Notes the first sequence that the main pool lacks. It falls when the main pool is restored. */
    void onBooked(long firstUnbooked, long nowMillis) {
        long keepMs = config.keepBooked().toMillis();
        unbookedAt.replaceAll((millis, sequence) -> Math.min(sequence, firstUnbooked));
        if (unbookedAt.isEmpty() || nowMillis - unbookedAt.lastKey() >= Math.min(MARK_INTERVAL_MS, keepMs)) {
            unbookedAt.put(nowMillis, firstUnbooked);
        }
        Map.Entry<Long, Long> expired = unbookedAt.floorEntry(nowMillis - keepMs);
        retainFrom = expired == null ? 1 : expired.getValue();
        if (expired != null) {
            unbookedAt.headMap(expired.getKey()).clear();
        }
    }

    /** Returns the first journal sequence that must not be pruned. */
    long retainFrom() {
        return retainFrom;
    }

    /** Returns null until there is a complete first copy. */
    @Nullable
    SharedSettings settings() {
        return settings;
    }

    AccountNames accounts() {
        return accounts;
    }

    boolean isReserveSpent() {
        return isReserveSpent;
    }

    /** Returns when the latest message that the main pool has booked was sent. */
    long contactMillis() {
        return contactMillis;
    }

    /** A time that was saved while the clock was ahead must not extend {@code region.maxLag}. */
    void limitContactTo(long nowMillis) {
        if (contactMillis > nowMillis) {
            contactMillis = nowMillis;
        }
    }

    /** Returns the identity of the ledger in the file, whatever its key; empty if there was no file. */
    OptionalLong savedLedger() {
        return savedLedger;
    }

    void saveIfDue(long nowMillis) {
        if (hasChanged || Math.abs(nowMillis - savedMillis) >= SAVE_INTERVAL_MS) {
            hasChanged = false;
            savedMillis = nowMillis;
            save();
        }
    }

    void save() {
        Path file = config.copyFile();
        SharedSettings current = settings;
        if (file == null || current == null) {
            return;
        }
        StateWriter out = new StateWriter().putText(config.mainKey().hex());
        out.putBoolean(isReserveSpent).putLong(contactMillis);
        out.putAll(unbookedAt, (millis, sequence) -> out.putLong(millis).putLong(sequence));
        accounts.whole().write(out);
        current.write(out);
        byte[] content = out.toBytes();
        ByteBuffer bytes = CheckedFile.finish(FORMAT.begin(1, content.length).put(content));
        try {
            WholeFile.writeSecret(file, ByteArrays.take(bytes, bytes.remaining())); // It may hold the miners' password.
        } catch (IOException e) {
            LOG.warn("Could not save the main pool's settings to {}; retrying in a minute: {}", file, e.toString());
        }
    }

    private void read(StateReader in) {
        String key = in.getText();
        boolean wasReserveSpent = in.getBoolean();
        long lastContactMillis = in.getLong();
        Map<Long, Long> marks = in.getMap(in::getLong, in::getLong);
        AccountNames.Update names = AccountNames.Update.read(in);
        SharedSettings saved = SharedSettings.read(in);
        savedLedger = OptionalLong.of(saved.ledger());
        if (key.equals(config.mainKey().hex())) {
            isReserveSpent = wasReserveSpent;
            contactMillis = lastContactMillis;
            unbookedAt.putAll(marks);
            accounts.apply(names);
            settings = saved;
        }
    }
}
