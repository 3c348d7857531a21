package io.otedama.p2p;

import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.internal.Log;
import io.otedama.p2p.gossip.Gossip;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.PeerMemory;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.service.OfferBook;
import io.otedama.p2p.service.OfferBook.Disposition;
import io.otedama.p2p.service.OwnOffer;
import io.otedama.p2p.wire.GossipMessage;
import io.otedama.p2p.wire.GossipMessage.GossipRecord;
import io.otedama.p2p.wire.GossipMessage.TipProof;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.security.RepeatLog;
import org.jspecify.annotations.Nullable;

/**
 * Handles peer messages other than directly relayed blocks: gossip of fallback offers and of other peers' blocks, and
 * the headers that prove a peer's tip. Not thread-safe.
 */
final class PeerMessages implements BlockExchange.Forwarder {
    private final Gossip gossip;
    private final OfferBook offers;
    private final OwnOffer ownOffer;
    private final TipProofs proofs;
    private final RepeatLog log = new RepeatLog(Log.of(PeerMessages.class));

    PeerMessages(ProtocolContext context, OfferBook offers, OwnOffer ownOffer, TipProofs proofs, PeerMemory memory) {
        this.gossip = new Gossip(context, memory);
        this.offers = offers;
        this.ownOffer = ownOffer;
        this.proofs = proofs;
    }

    void onOpen(Link link) {
        proofs.onOpen(link);
        gossip.join(new Contact(link.peerKey(), "", 0));
        offers.setConnected(link.peerKey(), true);
        offers.records().forEach(record -> link.send(new GossipRecord(record)));
        SignedRecord offer = ownOffer.current();
        if (offer != null) {
            link.send(new GossipRecord(offer));
        }
    }

    /**
     * Handles a closed link.
     *
     * @param wasLastLink whether it was the last link to this peer
     */
    void onClosed(Link link, boolean wasLastLink) {
        proofs.onClosed(link);
        if (wasLastLink) {
            gossip.leave(link.peerKey());
            offers.setConnected(link.peerKey(), false);
        }
    }

    void onMessage(Link from, LinkMessage message) {
        if (message instanceof GossipRecord announcements) {
            onGossipRecord(from, announcements);
        } else if (message instanceof TipProof proof) {
            proofs.onProof(from, proof);
        } else if (message instanceof Tip tip) {
            proofs.onTip(from, tip);
        } else if (message instanceof GossipMessage other) {
            gossip.onMessage(from.peerKey(), other);
        } else if (message instanceof CompactBlock block) {
            // Only records the block as received; {@code BlockExchange} validates it.
            var unused = gossip.receive(from.peerKey(), Sha256d.of(block.header()));
        }
    }

    private void onGossipRecord(Link from, GossipRecord announcements) {
        Hash256 id = announcements.id();
        if (gossip.receive(from.peerKey(), id)) {
            ownOffer.onRecord(announcements.record());
            Disposition result = offers.receive(announcements.record());
            if (result == Disposition.NEW) {
                gossip.spread(id, announcements, from.peerKey());
            } else {
                gossip.drop(id);
            }
            if (result == Disposition.WRONG_TIME
                    && announcements.record().key().equals(from.peerKey().text())) {
                String peerName = "pool " + from.peerKey().shortText();
                log.warn(
                        peerName,
                        peerName
                                + " is not shown to miners as a fallback: its clock differs from this pool's by minutes;"
                                + " synchronize both clocks");
            }
            if (result == Disposition.FORGED) {
                from.close("it forwarded a record with an invalid signature");
            }
        }
    }

    @Override
    public void ignore(CompactBlock block) {
        gossip.drop(Sha256d.of(block.header()));
    }

    @Override
    public void forward(CompactBlock block, @Nullable PeerKey from) {
        Hash256 id = Sha256d.of(block.header());
        if (from == null) {
            gossip.markSent(id, block);
        } else {
            gossip.spread(id, block, from);
        }
    }

    /** Called periodically: advances the tip proofs, and gossips this pool's own offer when a new one is due. */
    void tick() {
        proofs.tick();
        SignedRecord offer = ownOffer.next();
        if (offer != null) {
            GossipRecord announcements = new GossipRecord(offer);
            gossip.spread(announcements.id(), announcements, null);
        }
    }

    /** Announces immediately to the peers that this pool is shutting down. */
    void drain() {
        ownOffer.drain();
        tick();
    }
}
