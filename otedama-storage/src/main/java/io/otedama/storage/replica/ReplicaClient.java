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

    /** @param leader the node to which writes and membership changes are sent; null if none are needed */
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

    /** Sends a request to a node and returns the response in the layout that {@link JournalRequest} describes. */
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

    /** Fetches as many records from the given sequence onwards as fit in one response. */
    Records records(String member, long first) throws IOException {
        ByteBuffer answer = ask(member, new JournalRequest(JournalRequest.Kind.RECORDS, first, ""))
                .position(1);
        return new Records(AppliedMark.read(answer), new BatchEntry(answer));
    }

    /** Sends this node's report to another node and returns that node's report. */
    ReplicaReport exchange(String member, ReplicaReport own) throws IOException {
        ByteBuffer answer = ask(member, new JournalRequest(JournalRequest.Kind.REPORT, 0, own.toText()));
        return ReplicaReport.parse(StandardCharsets.UTF_8.decode(answer).toString());
    }

    /**
     * Announces this node's supported format to all nodes through the Raft log.
     *
     * @param statement an entry created by {@link BatchEntry#statement}
     * @return the newest BOOT record format in the journal, as far as the leader knows; 0 if the leader's version does
     *     not report it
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

    /** Returns a node's view of the cluster. */
    GroupInfoReply info(RaftPeer member) throws IOException {
        client.getClientRpc().addRaftPeers(List.of(member));
        try {
            return client.getGroupManagementApi(member.getId()).info(group);
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Changes the membership and returns once the change is committed. Fails if the current membership differs from
     * {@code before}.
     */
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

    /** Returns the message of the root cause, without the exceptions in which Ratis wraps it. */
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
