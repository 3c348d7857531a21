package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.GossipMessage.TipProof;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.spi.RelayHost;
import io.otedama.testkit.Tags;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the headers that peers send to prove their tips, with scripted nodes and virtual time. */
class TipProofsTest {
    private static final int EASY_BITS = 0x207fffff;
    private static final PeerKey OTHER = new PeerKey("0a".repeat(32));

    private final Map<Hash256, byte[]> storedHeaders = new HashMap<>();
    private final List<LinkMessage> sent = new ArrayList<>();
    private final List<String> alarms = new ArrayList<>();
    private String closeReason = "";
    private boolean isBusy;
    private long nowNs;

    private final TipWatch watch = new TipWatch(() -> nowNs, true, true);
    private TipProofs proofs = proofs(Network.BITCOIN_REGTEST);
    private final Link link = new Link() {
        @Override
        public PeerKey peerKey() {
            return OTHER;
        }

        @Override
        public void send(LinkMessage message) {
            sent.add(message);
        }

        @Override
        public void close(String reason) {
            closeReason = reason;
        }
    };

    private final class Nodes extends ScriptedNodes {
        @Override
        public void fetch(Hash256 hash, Consumer<byte[]> callback) {
            callback.accept(isBusy ? new byte[0] : storedHeaders.getOrDefault(hash, new byte[0]));
        }
    }

    private TipProofs proofs(Network network) {
        return new TipProofs(new Nodes().context(network, Runnable::run, () -> nowNs, watch));
    }

    /** Returns the chain extended by the given number of blocks. Different times give different branches. */
    private static List<BlockHeader> grow(List<BlockHeader> chain, int blocks, int time, boolean validWork) {
        List<BlockHeader> longer = new ArrayList<>(chain);
        for (int i = 0; i < blocks; i++) {
            Hash256 previous = longer.isEmpty()
                    ? Hash256.ZERO
                    : longer.get(longer.size() - 1).hash();
            BlockHeader header;
            int nonce = 0;
            do {
                header = new BlockHeader(4, previous, Hash256.ZERO, time, EASY_BITS, nonce++);
            } while (header.target().isMetBy(header.hash()) != validWork);
            longer.add(header);
        }
        return longer;
    }

    private static Tip tip(List<BlockHeader> chain) {
        return new Tip(chain.size() - 1, chain.get(chain.size() - 1).hash());
    }

    private static TipProof proof(List<BlockHeader> chain, int from) {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        chain.subList(from, chain.size()).forEach(header -> headers.writeBytes(header.toBytes()));
        return new TipProof(chain.size() - 1, headers.toByteArray());
    }

    private void setOwnTip(List<BlockHeader> chain) {
        chain.forEach(header -> storedHeaders.put(header.hash(), header.toBytes()));
        Tip tip = tip(chain);
        watch.onOwnTip(tip);
        proofs.onOwnTip(tip);
    }

    private void setPeerTip(List<BlockHeader> chain) {
        watch.onTip(OTHER, tip(chain));
        proofs.onTip(link, tip(chain));
    }

    private void alarm() {
        nowNs += TimeUnit.MINUTES.toNanos(TipWatch.ALERT_AFTER_MINUTES);
        watch.raiseAlarms(new RelayHost() {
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
                return "";
            }

            @Override
            public int feeBasisPoints() {
                return 0;
            }

            @Override
            public void alarm(String subject, String detail) {
                alarms.add(subject + ": " + detail);
            }
        });
    }

    @Test
    @Tag(Tags.SLOW)
    void sendsHeadersAsFarBackAsPeerNeeds() {
        List<BlockHeader> chain = grow(List.of(), 150, 1, true);
        proofs.onOpen(link);
        assertThat(sent).isEmpty();
        setOwnTip(chain);
        assertThat(sent).usingRecursiveFieldByFieldElementComparator().containsExactly(proof(chain, 150 - 32));
        setPeerTip(chain.subList(0, 100));
        assertThat(sent).hasSize(2);
        assertThat(((TipProof) sent.get(1)).headers())
                .isEqualTo(proof(chain, 99 - 6).headers());
        List<BlockHeader> longer = grow(chain, 1, 1, true);
        setOwnTip(longer);
        assertThat(((TipProof) sent.get(2)).headers())
                .isEqualTo(proof(longer, 149 - 6).headers());
    }

    @Test
    void peerTipIsProvenOnceItsHeadersConnectToKnownBlock() {
        List<BlockHeader> chain = grow(List.of(), 50, 1, true);
        setOwnTip(chain);
        proofs.onOpen(link);
        List<BlockHeader> longer = grow(chain, 5, 1, true);
        setPeerTip(longer);
        assertThat(watch.provenTip(OTHER)).isEmpty();
        assertThat(watch.describeTip(OTHER)).isEqualTo("it claims to be at block 54, without proof");
        alarm();
        assertThat(watch.lastingDifference(OTHER).orElseThrow())
                .contains("claims, without proof, that it builds on block 54");
        proofs.onProof(link, proof(longer, 52)); // This proof starts from block 51, which this pool does not have.
        assertThat(watch.provenTip(OTHER)).isEmpty();
        alarm();
        assertThat(alarms).isEmpty();

        proofs.onProof(link, proof(longer, 50));
        assertThat(watch.provenTip(OTHER).map(Tip::height)).contains(54);
        assertThat(watch.provenTip(OTHER).map(Tip::hash)).contains(tip(longer).hash());
        assertThat(watch.describeTip(OTHER)).isEqualTo("5 blocks ahead");
        alarm();
        assertThat(alarms).singleElement().asString().startsWith("pool 0a0a0a0a: pool 0a0a0a0a builds on block 54");
        assertThat(closeReason).isEmpty();
    }

    @Test
    void headersRevealSplitThatPredatesLink() {
        List<BlockHeader> common = grow(List.of(), 40, 1, true);
        setOwnTip(grow(common, 10, 1, true));
        proofs.onOpen(link);
        List<BlockHeader> other = grow(common, 10, 2, true);
        setPeerTip(other);
        proofs.onProof(link, proof(other, 20));
        alarm();
        assertThat(alarms).singleElement().asString().contains("the chain has split at or before block 40");
    }

    @Test
    void closesLinkOnHeadersWithoutProofOfWork() {
        List<BlockHeader> chain = grow(List.of(), 10, 1, true);
        setOwnTip(chain);
        proofs.onOpen(link);
        List<BlockHeader> withoutWork = grow(chain, 1, 1, false);
        setPeerTip(withoutWork);
        proofs.onProof(link, proof(withoutWork, 5));
        assertThat(closeReason).contains("without valid proof of work");
        assertThat(watch.provenTip(OTHER)).isEmpty();
    }

    /** The proof of work may use another algorithm, or be in the header of a parent chain. */
    @ParameterizedTest
    @ValueSource(strings = {"digibyte-regtest", "dogecoin-regtest"})
    void keepsLinkWhenChainProofOfWorkCannotBeCheckedFromHeader(String chain) {
        proofs = proofs(Network.named(chain).orElseThrow());
        List<BlockHeader> blocks = grow(List.of(), 10, 1, true);
        setOwnTip(blocks);
        proofs.onOpen(link);
        List<BlockHeader> longer = grow(blocks, 1, 1, false);
        setPeerTip(longer);
        proofs.onProof(link, proof(longer, 5));
        assertThat(closeReason).isEmpty();
    }

    @Test
    void ignoresHeadersBeforeGap() {
        List<BlockHeader> chain = grow(List.of(), 10, 1, true);
        setOwnTip(chain);
        proofs.onOpen(link);
        List<BlockHeader> longer = grow(chain, 5, 1, true);
        setPeerTip(longer);
        ByteArrayOutputStream gap = new ByteArrayOutputStream();
        List.of(longer.get(8), longer.get(9), longer.get(13), longer.get(14))
                .forEach(header -> gap.writeBytes(header.toBytes()));
        proofs.onProof(link, new TipProof(14, gap.toByteArray()));
        assertThat(watch.provenTip(OTHER)).isEmpty();
        gap.reset();
        gap.writeBytes(longer.get(2).toBytes());
        gap.writeBytes(proof(longer, 9).headers());
        proofs.onProof(link, new TipProof(14, gap.toByteArray()));
        assertThat(watch.provenTip(OTHER).map(Tip::height)).contains(14);
        assertThat(closeReason).isEmpty();
    }

    @Test
    void proofHasNoGapAfterManyBlocksAtOnce() {
        List<BlockHeader> chain = grow(List.of(), 150, 1, true);
        setOwnTip(chain.subList(0, 50));
        proofs.onOpen(link);
        setOwnTip(chain);
        assertThat(((TipProof) sent.get(1)).headers())
                .isEqualTo(proof(chain, 49 - 6).headers());
        List<BlockHeader> other = grow(chain.subList(0, 100), 60, 2, true);
        setOwnTip(other);
        proofs.onOpen(link);
        byte[] headers = ((TipProof) sent.get(sent.size() - 1)).headers();
        assertThat(headers)
                .isEqualTo(
                        proof(other, 160 - headers.length / BlockHeader.BYTES).headers());
    }

    @Test
    void retriesBusyNode() {
        List<BlockHeader> chain = grow(List.of(), 10, 1, true);
        proofs.onOpen(link);
        setOwnTip(chain);
        sent.clear();
        List<BlockHeader> longer = grow(chain, 1, 1, true);
        isBusy = true;
        setOwnTip(longer);
        proofs.tick();
        assertThat(sent).isEmpty();
        isBusy = false;
        proofs.tick();
        assertThat(sent).hasSize(1);
    }

    @Test
    void tipOnOwnChainNeedsNoProof() {
        List<BlockHeader> chain = grow(List.of(), 50, 1, true);
        setOwnTip(chain);
        setPeerTip(chain.subList(0, 30));
        assertThat(watch.provenTip(OTHER).map(Tip::height)).contains(29);
        alarm();
        assertThat(alarms).singleElement().asString().contains("its node may have stalled");
    }
}
