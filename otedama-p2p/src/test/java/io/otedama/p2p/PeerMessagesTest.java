package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.link.TestMemory;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.service.OfferBook;
import io.otedama.p2p.service.OwnOffer;
import io.otedama.p2p.wire.GossipMessage.GossipRecord;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.ServiceOffer;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.spi.RelayHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests what a pool announces about itself to its peers, without a network. */
class PeerMessagesTest {
    private static final String STRATUM_URL = "stratum+tcp://pool-a.example:3333";

    private final List<ServiceOffer> offered = new ArrayList<>();
    private final TlsIdentity identity = TlsIdentity.create();
    private final PeerKey other = TlsIdentity.create().key();
    private final Random random = new Random(1);

    private final ProtocolContext context = new ProtocolContext() {
        @Override
        public long nowMs() {
            return 0;
        }

        @Override
        public RandomGenerator random() {
            return random;
        }

        @Override
        public void scheduleAfter(long delayMs, Runnable task) {}

        @Override
        public void send(Contact to, LinkMessage message) {
            if (message instanceof GossipRecord news) {
                offered.add(ServiceOffer.of(news.record().body()));
            }
        }
    };

    private final Link link = new Link() {
        @Override
        public PeerKey peerKey() {
            return other;
        }

        @Override
        public void send(LinkMessage message) {}

        @Override
        public void close(String reason) {}
    };

    private static final class Host implements RelayHost {
        @Override
        public boolean takesMiners() {
            return true;
        }

        @Override
        public int miners() {
            return 0;
        }

        @Override
        public String payout() {
            return "solo";
        }

        @Override
        public int feeBasisPoints() {
            return 0;
        }

        @Override
        public void alarm(String subject, String detail) {}
    }

    @Test
    void offerFromBeforeRestartIsSupersededByHigherNumber() {
        Hash256 scope = ServiceOffer.scope(Network.BITCOIN_REGTEST.genesis(), "");
        PeerMessages peerMessages = new PeerMessages(
                context,
                new OfferBook(Set.of(other), scope, System::currentTimeMillis),
                new OwnOffer(identity, scope, new Host(), () -> List.of(STRATUM_URL), 10, System::currentTimeMillis),
                new TipProofs(new ScriptedNodes().context(Network.BITCOIN_REGTEST, Runnable::run, () -> 0)),
                TestMemory.standard());
        peerMessages.onOpen(link);
        peerMessages.tick();
        assertThat(offered).hasSize(1);
        long ahead = offered.get(0).number() + 3_000_000; // This number came from a clock that was ahead.
        ServiceOffer early = new ServiceOffer(ahead, ahead, scope, true, 0, 0, "solo", List.of(STRATUM_URL));
        peerMessages.onMessage(link, new GossipRecord(identity.sign(SignedRecord.SERVICE, early.toBody())));
        peerMessages.tick();
        assertThat(offered).hasSize(2);
        assertThat(offered.get(1).number()).isGreaterThan(ahead);
    }
}
