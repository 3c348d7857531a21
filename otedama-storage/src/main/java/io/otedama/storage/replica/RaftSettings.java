package io.otedama.storage.replica;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Builds the Apache Ratis configuration of a cluster node, and of the clients that send it commands. */
final class RaftSettings {
    /** The shortest time without a heartbeat after which a follower starts an election. */
    static final long MIN_ELECTION_TIMEOUT_MS = 1_000;

    /** The system property with the size of a log segment. Tests and the drill lower it to purge the log early. */
    static final String SEGMENT_SIZE_PROPERTY = "otedama.replicaSegment";

    private static final long MAX_ELECTION_TIMEOUT_MS = 2_000;
    private static final long SERVER_REQUEST_TIMEOUT_MS = 3_000;

    /** How long a joining node may not respond. It is generous because that node's JVM has only just started. */
    private static final long STAGING_TIMEOUT_MS = 60_000;

    /** Longer than between servers, because a command's first request comes from a cold JVM. */
    private static final long CLIENT_REQUEST_TIMEOUT_MS = 10_000;

    /**
     * How the leader retries a follower, as pairs of pause and count: ten times after 1 ms, then every 500 ms. Ratis'
     * default backs off to five seconds, during which a follower that has recovered would still appear unreachable.
     */
    private static final String APPEND_RETRY_POLICY = "1ms,10, 500ms,1000000000";

    private static final long RETRY_CACHE_EXPIRY_MS = 5_000;

    /** The number of log entries between two snapshots. Tests and the drill lower it together with the segment size. */
    private static final long ENTRIES_PER_SNAPSHOT = Long.getLong("otedama.replicaEntries", 1_000);

    private RaftSettings() {}

    static RaftProperties forServer(ReplicaConfig config) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new RaftTransport());
        GrpcConfigKeys.Server.setHost(properties, config.localNode().host());
        GrpcConfigKeys.Server.setPort(properties, config.localNode().port());
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(config.directory().toFile()));
        setTimeouts(properties);
        configureLog(properties);
        configurePurging(properties);
        return properties;
    }

    static RaftProperties forClient() {
        RaftProperties properties = new RaftProperties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, millis(CLIENT_REQUEST_TIMEOUT_MS));
        return properties;
    }

    private static void setTimeouts(RaftProperties properties) {
        Rpc.setTimeoutMin(properties, millis(MIN_ELECTION_TIMEOUT_MS));
        Rpc.setTimeoutMax(properties, millis(MAX_ELECTION_TIMEOUT_MS));
        Rpc.setRequestTimeout(properties, millis(SERVER_REQUEST_TIMEOUT_MS));
        RaftServerConfigKeys.setStagingTimeout(properties, millis(STAGING_TIMEOUT_MS));
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, millis(RETRY_CACHE_EXPIRY_MS));
        Log.Appender.setRetryPolicy(properties, APPEND_RETRY_POLICY);
    }

    private static void configureLog(RaftProperties properties) {
        Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(System.getProperty(SEGMENT_SIZE_PROPERTY, "16MB")));
        Log.setPreallocatedSize(properties, SizeInBytes.valueOf("512KB"));
        Log.setSegmentCacheNumMax(properties, 2);
        Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("32MB"));
        // With composition, a follower that receives repeated and new entries together acknowledges all and writes
        // none.
        Log.setAppendEntriesComposeEnabled(properties, false);
        // With metadata, every commit writes a second log entry.
        Log.setLogMetadataEnabled(properties, false);
    }

    /** Keeps the log short. The journal holds the full history, so a snapshot is only a position in the log. */
    private static void configurePurging(RaftProperties properties) {
        Snapshot.setAutoTriggerEnabled(properties, true);
        Snapshot.setAutoTriggerThreshold(properties, ENTRIES_PER_SNAPSHOT);
        // Entries that a follower still lacks are kept, even if they are older than the snapshot.
        Log.setPurgeUptoSnapshotIndex(properties, false);
        Log.setPurgeGap(properties, 1);
        // A follower that needs purged entries is only notified, and then copies the journal itself.
        Log.Appender.setInstallSnapshotEnabled(properties, false);
    }

    /** Returns the parameters for mutual TLS with this node's certificate and the cluster's certificate authority. */
    static Parameters tls(ReplicaConfig config) {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(
                parameters,
                new GrpcTlsConfig(
                        config.tls().key().toFile(),
                        config.tls().certificates().toFile(),
                        config.authority().toFile(),
                        true));
        return parameters;
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
