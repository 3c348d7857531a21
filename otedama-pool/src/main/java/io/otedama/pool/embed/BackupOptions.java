package io.otedama.pool.embed;

import java.nio.file.Path;
import java.time.Duration;

/** The {@code backup} section: where the journal is copied continuously. See {@link OtedamaBuilder#backup}. */
public final class BackupOptions extends SectionOptions {
    BackupOptions() {}

    /** Copies to an existing directory on another disk. */
    public BackupOptions to(Path directory) {
        put("to", directory);
        return this;
    }

    /** Copies to a directory, or to {@code s3://BUCKET/PREFIX}, which needs a {@link #key} and {@code otedama-s3}. */
    public BackupOptions to(String target) {
        put("to", target);
        return this;
    }

    /** Sets the URL of an S3-compatible server, as {@code https://*.HOST} for virtual-hosted style. The default is Amazon S3. */
    public BackupOptions endpoint(String url) {
        put("endpoint", url);
        return this;
    }

    /** Sets the bucket's region. */
    public BackupOptions region(String region) {
        put("region", region);
        return this;
    }

    /** Sets the ID of the S3 access key. */
    public BackupOptions accessKey(String id) {
        put("accessKey", id);
        return this;
    }

    /** Sets the secret of the S3 access key. */
    public BackupOptions secretKey(String secret) {
        put("secretKey", secret);
        return this;
    }

    /** Encrypts the backup with a key of 64 hex digits. Keep a copy elsewhere, because a restore needs it. */
    public BackupOptions key(String hex) {
        put("key", hex);
        return this;
    }

    /** Sets the time between uploads, from 1 to 60 seconds. The default is 10. */
    public BackupOptions interval(Duration interval) {
        put("interval", interval);
        return this;
    }

    /** Accepts a directory on the same disk as the data directory, although one failure then loses both. */
    public BackupOptions sameDevice(boolean accepted) {
        put("sameDevice", accepted);
        return this;
    }
}
