package io.otedama.p2p;

import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.p2p.gossip.Gossip;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.service.OfferBook;
import io.otedama.p2p.service.OfferBook.Judgement;
import io.otedama.p2p.service.OwnOffer;
import io.otedama.p2p.wire.GossipMessage;
import io.otedama.p2p.wire.GossipMessage.News;
import io.otedama.p2p.wire.GossipMessage.TipProof;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.security.RepeatLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Handles peer messages other than directly relayed blocks: gossip of fallback offers and of other peers' blocks, and
 * the headers that prove a peer's tip. Not thread-safe.
 */
final class PeerMessages implements BlockExchange.Spreading {
    private final Gossip gossip;
    private final OfferBook offers;
    private final OwnOffer own;
    private final TipProofs proofs;
    private final RepeatLog log = new RepeatLog(LoggerFactory.getLogger(PeerMessages.class));

    PeerMessages(ProtocolContext world, OfferBook offers, OwnOffer own, TipProofs proofs) {
        this.gossip = new Gossip(world);
        this.offers = offers;
        this.own = own;
        this.proofs = proofs;
    }

    void onOpen(Link link) {
        proofs.onOpen(link);
        gossip.join(new Contact(link.member(), "", 0));
        offers.onLink(link.member(), true);
        offers.records().forEach(record -> link.send(new News(record)));
        SignedRecord offer = own.current();
        if (offer != null) {
            link.send(new News(offer));
        }
    }

    /**
     * Handles a closed link.
     *
     * @param last whether it was the last link to this peer
     */
    void onClosed(Link link, boolean last) {
        proofs.onClosed(link);
        if (last) {
            gossip.leave(link.member());
            offers.onLink(link.member(), false);
        }
    }

    void onMessage(Link from, LinkMessage message) {
        if (message instanceof News news) {
            onNews(from, news);
        } else if (message instanceof TipProof proof) {
            proofs.onProof(from, proof);
        } else if (message instanceof Tip tip) {
            proofs.onTip(from, tip);
        } else if (message instanceof GossipMessage other) {
            gossip.onMessage(from.member(), other);
        } else if (message
                instanceof
                CompactBlock block) { // Only records the block as received; {@code BlockExchange} validates it.
            var unused = gossip.receive(from.member(), Sha256d.of(block.header()));
        }
    }

    private void onNews(Link from, News news) {
        Hash256 id = news.id();
        if (gossip.receive(from.member(), id)) {
            own.heard(news.record());
            Judgement judgement = offers.judge(news.record());
            if (judgement == Judgement.NEW) {
                gossip.spread(id, news, from.member());
            } else {
                gossip.drop(id);
            }
            if (judgement == Judgement.WRONG_TIME
                    && news.record().key().equals(from.member().text())) {
                String pool = "pool " + from.member().shortText();
                log.warn(
                        pool,
                        pool + " is not shown to miners as a fallback: its clock differs from this pool's by minutes;"
                                + " synchronize both clocks");
            }
            if (judgement == Judgement.FORGED) {
                from.close("it forwarded a record with an invalid signature");
            }
        }
    }

    @Override
    public void passOver(CompactBlock block) {
        gossip.drop(Sha256d.of(block.header()));
    }

    @Override
    public void spread(CompactBlock block, @Nullable PeerKey from) {
        Hash256 id = Sha256d.of(block.header());
        if (from == null) {
            gossip.sent(id, block);
        } else {
            gossip.spread(id, block, from);
        }
    }

    /** Called periodically: advances the tip proofs, and gossips this pool's own offer when a new one is due. */
    void tick() {
        proofs.tick();
        SignedRecord offer = own.next();
        if (offer != null) {
            News news = new News(offer);
            gossip.spread(news.id(), news, null);
        }
    }

    /** Announces immediately to the peers that this pool is shutting down. */
    void drain() {
        own.drain();
        tick();
    }
}
