package io.otedama.storage.replica;

import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The Apache Ratis configuration. The Raft log is kept short, because the journal holds the full history. */
final class RaftSettings {
    static final long ELECTION_MIN_MS = 1_000;
    private static final long ELECTION_MAX_MS = 2_000;
    private static final long REQUEST_MS = 3_000;

    /** A node that joins may be silent for so long: its Java has just begun, and all are busy. */
    private static final long JOIN_MS = 60_000;

    /** A command's first question is slow: its Java has just begun. */
    private static final long CLIENT_MS = 10_000;

    /** Pauses after errors, and how many of each. Ratis would go up to five seconds, in which a node that is back counts as unreachable. */
    private static final String ASK_AGAIN = "1ms,10, 500ms,1000000000";

    private static final long RETRY_CACHE_S = 5;

    /** Tests and the drill see with small ones what otherwise takes millions of shares. */
    static final String SEGMENT = "otedama.replicaSegment";

    private static final long ENTRIES_BETWEEN_MARKS = Long.getLong("otedama.replicaEntries", 1_000);

    private static final String PREALLOCATED = "512KB";
    private static final String CACHE = "32MB";

    /** A node gives leadership to one with more, as soon as that one has all that it has. */
    private static final int MACHINE = 1;

    private static final int WITNESS = 0;

    private RaftSettings() {}

    static RaftProperties of(ReplicaConfig config) {
        RaftProperties p = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(p, List.of(config.directory().toFile()));
        RaftConfigKeys.Rpc.setType(p, new RaftTransport());
        GrpcConfigKeys.Server.setHost(p, config.own().host());
        GrpcConfigKeys.Server.setPort(p, config.own().port());
        Rpc.setTimeoutMin(p, ms(ELECTION_MIN_MS));
        Rpc.setTimeoutMax(p, ms(ELECTION_MAX_MS));
        Rpc.setRequestTimeout(p, ms(REQUEST_MS));
        RaftServerConfigKeys.setStagingTimeout(p, ms(JOIN_MS));
        Snapshot.setAutoTriggerEnabled(p, true);
        Snapshot.setAutoTriggerThreshold(p, ENTRIES_BETWEEN_MARKS);
        Log.setPurgeUptoSnapshotIndex(p, false); // what another node still lacks stays
        Log.setPurgeGap(p, 1);
        Log.Appender.setInstallSnapshotEnabled(p, false);
        Log.Appender.setRetryPolicy(p, ASK_AGAIN);
        Log.setSegmentSizeMax(p, SizeInBytes.valueOf(System.getProperty(SEGMENT, "16MB")));
        Log.setPreallocatedSize(p, SizeInBytes.valueOf(PREALLOCATED));
        Log.setSegmentCacheNumMax(p, 2);
        Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf(CACHE));
        // else entries that come again, together with new ones, are all acknowledged and none is written
        Log.setAppendEntriesComposeEnabled(p, false);
        Log.setLogMetadataEnabled(p, false); // else each entry writes a second one
        RaftServerConfigKeys.RetryCache.setExpiryTime(p, TimeDuration.valueOf(RETRY_CACHE_S, TimeUnit.SECONDS));
        return p;
    }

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

    static RaftProperties ofClient() {
        RaftProperties p = new RaftProperties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(p, ms(CLIENT_MS));
        return p;
    }

    static List<RaftPeer> peers(ReplicaConfig config) {
        return config.members().stream().map(RaftSettings::peer).toList();
    }

    static RaftPeer peer(Member member) {
        return RaftPeer.newBuilder()
                .setId(member.name())
                .setAddress(member.address())
                .setPriority(member.isWitness() ? WITNESS : MACHINE)
                .setStartupRole(member.kind() == Kind.OBSERVER ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER)
                .build();
    }

    static Member member(RaftPeer peer) {
        String address = peer.getAddress();
        int colon = address.lastIndexOf(':');
        return new Member(
                peer.getId().toString(),
                address.substring(0, colon),
                Integer.parseInt(address.substring(colon + 1)),
                peer.getStartupRole() == RaftPeerRole.LISTENER
                        ? Kind.OBSERVER
                        : peer.getPriority() == WITNESS ? Kind.WITNESS : Kind.MACHINE);
    }

    /** With those that have no vote. */
    static List<RaftPeer> all(RaftConfiguration configuration) {
        return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .flatMap(role -> configuration.getCurrentPeers(role).stream())
                .toList();
    }

    private static TimeDuration ms(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
