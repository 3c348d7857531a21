package io.otedama.node;

import io.otedama.chain.ChainRules;
import io.otedama.chain.DaemonNeeds.Upgrade;
import io.otedama.chain.DaemonVersion;
import io.otedama.chain.Network;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether a daemon knows all rules of its chain, now and in the next weeks: an older one can follow a branch that others refuse, and
 * give work on it. Its version is asked once, and judged whenever somebody wants to know. Immutable.
 *
 * @deprecated public for the pool's own modules alone; the health of a node names a daemon that is too old
 */
@Deprecated(forRemoval = true)
public final class DaemonAge {
    /** An upgrade is told so long before. */
    private static final int NOTICE_DAYS = 42;

    /** eCash needs a new daemon each half year: an older file cannot know of the next. */
    private static final int KNOWN_MONTHS = 6;

    /** No later day is believed of the system's clock. The build sets it, so that no test depends on the calendar. */
    private static final LocalDate LAST_DAY = LocalDate.parse(System.getProperty("otedama.lastDay", "9999-12-31"));

    /** What can be the matter, the worst first. */
    public enum Kind {
        TOO_OLD("a node is too old for its network", "Install a newer version of the coin daemon"),
        SOON_TOO_OLD("a node will soon be too old for its network", "Install a newer version of the coin daemon"),
        NOT_KNOWN(
                "the file of a chain is too old",
                "Take the chain's file out of the jar of the newest release, or copy it and bring it up to date by the"
                        + " daemon's release notes; put it beside pool.yaml, and start the pool anew");

        private final String cause;
        private final String remedy;

        Kind(String cause, String remedy) {
            this.cause = cause;
            this.remedy = remedy;
        }

        public String remedy() {
            return remedy;
        }

        /** That health with this as its cause. */
        public ComponentHealth explain(ComponentHealth health) {
            return health.because(cause, remedy + ".");
        }
    }

    /**
     * What speaks against a daemon.
     *
     * @param problem the rest of a sentence about it
     */
    public record Doubt(Kind kind, String problem) {}

    private final Network network;
    private final @Nullable DaemonVersion version;
    private final int askedAtHeight;

    private DaemonAge(Network network, @Nullable DaemonVersion version, int askedAtHeight) {
        this.askedAtHeight = askedAtHeight;
        this.network = network;
        this.version = version;
    }

    /**
     * Asks a daemon of a main network for its version.
     *
     * @throws io.otedama.error.NodeException when it does not answer
     */
    public static DaemonAge of(CoinRpc rpc, Network network) {
        boolean matters = network.rules().oldestDaemon() != null && !network.test();
        boolean byHeight =
                matters && rules(network).needs().coming().stream().anyMatch(upgrade -> upgrade.day() == null);
        return new DaemonAge(
                network,
                matters ? rpc.version().orElse(null) : null,
                byHeight ? rpc.chainState().height() : 0);
    }

    /**
     * Asks a daemon, and judges it today; null when nothing speaks against it.
     *
     * @throws io.otedama.error.NodeException when it does not answer
     */
    public static @Nullable Doubt doubt(CoinRpc rpc, Network network) {
        return of(rpc, network).at(0, PoolClock.system());
    }

    /**
     * Why a daemon is too old, as the rest of a sentence about it; empty when it is not, when it does not tell, and on test networks.
     *
     * @throws io.otedama.error.NodeException when it does not answer
     */
    public static String problem(CoinRpc rpc, Network network) {
        Doubt doubt = doubt(rpc, network);
        return doubt != null && doubt.kind() == Kind.TOO_OLD ? doubt.problem() : "";
    }

    /** Of the newest file that the process knows of this chain. */
    private static ChainRules rules(Network network) {
        return Network.named(network.name())
                .filter(newest -> newest.id().equals(network.id())
                        && newest.rules().needs().checked() != null)
                .orElse(network)
                .rules();
    }

    /**
     * Null when nothing speaks against it, or it is a program of which the file knows nothing. Asks nobody.
     *
     * @param height of the newest block that is known of its chain, 0 for none
     */
    public @Nullable Doubt at(int height, PoolClock clock) {
        ChainRules rules = rules(network);
        DaemonVersion own = version;
        DaemonVersion oldest = rules.oldestDaemon();
        if (own == null || oldest == null || !own.program().equals(oldest.program())) {
            return null;
        }
        if (own.isOlderThan(oldest)) {
            return tooOld(oldest);
        }
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(clock.epochMillis()), ZoneOffset.UTC);
        LocalDate today = clock.equals(PoolClock.system()) && day.isAfter(LAST_DAY) ? LAST_DAY : day;
        return rules.needs().coming().stream()
                .filter(upgrade -> own.isOlderThan(upgrade.version()))
                .min(Comparator.comparingLong(upgrade -> daysUntil(upgrade, height, today)))
                .flatMap(next -> before(next, daysUntil(next, height, today)))
                .orElseGet(() -> notKnown(rules.needs().checked(), today));
    }

    /** Begun days count: 0 or less when it is needed now. */
    private long daysUntil(Upgrade upgrade, int height, LocalDate today) {
        if (upgrade.day() != null) {
            return ChronoUnit.DAYS.between(today, upgrade.day());
        }
        long seconds = (upgrade.height() - 1L - Math.max(height, askedAtHeight))
                * network.rules().blockSeconds();
        return -Math.floorDiv(-seconds, Duration.ofDays(1).toSeconds());
    }

    private Optional<Doubt> before(Upgrade upgrade, long days) {
        if (days <= 0) {
            return Optional.of(tooOld(upgrade.version()));
        }
        String from = upgrade.day() == null
                ? "block " + upgrade.height()
                : upgrade.day().toString();
        String problem =
                "will be too old for " + network.name() + " in about " + days + (days == 1 ? " day: " : " days: ")
                        + version + " lacks rules that " + upgrade.version() + " has, which hold from " + from + " on";
        return days > NOTICE_DAYS ? Optional.empty() : Optional.of(new Doubt(Kind.SOON_TOO_OLD, problem));
    }

    private Doubt tooOld(DaemonVersion needed) {
        return new Doubt(
                Kind.TOO_OLD,
                "is too old for " + network.name() + ": " + version + " lacks rules of the chain that " + needed
                        + " has, and may work on a branch that others refuse");
    }

    private @Nullable Doubt notKnown(@Nullable LocalDate checked, LocalDate today) {
        if (checked == null || !today.isAfter(checked.plusMonths(KNOWN_MONTHS))) {
            return null;
        }
        return new Doubt(
                Kind.NOT_KNOWN,
                "may be too old for " + network.name() + ": the chain's file (in the jar io/otedama/chain/"
                        + network.name() + ".txt) knows nothing after " + checked);
    }
}
