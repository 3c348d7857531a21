package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.Job;
import io.otedama.job.JobFactory;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.stratum.proxy.EdgeProxy;
import io.otedama.stratum.proxy.ProxyConfig;
import io.otedama.stratum.proxy.UpstreamAddress;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.SetupFlags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * When a chain requires a larger coinbase than some firmware supports, those miners are notified and disconnected while
 * all others keep mining.
 */
class LargeCoinbaseTest extends V2ServerTest {
    private static final byte[] SCRIPT = Hex.decode("76a914" + "fe".repeat(20) + "88ac");
    private static final String SMALL_COINBASE_AGENT = "NerdMinerV2/1.8";
    private static final String LARGE_COINBASE_AGENT = "whatsminer/v1";
    private static final String ERROR_CODE = "coinbase-too-large-for-firmware";
    private static final String NOTIFY = "mining.notify\",\"params";
    private static final String SUBSCRIBE = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[\"%s\"]}";
    private static final String AUTHORIZE = "{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"rig\",\"x\"]}";

    private final JobFactory factory = new JobFactory(
            new ExtranonceLayout(4, 4, 0, 0), SCRIPT, "", (value, kind, budget) -> CoinbaseSplit.POOL_ONLY, s -> {}, 1);

    /**
     * Returns a job with the given number of required payees, at 34 bytes each. Thirty exceed the limit for unknown
     * firmware.
     */
    private Job job(int payees) {
        BlockTemplate template = BlockTemplate.builder()
                .height(100)
                .previousBlock(Hash256.ZERO)
                .bits(0x1d00ffff)
                .minTime(1_700_000_000)
                .curTime(1_700_000_000)
                .coinbaseValue(5_000_000_000L)
                .requiredPayments(Collections.nCopies(payees, new BlockTemplate.Payment(1, SCRIPT)))
                .build();
        return factory.make(template, Purpose.NEW_BLOCK, 1_700_000_000);
    }

    private static MinerSocket logIn(MinerSocket miner, String userAgent) throws IOException {
        return miner.send(SUBSCRIBE.formatted(userAgent)).send(AUTHORIZE);
    }

    /** Reads up to the next line that contains the text, asserting that no job arrives before it. */
    private static String readUpTo(MinerSocket miner, String text) throws IOException {
        String line = miner.read();
        while (line != null && !line.contains(text)) {
            assertThat(line).doesNotContain(NOTIFY);
            line = miner.read();
        }
        assertThat(line).as(text).isNotNull();
        return String.valueOf(line);
    }

    @Test
    void v1LoginIsRejectedWithCoinbaseSizeAndFirmwareLimit() throws IOException {
        engine.job = job(5);
        start();

        assertThat(readUpTo(logIn(connect(), SMALL_COINBASE_AGENT), "\"id\":2"))
                .contains("[24,", "coinbase of 278 bytes", "accept 250");
        readUpTo(connect().send(AUTHORIZE).send(SUBSCRIBE.formatted(SMALL_COINBASE_AGENT)), "coinbase of 278 bytes");
        readUpTo(logIn(connect(), "unheard-of/1"), NOTIFY);
    }

    @Test
    void v1SuperblockDisconnectsOnlyMinersWithSmallerLimit() throws IOException {
        engine.job = job(5);
        start();
        MinerSocket usual = logIn(connect(), "Antminer S19/1");
        MinerSocket large = logIn(connect(), LARGE_COINBASE_AGENT);
        readUpTo(usual, NOTIFY);
        readUpTo(large, NOTIFY);

        engine.publish(job(30));

        readUpTo(large, NOTIFY);
        assertThat(readUpTo(usual, "client.show_message")).contains("accept 750");
        assertThat(usual.read()).isNull();
        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("'rig'") && line.contains("accept 750"));
    }

    @Test
    void v2ClosesOnlyExtendedChannels() throws IOException {
        engine.job = job(0);
        startV2();
        V2Peer extended = miner(0);
        long channel = openExtended(extended, "rig").channelId();
        firstExtendedJob(extended);
        V2Peer standard = miner(SetupFlags.REQUIRES_STANDARD_JOBS);
        openStandard(standard, "rig");
        firstStandardJob(standard);

        engine.publish(job(30));

        assertThat(extended.expect(CloseChannel.class)).isEqualTo(new CloseChannel(channel, ERROR_CODE));
        extended.send(new OpenExtendedMiningChannel(2, "rig", 1e12f, Target.MAX, 4));
        assertThat(extended.expect(OpenMiningChannelError.class).errorCode()).isEqualTo(ERROR_CODE);
        standard.expect(NewMiningJob.class);
    }

    @Test
    void bitaxeOnAnExtendedChannelGetsALargerCoinbaseIfTheJobHasNoOther() throws IOException {
        engine.job = job(100);
        startV2();
        V2Peer bitaxe = bitaxe();
        long channel = openExtended(bitaxe, "rig").channelId();
        firstExtendedJob(bitaxe);

        engine.publish(job(200));

        assertThat(bitaxe.expect(CloseChannel.class)).isEqualTo(new CloseChannel(channel, ERROR_CODE));
    }

    @Test
    void operatorIsToldOnceThatOlderBitaxesMayDropALargerCoinbase() throws IOException {
        engine.job = job(5);
        startV2();
        V2Peer first = bitaxe();
        openExtended(first, "small");
        firstExtendedJob(first);
        assertThat(logged.list).noneMatch(event -> event.getFormattedMessage().contains("2.15"));

        engine.publish(job(100));
        first.expect(NewExtendedMiningJob.class);
        V2Peer second = bitaxe();
        openExtended(second, "later");
        firstExtendedJob(second);

        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("2.15"))
                .singleElement()
                .asString()
                .contains("'small'", "Stratum V1");
    }

    private V2Peer bitaxe() throws IOException {
        V2Peer bitaxe = peer("127.0.0.1")
                .send(out -> new SetupConnection(0, 2, 2, 0, "", 0, "bitaxe", "BM1370", "", "").encode(out));
        bitaxe.expect(SetupConnectionSuccess.class);
        return bitaxe;
    }

    @Test
    void minerBehindEdgeProxyIsAlsoNotified() throws IOException {
        engine.job = job(0);
        UpstreamAddress pool =
                new UpstreamAddress("127.0.0.1", startV2().localAddress().getPort(), authority.publicKey());
        EdgeProxy proxy = closeAfterTest(new EdgeProxy(
                ProxyConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), List.of(pool))));
        proxy.start();
        MinerSocket small = logIn(closeAfterTest(new MinerSocket(proxy.localAddress())), SMALL_COINBASE_AGENT);
        MinerSocket large = logIn(closeAfterTest(new MinerSocket(proxy.localAddress())), "bitaxe/BM1370/v2.14.2");
        readUpTo(small, NOTIFY);
        readUpTo(large, NOTIFY);

        engine.publish(job(30));

        readUpTo(large, NOTIFY);
        assertThat(readUpTo(small, "client.show_message")).contains(ERROR_CODE);
        assertThat(small.read()).isNull();
        assertThat(readUpTo(
                        logIn(closeAfterTest(new MinerSocket(proxy.localAddress())), SMALL_COINBASE_AGENT), "\"id\":2"))
                .contains(ERROR_CODE);
    }
}
