package io.otedama.signer;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hex;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.internal.Sha256;
import io.otedama.internal.WholeFile;
import io.otedama.signer.SignerNotice.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * What {@link SignerAlerts} keeps across restarts. It has its own file, because alerts must work while the signer's log is
 * unusable. The field names are a stored format. Not thread-safe.
 */
final class AlertState {
    static final String FILE = "alerts.json";
    static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private static final Log LOG = Log.of(AlertState.class);
    private static final int MAX_SUBJECTS = 200_000;
    private static final int KEY_LENGTH = 32;
    private static final ObjectMapper JSON = new ObjectMapper()
            .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
            .setDefaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL));

    long savedEpochMillis;

    /** How long the signer has run in all. The other times are on this scale, which no change of the date affects. */
    long runMillis;

    long poolSeenMillis;
    long walletSeenMillis;
    Map<String, Long> dueSinceMillis = Map.of();
    Day day = new Day();

    /** When each subject was reported. The kinds are kept apart, because the pool chooses those of refusals. */
    Map<Kind, Map<String, Long>> reportedMillis = new EnumMap<>(Kind.class);

    static final class Day {
        long startMillis;
        int rewards;
        long divided;
        long sent;
        long charged;
    }

    /** Returns an empty state if the file is missing or damaged. */
    static AlertState read(Path file) {
        try {
            if (Files.exists(file)) {
                return Objects.requireNonNullElseGet(JSON.readValue(file.toFile(), AlertState.class), AlertState::new);
            }
        } catch (IOException e) {
            LOG.warn("Cannot read {}, so recent notifications may be repeated: {}", file, e.getMessage());
        }
        return new AlertState();
    }

    void write(Path file) throws IOException {
        reportedMillis.forEach((kind, reported) -> {
            reported.values().removeIf(millis -> hasExpired(kind, millis, runMillis));
            RecentMap.trim(reported.keySet(), key -> true, MAX_SUBJECTS);
        });
        WholeFile.writeSecret(file, JSON.writeValueAsBytes(this));
    }

    /** Returns whether a subject is due to be reported, and if so notes that it is. */
    boolean markReported(Kind kind, String subject, long nowMillis) {
        Map<String, Long> reported = reportedMillis.computeIfAbsent(kind, unused -> new LinkedHashMap<>());
        // A refused script can be as long as a transaction.
        String key =
                Hex.encode(Sha256.of(subject.getBytes(StandardCharsets.UTF_8))).substring(0, KEY_LENGTH);
        Long last = reported.get(key);
        boolean isDue = last == null || hasExpired(kind, last, nowMillis);
        if (isDue) {
            reported.put(key, nowMillis);
        }
        return isDue;
    }

    /** A send happens once. The other subjects are conditions, which are reported daily while they last. */
    private static boolean hasExpired(Kind kind, long reportMillis, long nowMillis) {
        return kind != Kind.UNSIGNED_SEND && nowMillis - reportMillis >= DAY_MS;
    }
}
