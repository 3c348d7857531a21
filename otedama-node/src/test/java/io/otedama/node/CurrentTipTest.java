package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Backoff;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The long poll names the tip that the pool knows, so that a block between two calls is not missed. */
class CurrentTipTest {
    private static final String LONG_POLL = "waitfornewblock";

    private final FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
    private final CoinDaemon daemon = new CoinDaemon(
            fake.endpoint(),
            NodeTiming.DEFAULT,
            new ChainGuard(null, null),
            new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(1), 0, new SplittableRandom(1)),
            PoolClock.system());
    private final Hash256 known = fake.chain().tip();

    /** The second parameter of each call; empty where there was none. */
    private final List<String> namedTips = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        daemon.close();
        fake.close();
    }

    private FakeNode.Reply respondAtOnce(JsonNode request) {
        namedTips.add(request.at("/params/1").asText());
        return FakeNode.reply(request, 200, Map.of("hash", fake.chain().tip().toString()), null);
    }

    /** A daemon responds to a surplus parameter with the method's help, as error -1. */
    private FakeNode.Reply respondLikeAnOlderDaemon(JsonNode request) {
        FakeNode.Reply reply = respondAtOnce(request);
        if (request.path("params").size() > 1) {
            throw new FakeNode.RpcError(-1, "waitfornewblock ( timeout )");
        }
        return reply;
    }

    @Test
    void namesTheKnownTip() {
        fake.fault(LONG_POLL, this::respondAtOnce);

        assertThat(daemon.pollTipChange(known)).isFalse();

        assertThat(namedTips).containsExactly(known.toString());
    }

    /** Otherwise the calls would follow each other without a pause while the daemon's templates lag behind its tip. */
    @Test
    void waitsOnATipThatItHasAlreadyReported() {
        fake.fault(LONG_POLL, this::respondAtOnce);
        fake.chain().mine(1);

        assertThat(daemon.pollTipChange(known)).isTrue();
        assertThat(daemon.pollTipChange(known)).isTrue();

        assertThat(namedTips)
                .containsExactly(known.toString(), fake.chain().tip().toString());
    }

    @Test
    void anOlderDaemonIsOfferedTheTipOnceUntilItRestarts() {
        fake.fault(LONG_POLL, this::respondLikeAnOlderDaemon);
        fake.chain().mine(1);
        Hash256 next = fake.chain().tip();

        assertThat(daemon.pollTipChange(known)).isTrue();
        assertThat(daemon.pollTipChange(next)).isFalse();
        daemon.onReachableAgain();
        assertThat(daemon.pollTipChange(next)).isFalse();

        assertThat(namedTips).containsExactly(known.toString(), "", "", next.toString(), "");
    }

    @Test
    void aFailureOfBothFormsDoesNotGiveUpTheTip() {
        fake.fault(LONG_POLL, FakeNode.error(-1, "failed"));
        assertThat(daemon.pollTipChange(known)).isFalse();
        fake.fault(LONG_POLL, this::respondAtOnce);

        assertThat(daemon.pollTipChange(known)).isFalse();

        assertThat(namedTips).containsExactly(known.toString());
    }
}
