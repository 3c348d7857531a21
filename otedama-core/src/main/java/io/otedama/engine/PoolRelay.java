package io.otedama.engine;

import io.otedama.PoolState;
import io.otedama.block.BlockSubmission;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.payout.PayoutTerms;
import io.otedama.pow.ProofOfWork;
import io.otedama.security.detect.AlarmKind;
import io.otedama.snapshot.BooksStart;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinNode;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.RelayHost;
import io.otedama.traits.FamilyTraits;
import io.otedama.traits.FamilyTraits.Feature;
import io.otedama.watch.AttackWatch;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts the optional block relay to peer pools, and supplies it with this pool's readiness, miner count and fee. */
final class PoolRelay implements RelayHost {
    private final @Nullable BlockRelay relay;
    private final PoolSetup settings;
    private final PoolHealthCheck health;
    private final AttackWatch alarms;
    private final @Nullable PayoutTerms terms;

    /**
     * Blocks offered before the node responded. If there are any, the relay is already running. Starting thread only.
     */
    private Set<Hash256> offered = Set.of();

    PoolRelay(PoolSetup settings, PoolHealthCheck health, AttackWatch alarms) {
        this.relay = settings.relay;
        this.settings = settings;
        this.health = health;
        this.alarms = alarms;
        this.terms = settings.config.payout();
    }

    @Override
    public boolean takesMiners() {
        return health.report(PoolState.RUNNING, true).ready();
    }

    @Override
    public int miners() {
        return health.connections();
    }

    @Override
    public String payout() {
        return terms == null ? "" : terms.scheme();
    }

    /** Returns the fee plus the donation: everything deducted before miners are credited. */
    @Override
    public int feeBasisPoints() {
        return terms == null ? 0 : terms.feeBasisPoints() + terms.donationBasisPoints();
    }

    @Override
    public void alarm(String subject, String detail) {
        alarms.raise(AlarmKind.CHAIN_DIFFERENCE, subject, detail);
    }

    /**
     * Offers peer pools the blocks that a previous run could not submit. This happens before the node is contacted,
     * since it may still be down; the chain is taken from the journal.
     */
    void offerUnsubmittedBlocks(CoinNode node, ErrorHandler errors) {
        List<FoundBlock> unsubmitted =
                relay == null ? List.of() : BlockSubmission.leftIn(settings.blockDirectory(), errors);
        Network chain = unsubmitted.isEmpty() || settings.network != null
                ? settings.network
                : BooksStart.chainOf(settings.journal, settings.ledgerStore).orElse(null);
        if (relay == null || unsubmitted.isEmpty() || chain == null) {
            return;
        }
        ProofOfWork pow = settings.algorithm(chain);
        attach(node, chain.rules().algorithms().contains(pow.name()) ? chain.minedWith(pow.name()) : chain, pow);
        relay.start();
        unsubmitted.forEach(relay::onFound);
        offered = unsubmitted.stream().map(FoundBlock::hash).collect(Collectors.toUnmodifiableSet());
    }

    void attach(CoinNode node, Network chain, ProofOfWork pow) {
        if (relay != null && !FamilyTraits.of(chain).supports(Feature.BLOCK_RELAY)) {
            throw new ConfigurationException(
                    "relay", "cannot relay blocks of " + chain.name() + ", which are not Bitcoin-style", "Remove it");
        }
        if (relay != null && offered.isEmpty()) {
            relay.host(this);
            relay.attach(node, chain);
            settings.merged.forEach(
                    coin -> relay.attachMerged(coin.node(), coin.chain().minedWith(pow.name())));
            health.add(relay::health);
        }
    }

    void start(BlockSubmission submission) {
        if (relay != null) {
            Set<Hash256> alreadyOffered = offered;
            if (alreadyOffered.isEmpty()) {
                relay.start();
            }
            submission.relayTo(block -> {
                if (!alreadyOffered.contains(block.hash())) {
                    relay.onFound(block);
                }
            });
        }
    }
}
