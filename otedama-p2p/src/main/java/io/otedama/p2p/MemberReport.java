package io.otedama.p2p;

import io.otedama.health.HealthCode;
import io.otedama.p2p.link.LinkFailures;
import io.otedama.p2p.link.Links;
import io.otedama.p2p.link.Member;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.Optional;

/**
 * The state of one peer pool, and its health.
 *
 * @param hasLinkWarning whether the state's detail is about the open link, rather than the peer's chain
 */
record MemberReport(MemberState state, boolean hasLinkWarning) {
    static MemberReport of(Member member, Links links, TipWatch tips) {
        return of(member, links.linkTo(member.key()) != null, links.failures(), tips);
    }

    static MemberReport of(Member member, boolean linked, LinkFailures failures, TipWatch tips) {
        PeerKey key = member.key();
        Optional<String> warning = linked ? failures.warning(key) : Optional.empty();
        Optional<String> problem = linked ? warning.or(() -> tips.lastingDifference(key)) : Optional.empty();
        Optional<Tip> proven = tips.provenTip(key);
        MemberState state = new MemberState(
                key.text(),
                key.shortText(),
                member.host() == null ? "" : member.host() + ":" + member.port(),
                linked,
                proven.map(Tip::height).orElse(-1),
                proven.map(tip -> tip.hash().toString()).orElse(""),
                linked ? problem.orElseGet(() -> tips.describeTip(key)) : failures.lastFailure(member),
                linked && problem.isEmpty());
        return new MemberReport(state, warning.isPresent());
    }

    /** Returns the combined health of all peer pools. */
    static ComponentHealth health(String name, List<MemberReport> all) {
        long connected = all.stream().filter(member -> member.state.linked()).count();
        String detail = all.stream()
                .filter(member -> !member.state.well())
                .map(member -> member.health().detail())
                .findFirst()
                .orElse("connected to " + connected + " of " + all.size() + " peer pools");
        boolean well = all.stream().allMatch(member -> member.state.well());
        ComponentHealth health = well ? ComponentHealth.up(name, detail) : ComponentHealth.degraded(name, detail);
        health = health.with("members", all.size()).with("linked", connected);
        for (MemberReport member : all) {
            health = health.with(member.health());
        }
        return health;
    }

    ComponentHealth health() {
        ComponentHealth health = verdict("pool " + state.name());
        health = state.height() < 0 ? health : health.with("height", state.height());
        return state.block().isEmpty() ? health : health.with("block", state.block());
    }

    private ComponentHealth verdict(String name) {
        if (state.well()) {
            return ComponentHealth.up(name, "linked, " + state.detail());
        }
        if (state.linked() && !hasLinkWarning) {
            return ComponentHealth.degraded(name, state.detail())
                    .dueTo(
                            HealthCode.PEER_ON_OTHER_CHAIN,
                            "Compare the best blocks of both nodes with a block explorer, and upgrade the daemon that differs.");
        }
        return ComponentHealth.degraded(name, (state.linked() ? "" : "no link with " + name + ": ") + state.detail())
                .dueTo(
                        HealthCode.PEER_DISCONNECTED,
                        "Check that it is running, and that each pool has the other's address and key. If two pools use"
                                + " one key, only one of them can connect: stop the other, delete its federation.key and any"
                                + " copy in key-copies/, and send its new key to the peers.");
    }
}
