package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.error.ConfigurationException;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LimitsIT extends ServerTest {
    private static final String PING = "{\"id\":1,\"method\":\"mining.ping\"}";

    private static String padded(int bytes) {
        return PING + " ".repeat(bytes - PING.length());
    }

    @Test
    void closesConnectionOnLineAboveMaxLineBytes() throws IOException {
        start(limits -> limits.maxLineBytes(600).maxPendingInboundBytes(17_000));
        MinerSocket miner = connect();
        assertThat(miner.request(padded(600))).contains("pong");
        assertThat(miner.request(padded(601)))
                .isEqualTo("{\"id\":null,\"result\":null,\"error\":[20,\"line is too long\",null]}");
        assertThat(miner.read()).isNull();
    }

    @Test
    void enforcesMaxLineBytesBeforeLineEnds() throws IOException {
        start(limits -> limits.maxLineBytes(600).maxPendingInboundBytes(17_000));
        MinerSocket miner = connect();
        miner.sendRaw("{" + " ".repeat(600));
        assertThat(miner.read()).contains("line is too long");
        assertThat(miner.read()).isNull();
    }

    @Test
    void rejectsIdAboveMaxIdBytes() throws IOException {
        start(limits -> limits.maxIdBytes(20));
        MinerSocket miner = connect().handshake(false);
        String fits = "\"" + "i".repeat(18) + "\"";
        String tooLong = "\"" + "i".repeat(19) + "\"";
        assertThat(miner.request(MinerSocket.submit(fits, "1")))
                .isEqualTo("{\"id\":" + fits + ",\"result\":true,\"error\":null}");
        assertThat(miner.request(MinerSocket.submit(tooLong, "1")))
                .isEqualTo("{\"id\":null,\"result\":null,\"error\":[20,\"id is too long\",null]}");
    }

    @Test
    void closesConnectionAtMaxMalformedLines() throws IOException {
        start(limits -> limits.maxMalformedLines(3));
        MinerSocket miner = connect().handshake(false);
        assertThat(miner.request("{")).contains("[20,");
        assertThat(miner.request("{")).contains("[20,");
        assertThat(miner.request(PING)).contains("pong");
        assertThat(miner.request("{")).contains("[20,");
        assertThat(miner.read()).as("the third closes").isNull();
    }

    @Test
    void rejectsNewWorkersAboveMaxWorkers() throws IOException {
        start(limits -> limits.maxWorkers(2));
        MinerSocket miner = connect().handshake(false);
        String authorize = "{\"id\":3,\"method\":\"mining.authorize\",\"params\":[\"addr.%d\",\"x\"]}";
        assertThat(miner.request(authorize.formatted(2))).contains("true");
        assertThat(miner.request(authorize.formatted(3))).contains("[24,");
        assertThat(miner.request(authorize.formatted(2)))
                .as("known ones may come again")
                .contains("true");
    }

    @Test
    void rejectsConnectionsAboveMaxConnectionsPerAddress() throws IOException {
        start(limits -> limits.maxConnectionsPerAddress(2));
        assertThat(connect().request(PING)).contains("pong");
        MinerSocket second = connect();
        assertThat(second.request(PING)).contains("pong");
        assertThat(connect().read()).as("one past the limit").isNull();
        assertThat(engine.counter("stratum.connections.refused")).isEqualTo(1);
        second.close();
        await().until(() -> Objects.requireNonNull(server).connections() == 1);
        assertThat(connect().request(PING)).contains("pong");
    }

    @Test
    void exemptNetworksHaveNoPerAddressLimit() throws IOException {
        start(limits -> limits.maxConnectionsPerAddress(1), config -> config.exemptNetworks(List.of("127.0.0.0/8")));
        assertThat(connect().request(PING)).contains("pong");
        assertThat(connect().request(PING)).contains("pong");
    }

    @Test
    void rejectsConnectionsAboveMaxConnections() throws IOException {
        start(limits -> limits.maxConnections(1));
        assertThat(connect().request(PING)).contains("pong");
        assertThat(connect().read()).isNull();
    }

    @Test
    @Tag(Tags.SLOW)
    void closesConnectionThatMissesHandshakeTimeout() throws IOException {
        start(limits -> limits.handshakeMillis(60_000).idleMillis(3_600_000));
        MinerSocket done = connect().handshake(false);
        MinerSocket late = connect();
        assertThat(late.request(PING)).contains("pong");
        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(120));
        assertThat(late.read()).isNull();
        assertThat(done.request(PING)).contains("pong");
        assertThat(engine.counter("stratum.connections.timeout")).isEqualTo(1);
    }

    @Test
    @Tag(Tags.SLOW)
    void idleTimeoutSparesAuthorizedMiners() throws IOException {
        start(limits -> limits.handshakeMillis(10_000_000).idleMillis(3_600_000));
        MinerSocket slowMiner = connect().handshake(false);
        MinerSocket idle = connect();
        assertThat(idle.request(PING)).contains("pong");
        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(3_601));
        assertThat(idle.read()).isNull();
        assertThat(slowMiner.request(PING)).contains("pong");
    }

    /** Miners reconnect when they receive nothing for 90 seconds. */
    @Test
    @Tag(Tags.SLOW)
    void resendsDifficultyAsKeepAlive() throws IOException {
        engine.job = FakeJob.newBlock(1);
        start();
        MinerSocket miner = connect().handshake(true);
        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(61));
        assertThat(miner.read()).isEqualTo("{\"id\":null,\"method\":\"mining.set_difficulty\",\"params\":[1024]}");
        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(122));
        assertThat(miner.read()).contains("set_difficulty");
        miner.send("{\"id\":9,\"method\":\"mining.suggest_difficulty\",\"params\":[512]}");
        assertThat(miner.read()).contains("\"id\":9");
        // The job that would carry the difficulty change may be a long time away.
        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(183));
        assertThat(miner.read()).contains("\"params\":[1024]");
    }

    /**
     * cgminer applies a difficulty that arrives without a job to the next job, and the following difficulty to the job
     * after that.
     */
    @Test
    @Tag(Tags.SLOW)
    void resendsVersionMaskAsKeepAliveToVersionRollingMiner() throws IOException {
        engine.job = FakeJob.newBlock(1);
        start();
        MinerSocket miner = connect();
        miner.request("{\"id\":9,\"method\":\"mining.configure\",\"params\":[[\"version-rolling\"],{}]}");
        assertThat(miner.handshake(true).read()).contains("mining.notify");
        engine.clockOffsetNs.set(TimeUnit.SECONDS.toNanos(61));
        assertThat(miner.read())
                .isEqualTo("{\"id\":null,\"method\":\"mining.set_version_mask\",\"params\":[\"1fffe000\"]}");
    }

    @Test
    void requestRateLimitDelaysButNeverDrops() throws IOException {
        start(limits -> limits.requestBurst(5).maxRequestsPerSecond(50));
        MinerSocket miner = connect();
        long startNanos = System.nanoTime();
        miner.sendRaw((PING + "\n").repeat(25));
        for (int i = 0; i < 25; i++) {
            assertThat(miner.read()).contains("pong");
        }
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(390));
    }

    @Test
    void delaysSubmitsAboveMaxInFlightSubmits() throws IOException {
        start(limits -> limits.maxInFlightSubmits(3));
        assertSubmitAboveLimitIsDelayed(4, "%d");
    }

    @Test
    void delaysSubmitsWithStringIdsAboveMaxOddIds() throws IOException {
        start(limits -> limits.maxOddIds(3));
        assertSubmitAboveLimitIsDelayed(4, "\"%d\"");
    }

    /** Three submits fit. The fourth stays unread until a verdict frees a slot, and then gets its response too. */
    private void assertSubmitAboveLimitIsDelayed(int count, String id) throws IOException {
        engine.verdict = share -> ShareVerdict.PENDING;
        MinerSocket miner = connect().handshake(false);
        for (int i = 0; i < count; i++) {
            miner.send(MinerSocket.submit(id.formatted(i), "1"));
        }
        await().until(() -> engine.submits.get() == count - 1);
        await().during(Duration.ofMillis(100)).until(() -> engine.submits.get() == count - 1);
        engine.completePendingShares(ShareVerdict.ACCEPTED);
        for (int i = 0; i < count - 1; i++) {
            assertThat(miner.read()).startsWith("{\"id\":" + id.formatted(i) + ",\"result\":true");
        }
        await().until(() -> engine.submits.get() == count);
        engine.completePendingShares(ShareVerdict.DUPLICATE);
        assertThat(miner.read()).startsWith("{\"id\":" + id.formatted(count - 1) + ",\"result\":null,\"error\":[22,");
    }

    @Test
    void errorListsEveryInvalidLimit() {
        assertThatThrownBy(() -> StratumLimits.builder()
                        .maxLineBytes(10)
                        .maxWorkers(65)
                        .idleMillis(0)
                        .build())
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(problem -> problem.key())
                                .containsExactly(
                                        "stratum.limits.maxLineBytes",
                                        "stratum.limits.maxWorkers",
                                        "stratum.limits.idleMillis"));
    }
}
