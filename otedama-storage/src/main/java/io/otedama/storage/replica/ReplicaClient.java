package io.otedama.storage.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/** Sends requests to cluster nodes, using the same port and certificates as the Raft traffic. It does not retry. */
final class ReplicaClient implements AutoCloseable {
    private final RaftGroupId group;
    private final RaftClient client;

    /**
     * @param leader who is to change the cluster; null: nobody
     */
    ReplicaClient(ReplicaConfig config, Collection<RaftPeer> members, @Nullable String leader) {
        this.group = RaftGroupId.valueOf(config.group());
        RaftClient.Builder builder = RaftClient.newBuilder()
                .setRaftGroup(RaftGroup.valueOf(group, members))
                .setProperties(RaftSettings.forClient())
                .setParameters(RaftSettings.tls(config))
                .setRetryPolicy(RetryPolicies.noRetry());
        if (leader != null) {
            builder.setLeaderId(RaftPeerId.valueOf(leader));
        }
        this.client = builder.build();
    }

    /** From its first byte on what {@link JournalRequest} says. */
    ByteBuffer ask(String member, JournalRequest question) throws IOException {
        RaftClientReply reply = client.io()
                .sendStaleRead(
                        Message.valueOf(UnsafeByteOperations.unsafeWrap(question.toBytes())),
                        0,
                        RaftPeerId.valueOf(member));
        return reply.getMessage().getContent().asReadOnlyByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Records fetched from another cluster node.
     *
     * @param mark the last entry that the node had applied before reading them
     */
    record Records(AppliedMark mark, BatchEntry entry) {}

    /** From this sequence on, as many as one answer holds. */
    Records records(String member, long first) throws IOException {
        ByteBuffer answer = ask(member, new JournalRequest(JournalRequest.Kind.RECORDS, first, ""))
                .position(1);
        return new Records(AppliedMark.read(answer), new BatchEntry(answer));
    }

    /** Returns the report of the other one. */
    ReplicaReport exchange(String member, ReplicaReport own) throws IOException {
        ByteBuffer answer = ask(member, new JournalRequest(JournalRequest.Kind.REPORT, 0, own.toText()));
        return ReplicaReport.parse(StandardCharsets.UTF_8.decode(answer).toString());
    }

    /**
     * Says something of this node to all.
     *
     * @param statement as {@link BatchEntry#statement} has made it
     * @return newest format of a BOOT in the journal, as far as the leader knows; 0 when it is of a version that does not tell
     */
    int say(ByteBuffer statement) throws IOException {
        try {
            RaftClientReply reply = client.io().send(Message.valueOf(UnsafeByteOperations.unsafeWrap(statement)));
            return reply.isSuccess()
                    ? Integer.parseInt(reply.getMessage().getContent().toStringUtf8())
                    : 0;
        } catch (StateMachineException e) {
            return 0;
        }
    }

    /** What a node knows of the cluster. */
    GroupInfoReply info(RaftPeer member) throws IOException {
        client.getClientRpc().addRaftPeers(List.of(member));
        try {
            return client.getGroupManagementApi(member.getId()).info(group);
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns when the cluster has these nodes; fails when others were meant to be there before. */
    void change(List<RaftPeer> before, List<RaftPeer> after) throws IOException {
        var unused = client.admin()
                .setConfiguration(SetConfigurationRequest.Arguments.newBuilder()
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .setServersInCurrentConf(of(RaftPeerRole.FOLLOWER, before))
                        .setListenersInCurrentConf(of(RaftPeerRole.LISTENER, before))
                        .setServersInNewConf(of(RaftPeerRole.FOLLOWER, after))
                        .setListenersInNewConf(of(RaftPeerRole.LISTENER, after))
                        .build());
    }

    /** What the other node has said, without the wrappers of Ratis. */
    static String reason(Exception failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }

    private static List<RaftPeer> of(RaftPeerRole role, List<RaftPeer> members) {
        return members.stream().filter(one -> one.getStartupRole() == role).toList();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
