package io.otedama.node;

import io.otedama.annotation.Internal;
import io.otedama.chain.ChainRules;
import io.otedama.chain.ChainRules.Landmark;
import io.otedama.chain.DaemonNeeds.Upgrade;
import io.otedama.chain.DaemonVersion;
import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.operation.Reload;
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
 * Checks whether a daemon's version supports its chain's consensus rules, both now and in the coming weeks. An outdated
 * daemon can follow a branch that the network rejects and provide templates for it. The version is fetched once and
 * evaluated on demand. Immutable.
 */
@Internal
public final class DaemonAge {
    /** How many days in advance an upgrade is reported. */
    private static final int NOTICE_DAYS = 42;

    /**
     * How long a chain definition's list of upgrades counts as current. eCash requires a new daemon every six months,
     * so an older definition cannot list the next upgrade.
     */
    private static final int DEFINITION_VALID_MONTHS = 6;

    /** Caps the date taken from the system clock. The build sets it, so that no test depends on the calendar. */
    private static final LocalDate LAST_DAY = LocalDate.parse(System.getProperty("otedama.lastDay", "9999-12-31"));

    /** The kinds of version problem, most severe first. */
    public enum Kind {
        TOO_OLD(HealthCode.NODE_TOO_OLD, "Install a newer version of the coin daemon"),
        MAY_FORK(
                HealthCode.NODE_CHAIN_SPLIT, "Change to a daemon that follows the chain, before you wait for its sync"),
        SOON_TOO_OLD(HealthCode.NODE_SOON_TOO_OLD, "Install a newer version of the coin daemon"),
        NOT_KNOWN(
                HealthCode.CHAIN_DEFINITION_OUTDATED,
                "Extract the chain definition file from the jar of the latest release, or copy it and update"
                        + " it from the daemon's release notes; put it beside pool.yaml and " + Reload.advice());

        private final HealthCode code;
        private final String remedy;

        Kind(HealthCode code, String remedy) {
            this.code = code;
            this.remedy = remedy;
        }

        public String remedy() {
            return remedy;
        }

        /** Returns {@code health} with this problem as its cause. */
        public ComponentHealth explain(ComponentHealth health) {
            return health.dueTo(code, remedy + ".");
        }
    }

    /**
     * A problem with a daemon's version.
     *
     * @param problem a description that completes a sentence starting with the daemon's name
     */
    public record Doubt(Kind kind, String problem) {}

    private final Network network;
    private final @Nullable DaemonVersion version;
    private final int heightAtFetch;

    /** Whether its software is known to reject the chain's checkpoint, which only shows once it has synchronised that far. */
    private final boolean mayFork;

    private DaemonAge(Network network, @Nullable DaemonVersion version, int heightAtFetch, boolean mayFork) {
        this.mayFork = mayFork;
        this.heightAtFetch = heightAtFetch;
        this.network = network;
        this.version = version;
    }

    /**
     * Fetches the version of a mainnet daemon.
     *
     * @throws io.otedama.error.NodeException if it does not respond
     */
    public static DaemonAge of(CoinRpc rpc, Network network) {
        boolean checkVersion = network.rules().oldestDaemon() != null && !network.test();
        boolean byHeight =
                checkVersion && rules(network).needs().coming().stream().anyMatch(upgrade -> upgrade.day() == null);
        boolean mayFork = UnknownChain.isKnownToFork(network, rpc::programs);
        return new DaemonAge(
                network,
                checkVersion ? rpc.version().orElse(null) : null,
                byHeight || mayFork ? rpc.chainState().height() : 0,
                mayFork);
    }

    /**
     * Fetches a daemon's version and evaluates it for today; null if there is no problem.
     *
     * @throws io.otedama.error.NodeException if it does not respond
     */
    public static @Nullable Doubt doubt(CoinRpc rpc, Network network) {
        return of(rpc, network).at(0, PoolClock.system());
    }

    /**
     * Returns why a daemon is too old, to follow its name in a sentence. Empty if it is up to date, does not report its
     * version, or is on a test network.
     *
     * @throws io.otedama.error.NodeException if it does not respond
     */
    public static String problem(CoinRpc rpc, Network network) {
        Doubt doubt = doubt(rpc, network);
        return doubt != null && doubt.kind() == Kind.TOO_OLD ? doubt.problem() : "";
    }

    /** Returns the rules from the newest definition of this chain that the process has loaded. */
    private static ChainRules rules(Network network) {
        return Network.named(network.name())
                .filter(newest -> newest.id().equals(network.id())
                        && newest.rules().needs().checked() != null)
                .orElse(network)
                .rules();
    }

    /**
     * Evaluates the version without an RPC call. Null if there is no problem or the chain definition does not list this
     * daemon software.
     *
     * @param height the highest known block of the chain, 0 if unknown
     */
    public @Nullable Doubt at(int height, PoolClock clock) {
        ChainRules rules = rules(network);
        Landmark checkpoint = rules.landmark();
        if (mayFork && checkpoint != null && Math.max(height, heightAtFetch) < checkpoint.height()) {
            return new Doubt(
                    Kind.MAY_FORK,
                    "may fork from " + network.name() + " at block " + checkpoint.height()
                            + ", and the pool would then reject it, like "
                            + rules.needs().leftBy());
        }
        DaemonVersion installed = version;
        DaemonVersion oldest = rules.oldestDaemon();
        if (installed == null || oldest == null || !installed.program().equals(oldest.program())) {
            return null;
        }
        if (installed.isOlderThan(oldest)) {
            return tooOld(oldest);
        }
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(clock.epochMillis()), ZoneOffset.UTC);
        LocalDate today = clock.equals(PoolClock.system()) && day.isAfter(LAST_DAY) ? LAST_DAY : day;
        return rules.needs().coming().stream()
                .filter(upgrade -> installed.isOlderThan(upgrade.version()))
                .min(Comparator.comparingLong(upgrade -> daysUntil(upgrade, height, today)))
                .flatMap(next -> upgradeWarning(next, daysUntil(next, height, today)))
                .orElseGet(() -> outdatedDefinitionWarning(rules.needs().checked(), today));
    }

    /** Returns the days until the upgrade, rounded up; 0 or less if it is already required. */
    private long daysUntil(Upgrade upgrade, int height, LocalDate today) {
        if (upgrade.day() != null) {
            return ChronoUnit.DAYS.between(today, upgrade.day());
        }
        long seconds = (upgrade.height() - 1L - Math.max(height, heightAtFetch))
                * network.rules().blockSeconds();
        return -Math.floorDiv(-seconds, Duration.ofDays(1).toSeconds());
    }

    private Optional<Doubt> upgradeWarning(Upgrade upgrade, long days) {
        if (days <= 0) {
            return Optional.of(tooOld(upgrade.version()));
        }
        String activation = upgrade.day() == null
                ? "block " + upgrade.height()
                : upgrade.day().toString();
        String problem = "will be too old for " + network.name() + " in about " + days
                + (days == 1 ? " day: " : " days: ") + version + " lacks consensus rules of " + upgrade.version()
                + ", which activate at " + activation;
        return days > NOTICE_DAYS ? Optional.empty() : Optional.of(new Doubt(Kind.SOON_TOO_OLD, problem));
    }

    private Doubt tooOld(DaemonVersion needed) {
        return new Doubt(
                Kind.TOO_OLD,
                "is too old for " + network.name() + ": " + version + " lacks consensus rules of " + needed
                        + " and may follow a branch that the network rejects");
    }

    private @Nullable Doubt outdatedDefinitionWarning(@Nullable LocalDate checked, LocalDate today) {
        if (checked == null || !today.isAfter(checked.plusMonths(DEFINITION_VALID_MONTHS))) {
            return null;
        }
        return new Doubt(
                Kind.NOT_KNOWN,
                "may be too old for " + network.name() + ": the chain definition (io/otedama/chain/" + network.name()
                        + ".txt in the jar) lists no network upgrades after " + checked);
    }
}
