package io.otedama.pool.settings;

import io.otedama.chain.Hex;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.OptionalLibrary;
import io.otedama.pool.input.Section;
import io.otedama.s3.S3Config;
import io.otedama.s3.S3Target;
import io.otedama.spi.BackupTarget;
import io.otedama.spi.JournalBackup;
import io.otedama.storage.backup.DirectoryTarget;
import io.otedama.storage.backup.KeySource;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code backup} section: where the journal is copied continuously.
 *
 * @param isSet whether there is a target or {@code backup: none}
 * @param target opens the target without contacting it; null if there is none
 * @param directory the target if it is a directory, and otherwise null
 * @param key the encryption key in hex; null for a backup that is not encrypted
 * @param interval the time between two uploads for which nobody waits
 * @param acceptsSameDevice whether the operator accepts a target on the data directory's disk
 */
public record BackupSettings(
        boolean isSet,
        @Nullable Supplier<BackupTarget> target,
        @Nullable Path directory,
        @Nullable String key,
        Duration interval,
        boolean acceptsSameDevice) {

    /** Matches an encryption key. */
    public static final Pattern KEY = Pattern.compile("[0-9a-fA-F]{" + 2 * KeySource.KEY_BYTES + "}");

    static final List<String> S3_KEYS = List.of("endpoint", "region", "accessKey", "secretKey");

    private static final String NAME = "backup";
    private static final Pattern LOCATION = Pattern.compile("\\S(.{0,998}\\S)?");
    private static final String TO_REMEDY = "Name a directory on another disk, or s3://BUCKET/PREFIX";
    private static final String KEY_REMEDY =
            "Use " + 2 * KeySource.KEY_BYTES + " hex digits, such as the output of openssl rand -hex "
                    + KeySource.KEY_BYTES + ", and keep a copy elsewhere";
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_INTERVAL_SECONDS = 60;

    /** The settings do not mention a backup. */
    public static final BackupSettings UNSET = new BackupSettings(false, null, null, null, DEFAULT_INTERVAL, false);

    private static final BackupSettings NONE = new BackupSettings(true, null, null, null, DEFAULT_INTERVAL, false);

    /**
     * Reads the section of a pool.
     *
     * @param data the data directory; null if the journal is in memory
     */
    static BackupSettings read(Section root, @Nullable Path data) {
        if (root.isOff(NAME)) {
            return NONE;
        }
        Section section = root.section(NAME);
        BackupSettings settings = readTarget(section);
        if (!settings.hasTarget()) {
            return settings;
        }
        if (data == null) {
            section.addProblem("to", "needs a journal on disk", "Set data to a directory");
        } else if (settings.directory != null && overlap(settings.directory, data)) {
            section.addProblem("to", "overlaps the data directory", TO_REMEDY);
        }
        return settings;
    }

    private static boolean overlap(Path one, Path other) {
        Path a = one.toAbsolutePath().normalize();
        Path b = other.toAbsolutePath().normalize();
        return a.startsWith(b) || b.startsWith(a);
    }

    /** Reads the keys of the section. A key alone is for the {@code backup} command, and enables nothing. */
    static BackupSettings readTarget(Section section) {
        if (!section.has("to")) {
            section.skip("key");
            section.rejectWithout("backup.to", TO_REMEDY, "interval", "sameDevice");
            section.rejectWithout("backup.to", TO_REMEDY, S3_KEYS.toArray(String[]::new));
            section.end();
            return UNSET;
        }
        String key = readKey(section);
        boolean sameDevice = section.flag("sameDevice");
        Duration interval = section.seconds("interval", DEFAULT_INTERVAL);
        if (interval.toSeconds() < 1 || interval.toSeconds() > MAX_INTERVAL_SECONDS) {
            section.addProblem(
                    "interval", "is " + interval.toSeconds() + " seconds", "Use 1 to " + MAX_INTERVAL_SECONDS);
        }

        BackupTarget custom = section.typed("to", BackupTarget.class);
        if (custom != null) {
            BackupTarget borrowed = readCustom(section, custom);
            section.end();
            return new BackupSettings(true, () -> borrowed, null, key, interval, sameDevice);
        }
        String to = Objects.requireNonNullElse(section.text("to"), "");
        Path directory = isS3(to) ? null : readDirectory(section, to);
        Supplier<BackupTarget> target =
                isS3(to) ? readS3(section, to) : directory == null ? null : () -> new DirectoryTarget(directory);
        section.end();
        return new BackupSettings(true, target, directory, key, interval, sameDevice);
    }

    /** Returns whether the text names a bucket rather than a directory. */
    public static boolean isS3(String to) {
        return to.toLowerCase(Locale.ROOT).startsWith("s3:");
    }

    private static @Nullable String readKey(Section section) {
        String key = section.text("key");
        if (key != null && !KEY.matcher(key).matches()) {
            section.addProblem("key", "is not a valid key", KEY_REMEDY);
            return null;
        }
        return key;
    }

    private static BackupTarget readCustom(Section section, BackupTarget custom) {
        rejectS3Keys(section);
        String location = Objects.requireNonNullElse(custom.location(), "");
        // The journal stores it, and would take an empty one or "none" for a pool without a backup.
        if (!JournalBackup.isTarget(location) || !LOCATION.matcher(location).matches()) {
            section.addProblem(
                    "to",
                    "is a BackupTarget whose location() names no place",
                    "Return one line of 1 to 1,000 characters, other than none, without spaces at its ends");
        }
        return new BorrowedTarget(custom, location);
    }

    private static void rejectS3Keys(Section section) {
        section.rejectWithout("a backup.to that begins with s3://", "Remove it", S3_KEYS.toArray(String[]::new));
    }

    private static @Nullable Path readDirectory(Section section, String to) {
        rejectS3Keys(section);
        if (to.contains("://")) {
            section.addProblem("to", "is a URL, but not an S3 one", TO_REMEDY + ", with its server as backup.endpoint");
            return null;
        }
        if (section.isOff("to") || to.isEmpty()) {
            section.addProblem("to", "names no target", TO_REMEDY + ". To have no backup, write backup: none");
            return null;
        }
        return section.path("to");
    }

    private static @Nullable Supplier<BackupTarget> readS3(Section section, String to) {
        section.require("key", "A backup on S3 is always encrypted. " + KEY_REMEDY);
        Optional<ConfigProblem> missing = OptionalLibrary.S3.problem(BackupSettings.class, section.key("to"));
        if (missing.isPresent()) {
            section.skip(S3_KEYS.toArray(String[]::new));
            section.addProblem("to", missing.get().problem(), missing.get().remedy());
            return null;
        }
        return Bucket.read(section, to);
    }

    /** Keeps the optional adapter's classes from being loaded with these settings. */
    private static final class Bucket {
        private Bucket() {}

        static @Nullable Supplier<BackupTarget> read(Section section, String url) {
            URI endpoint = section.parsed("endpoint", Bucket::parseEndpoint);
            String region = section.text("region");
            String accessKey = Objects.requireNonNullElse(section.text("accessKey"), "");
            String secretKey = Objects.requireNonNullElse(section.text("secretKey"), "");
            if (endpoint == null && section.has("endpoint")) {
                return null;
            }
            S3Config config = section.problems()
                    .attempt(key -> key, () -> new S3Config(url, endpoint, region, accessKey, secretKey));
            return config == null ? null : () -> new S3Target(config);
        }

        private static URI parseEndpoint(String text) {
            try {
                return new URI(text);
            } catch (URISyntaxException e) {
                throw new ConfigurationException(
                        "endpoint",
                        "is not a URL",
                        "Write https://HOST[:PORT][/PATH], or https://*.HOST to have the bucket in the host name");
            }
        }
    }

    public boolean hasTarget() {
        return target != null;
    }

    /** Returns the {@linkplain JournalBackup#location location}, without contacting the target. */
    public String location() {
        if (!hasTarget()) {
            return isSet ? JournalBackup.NONE : "";
        }
        try (BackupTarget opened = openTarget()) {
            return opened.location();
        }
    }

    /** Opens the target, which the caller closes. */
    public BackupTarget openTarget() {
        return Objects.requireNonNull(target).get();
    }

    public byte @Nullable [] keyBytes() {
        return key == null ? null : Hex.decode(key);
    }

    @Override
    public String toString() {
        return hasTarget() ? "a continuous backup" : "no continuous backup";
    }
}
