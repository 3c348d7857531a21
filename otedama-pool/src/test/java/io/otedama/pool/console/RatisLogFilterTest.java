package io.otedama.pool.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real Raft server logs when it rejects a leader's request. */
class RatisLogFilterTest {
    private final Logger log = (Logger) RaftServer.Division.LOG;
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final RaftGroupId group = RaftGroupId.randomId();

    @TempDir
    private Path directory;

    @BeforeEach
    void attachAppender() {
        assertThat(CommandRun.of("status", "--data", directory.toString()).out())
                .isNotEmpty();
        logged.start();
        log.addAppender(logged);
    }

    @AfterEach
    void detachAppender() {
        log.detachAppender(logged);
    }

    @Test
    @Tag(Tags.SLOW)
    void shutdownErrorsAreFilteredButOtherRejectionsAreLogged() throws IOException {
        try (RaftServer server = newServer()) {
            server.start();
            RaftServer.Division division = server.getDivision(group);
            RaftServerAsynchronousProtocol leader = (RaftServerAsynchronousProtocol) division;
            assertThatThrownBy(() -> leader.appendEntriesAsync(heartbeat(RaftGroupId.randomId())))
                    .isInstanceOf(GroupMismatchException.class);
            division.close();
            assertThatThrownBy(() -> leader.appendEntriesAsync(heartbeat(group)))
                    .isInstanceOf(ServerNotReadyException.class);
        }
        assertThat(logged.list)
                .filteredOn(event -> event.getThrowableProxy() != null)
                .extracting(event -> event.getThrowableProxy().getClassName())
                .containsExactly(GroupMismatchException.class.getName());
    }

    private RaftServer newServer() throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("b"))
                .setGroup(RaftGroup.valueOf(group))
                .setStateMachine(new BaseStateMachine())
                .setOption(StartupOption.FORMAT)
                .setProperties(properties)
                .build();
    }

    private static AppendEntriesRequestProto heartbeat(RaftGroupId group) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftPeerId.valueOf("a").toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                .build();
    }
}
