package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Target;
import io.otedama.security.Guard;
import io.otedama.security.GuardConfig;
import io.otedama.security.GuardConfigBuilder;
import io.otedama.security.GuardedAction;
import io.otedama.security.RateLimit;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.stratum.v2.Sv2Settings;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Tests the limits on channels per address and in total, and on the rate of opening them. No job is published, so the
 * server sends nothing else.
 */
class V2ChannelLimitsTest extends V2ServerTest {
    private static final String FIRST_ADDRESS = "127.0.0.2";
    private static final String SECOND_ADDRESS = "127.0.0.3";
    private static final String ADDRESS_FULL = "too-many-channels-from-this-address";
    private static final String POOL_FULL = "pool-takes-no-more-channels";
    private static final String TOO_FAST = "channels-opened-too-fast";

    private void installGuard(UnaryOperator<GuardConfigBuilder> settings) {
        GuardConfig config =
                settings.apply(GuardConfig.builder().exempt(List.of())).build();
        engine.guard = new Guard(config, engine.clock(), engine.metrics, event -> {});
    }

    private static String openChannelError(V2Peer peer) throws IOException {
        peer.send(new OpenStandardMiningChannel(1, "addr.w", 1e12f, Target.MAX));
        return peer.expect(OpenMiningChannelError.class).errorCode();
    }

    /** Requests a channel and returns whether it was opened. */
    private static boolean tryOpenChannel(V2Peer peer) throws IOException {
        peer.send(new OpenStandardMiningChannel(1, "addr.w", 1e12f, Target.MAX));
        return Objects.requireNonNull(peer.read()).type() == MessageType.OPEN_STANDARD_MINING_CHANNEL_SUCCESS;
    }

    private int sessionCount() {
        return engine.lanes.stream().mapToInt(lane -> lane.sessions.size()).sum();
    }

    @Test
    void addressChannelLimitSpansAllItsConnections() throws IOException {
        installGuard(config -> config);
        startV2(settings -> settings.withChannelsOfAll(3, 100));
        V2Peer first = miner(0, FIRST_ADDRESS);
        V2Peer second = miner(0, FIRST_ADDRESS);
        openStandard(first, "addr.a");
        openStandard(first, "addr.b");
        long third = openStandard(second, "addr.c").channelId();
        assertThat(openChannelError(first)).isEqualTo(ADDRESS_FULL);
        assertThat(openChannelError(second)).isEqualTo(ADDRESS_FULL);
        V2Peer elsewhere = miner(0, SECOND_ADDRESS);
        openStandard(elsewhere, "addr.w");
        assertThat(sessionCount()).isEqualTo(4);
        second.send(new CloseChannel(third, "done"));
        openStandard(second, "addr.d");
        assertThat(openChannelError(second)).isEqualTo(ADDRESS_FULL);
    }

    @Test
    void closedConnectionReleasesItsChannelSlots() throws IOException {
        installGuard(config -> config);
        startV2(settings -> settings.withChannelsOfAll(2, 100));
        V2Peer first = miner(0, FIRST_ADDRESS);
        V2Peer second = miner(0, FIRST_ADDRESS);
        openStandard(first, "addr.a");
        openStandard(first, "addr.b");
        assertThat(openChannelError(second)).isEqualTo(ADDRESS_FULL);
        first.close();
        await().until(() -> tryOpenChannel(second));
        await().until(() -> tryOpenChannel(second));
        assertThat(openChannelError(second)).isEqualTo(ADDRESS_FULL);
    }

    @Test
    void rejectedWorkerConsumesNoChannelSlot() throws IOException {
        installGuard(config -> config);
        engine.authenticator = (user, password) -> Admission.refused("nobody");
        startV2(settings -> settings.withChannelsOfAll(1, 100));
        V2Peer peer = miner(0, FIRST_ADDRESS);
        assertThat(openChannelError(peer)).isEqualTo("unknown-user");
        engine.full = true;
        assertThat(openChannelError(peer)).isEqualTo(POOL_FULL);
        engine.full = false;
        engine.authenticator = MinerAuthenticator.everybody();
        openStandard(peer, "addr.w");
    }

    @Test
    void enforcesTotalChannelLimit() throws IOException {
        installGuard(config -> config);
        startV2(settings -> settings.withChannelsOfAll(2, 3));
        V2Peer one = miner(0, FIRST_ADDRESS);
        V2Peer other = miner(0, SECOND_ADDRESS);
        openStandard(one, "addr.a");
        openStandard(one, "addr.b");
        openStandard(other, "addr.c");
        assertThat(openChannelError(other)).isEqualTo(POOL_FULL);
    }

    @Test
    void rejectsChannelChurnAboveRateLimit() throws IOException {
        installGuard(config -> config.address(GuardedAction.CHANNEL, new RateLimit(5, 1)));
        engine.stopClock();
        startV2();
        V2Peer churning = miner(0, FIRST_ADDRESS);
        V2Peer beside = miner(0, FIRST_ADDRESS);
        for (int i = 0; i < 5; i++) {
            long id = openStandard(churning, "addr.w").channelId();
            churning.send(new CloseChannel(id, "again"));
        }
        assertThat(openChannelError(churning)).isEqualTo(TOO_FAST);
        assertThat(openChannelError(beside))
                .as("another connection of that address")
                .isEqualTo(TOO_FAST);
        assertThat(engine.counter("guard.refused.channel")).isEqualTo(2);
        openStandard(miner(0, SECOND_ADDRESS), "addr.w");
        engine.clockOffsetNs.addAndGet(2_000_000_000L);
        openStandard(churning, "addr.w");
    }

    @Test
    void exemptAddressIsBoundOnlyByTotalChannelLimit() throws IOException {
        engine.guard = new Guard(
                GuardConfig.builder()
                        .address(GuardedAction.CHANNEL, new RateLimit(1, 1))
                        .build(),
                engine.clock(),
                engine.metrics,
                event -> {});
        Sv2Config sv2 =
                Sv2Config.of(authority).withSettings(Sv2Settings.defaults().withChannelsOfAll(1, 4));
        start(limits -> limits, config -> config.sv2(sv2).exemptNetworks(List.of("127.0.0.1/32")));
        V2Peer own = miner(0);
        for (int i = 0; i < 4; i++) {
            openStandard(own, "addr.w");
        }
        assertThat(openChannelError(own)).isEqualTo(POOL_FULL);
    }

    @Test
    void channelsWithLongerExtranonceFormSeparateGroup() throws IOException {
        startV2();
        V2Peer peer = miner(0);
        var usual = openExtended(peer, "addr.w");
        peer.send(new OpenExtendedMiningChannel(1, "addr.w", 1e12f, Target.MAX, 16));
        var longer = peer.expect(OpenExtendedMiningChannelSuccess.class);
        assertThat(longer.groupChannelId()).isNotEqualTo(usual.groupChannelId());
        peer.send(new CloseChannel(longer.groupChannelId(), "bye"));
        peer.send(new UpdateChannel(longer.channelId(), 1e12f, Target.MAX));
        assertThat(peer.expect(UpdateChannelError.class).channelId()).isEqualTo(longer.channelId());
        assertThat(sessionCount()).isEqualTo(1);
    }
}
