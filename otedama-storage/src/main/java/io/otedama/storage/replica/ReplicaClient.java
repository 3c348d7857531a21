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
    ReplicaClient(ReplicaConfig config, Collection<RaftPeer> nodes, @Nullable String leader) {
        this.group = RaftGroupId.valueOf(config.group());
        RaftClient.Builder builder = RaftClient.newBuilder()
                .setRaftGroup(RaftGroup.valueOf(group, nodes))
                .setProperties(RaftSettings.forClient())
                .setParameters(RaftSettings.tls(config))
                .setRetryPolicy(RetryPolicies.noRetry());
        if (leader != null) {
            builder.setLeaderId(RaftPeerId.valueOf(leader));
        }
        this.client = builder.build();
    }

    /** Sends a request to a node and returns the response in the layout that {@link JournalRequest} describes. */
    ByteBuffer send(String node, JournalRequest request) throws IOException {
        RaftClientReply reply = client.io()
                .sendStaleRead(
                        Message.valueOf(UnsafeByteOperations.unsafeWrap(request.toBytes())),
                        0,
                        RaftPeerId.valueOf(node));
        return reply.getMessage().getContent().asReadOnlyByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Records fetched from another cluster node.
     *
     * @param mark the last entry that the node had applied before reading them
     */
    record Records(AppliedMark mark, BatchEntry entry) {}

    /** Fetches as many records from the given sequence onwards as fit in one response. */
    Records fetchRecords(String node, long first) throws IOException {
        ByteBuffer response = send(node, new JournalRequest(JournalRequest.Kind.RECORDS, first, ""))
                .position(1);
        return new Records(AppliedMark.read(response), new BatchEntry(response));
    }

    /** Sends this node's report to another node and returns that node's report. */
    ReplicaReport exchangeReports(String node, ReplicaReport localReport) throws IOException {
        ByteBuffer response = send(node, new JournalRequest(JournalRequest.Kind.REPORT, 0, localReport.toText()));
        return ReplicaReport.parse(StandardCharsets.UTF_8.decode(response).toString());
    }

    /**
     * Announces this node's supported format to all nodes through the Raft log.
     *
     * @param announcement an entry created by {@link BatchEntry#announcement}
     * @return the newest BOOT record format in the journal, as far as the leader knows; 0 if the leader's version does
     *     not report it
     */
    int announce(ByteBuffer announcement) throws IOException {
        try {
            RaftClientReply reply = client.io().send(Message.valueOf(UnsafeByteOperations.unsafeWrap(announcement)));
            return reply.isSuccess()
                    ? Integer.parseInt(reply.getMessage().getContent().toStringUtf8())
                    : 0;
        } catch (StateMachineException e) {
            return 0;
        }
    }

    /** Returns a node's view of the cluster. */
    GroupInfoReply info(RaftPeer node) throws IOException {
        client.getClientRpc().addRaftPeers(List.of(node));
        try {
            return client.getGroupManagementApi(node.getId()).info(group);
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Changes the membership and returns once the change is committed. Fails if the current membership differs from
     * {@code before}.
     */
    void changeMembership(List<RaftPeer> before, List<RaftPeer> after) throws IOException {
        var unused = client.admin()
                .setConfiguration(SetConfigurationRequest.Arguments.newBuilder()
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .setServersInCurrentConf(withRole(RaftPeerRole.FOLLOWER, before))
                        .setListenersInCurrentConf(withRole(RaftPeerRole.LISTENER, before))
                        .setServersInNewConf(withRole(RaftPeerRole.FOLLOWER, after))
                        .setListenersInNewConf(withRole(RaftPeerRole.LISTENER, after))
                        .build());
    }

    /** Returns the message of the root cause, without the exceptions in which Ratis wraps it. */
    static String rootMessage(Exception failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }

    private static List<RaftPeer> withRole(RaftPeerRole role, List<RaftPeer> nodes) {
        return nodes.stream().filter(peer -> peer.getStartupRole() == role).toList();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
