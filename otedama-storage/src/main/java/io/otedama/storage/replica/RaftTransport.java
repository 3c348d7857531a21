package io.otedama.storage.replica;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * The Ratis gRPC transport, modified so that the leader accepts that a follower's log has become shorter. Ratis never
 * lowers its record of a follower's progress, so a node restored from an older backup would only be offered entries
 * that it cannot append, and never the journal. The leader also replicates to a follower whose log ends exactly where
 * its own begins. Ratis instantiates this class by name.
 */
final class RaftTransport implements RpcType {
    @Override
    public String name() {
        return RaftTransport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                return new Appender(server, state, follower);
            }
        };
    }

    private static final class Appender extends GrpcLogAppender {
        /**
         * The number of identical responses required before the appender is restarted. A single response may be out of
         * date.
         */
        private static final int REQUIRED_RESPONSES = 3;

        private final AtomicInteger identicalResponses = new AtomicInteger();
        private volatile long lastReplyNextIndex = -1;

        Appender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            super(server, state, follower);
        }

        /**
         * Ratis requests a snapshot whenever it has purged the entry before the follower's next one. If the follower
         * responds that it already has that snapshot, Ratis would repeat the request forever and never send an entry.
         */
        @Override
        public boolean shouldInstallSnapshot(boolean hasSnapshot) {
            FollowerInfo follower = getFollower();
            long nextIndex = follower.getNextIndex();
            boolean logContinuesSnapshot = follower.hasAttemptedToInstallSnapshot()
                    && nextIndex == follower.getSnapshotIndex() + 1
                    && nextIndex == getRaftLog().getStartIndex();
            return !logContinuesSnapshot && super.shouldInstallSnapshot(hasSnapshot);
        }

        @Override
        protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
            if (replyNextIndex != lastReplyNextIndex) {
                lastReplyNextIndex = replyNextIndex;
                identicalResponses.set(0);
            }
            boolean hasLostEntries = replyNextIndex <= getFollower().getMatchIndex()
                    && !getLeaderState().isFollowerBootstrapping(getFollower());
            if (hasLostEntries && identicalResponses.incrementAndGet() == REQUIRED_RESPONSES && isRunning()) {
                getLeaderState().restart(this); // The new appender has no record of the follower's progress.
            }
            return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        }
    }
}
