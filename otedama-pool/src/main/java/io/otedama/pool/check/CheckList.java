package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.input.Problems;
import io.otedama.pool.replica.ClusterKey;
import io.otedama.pool.replica.ReplicaEngine;
import io.otedama.pool.run.OpenPlugins;
import io.otedama.pool.settings.PoolSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The one list of the checks that can reject settings. A new check goes into {@link #run}, and then applies to every
 * {@link Purpose}. Blocks up to the RPC timeouts; not thread-safe.
 */
final class CheckList {
    enum Purpose {
        /** The {@code check} command, for which everything must work. */
        COMMAND,
        /** A reload, which must be possible during the outage of a service that the pool can start without. */
        RELOAD,
        /** A running pool whose file was edited. Like a reload, but nobody has asked to write where that file points. */
        EDIT,
        /** A cluster follower, which can mine whatever the state of those services and its wallets, and checks them separately. */
        TAKEOVER
    }

    /**
     * @param settings including those that a regional server has from its main pool
     * @param network null if no node has reported it
     * @param payoutChange how a start would affect unpaid work
     */
    record Result(PoolSettings settings, @Nullable Network network, Optional<String> payoutChange) {}

    final Problems problems;
    final Problems hints;

    /** What a reload warns about: services that a pool can start without, and unpaid work that it may discard. */
    final Problems outages;

    final Problems portsInUse;

    private final Purpose purpose;
    private final CommandOutput output;

    /** @param keyNames maps a settings key to the form in which the user wrote it */
    CheckList(Purpose purpose, UnaryOperator<String> keyNames, CommandOutput output) {
        this.purpose = purpose;
        this.output = output;
        problems = new Problems(keyNames);
        hints = new Problems(keyNames);
        outages = purpose == Purpose.COMMAND ? problems : new Problems(keyNames);
        // For the command, the ports may be held by the program that this pool is going to replace.
        portsInUse = purpose == Purpose.COMMAND ? new Problems(keyNames) : problems;
    }

    /** @param running the settings of the pool in this process, for {@link Purpose#EDIT} */
    Result run(PoolSettings written, @Nullable PoolSettings running) {
        RegionCheck region = checkRegion(written);
        PoolSettings settings = region.effectiveSettings();
        StartCheck start = new StartCheck(settings, problems, hints, this::print);
        start.checkHost(portsInUse, purpose == Purpose.EDIT);
        checkClusterKey(settings);
        Network network = purpose == Purpose.COMMAND ? start.ofEveryNode() : start.ofAnyNode(maySync(settings));
        start.checkLatentProblems(network, purpose != Purpose.TAKEOVER);
        if (purpose != Purpose.EDIT) { // A plug-in does not expect to be open twice in one process.
            OpenPlugins.check(settings, network, problems, hints);
        }
        region.compare(network);
        JournalCheck journal = new JournalCheck(settings, problems, hints);
        BackupCheck backup = new BackupCheck(settings, problems, hints);
        if (purpose != Purpose.TAKEOVER) {
            start.ofNotifications();
            checkUpstreams(settings, network);
            if (purpose == Purpose.EDIT) {
                backup.readTarget(outages);
            } else {
                backup.checkTarget(outages, this::print);
                journal.checkStore(outages);
            }
        }
        if (running != null && usesLedgerAlike(written, running)) {
            return new Result(settings, network, Optional.empty());
        }
        backup.checkSettings();
        return new Result(settings, network, journal.check(network, purpose == Purpose.COMMAND ? hints : outages));
    }

    /** Runs only the checks that the outage of a daemon, a wallet or the upstreams can fail. */
    List<ConfigProblem> problemsOfServices(PoolSettings written) {
        PoolSettings settings = checkRegion(written).effectiveSettings();
        StartCheck start = new StartCheck(settings, problems, hints);
        Network network = start.ofAnyNode(maySync(settings));
        start.checkWalletsAndMergedCoins(network, true);
        checkUpstreams(settings, network);
        return problems.list();
    }

    /** A start waits for a node that is syncing, so a reload may too, unless the running pool has miners to lose. */
    private boolean maySync(PoolSettings settings) {
        return purpose != Purpose.TAKEOVER && new ListenCheck(settings).isPoolClosedToMiners(purpose == Purpose.EDIT);
    }

    /** A replay puts a second copy of the ledger into the running pool's heap, so it is left out if it can find nothing. */
    private static boolean usesLedgerAlike(PoolSettings edited, PoolSettings running) {
        return Objects.equals(edited.data(), running.data())
                && Objects.equals(edited.payout(), running.payout())
                && Objects.equals(edited.address(), running.address())
                && edited.coin().nodeNames().equals(running.coin().nodeNames())
                && edited.backup().isSet() == running.backup().isSet()
                && edited.region() == null
                && running.region() == null;
    }

    private RegionCheck checkRegion(PoolSettings written) {
        RegionCheck region = new RegionCheck(written, problems, hints);
        if (purpose == Purpose.COMMAND) {
            region.checkOnline(this::print);
            return region;
        }
        region.checkOffline();
        if (purpose == Purpose.RELOAD) {
            (region.needsMainPool() ? region : new RegionCheck(written, outages, hints)).checkOnline(this::print);
        }
        return region;
    }

    /** The command may run before the cluster is created. */
    private void checkClusterKey(PoolSettings settings) {
        Path data = settings.data();
        if (purpose != Purpose.COMMAND && settings.replica() != null && data != null) {
            problems.attempt(key -> key, () -> {
                ReplicaEngine.require();
                return ClusterKey.ofActiveNode(data);
            });
        }
    }

    private void checkUpstreams(PoolSettings settings, @Nullable Network network) {
        if (network == null) {
            return;
        }
        Problems failures = new Problems(key -> key);
        List<String> usable = new UpstreamCheck(settings, failures, hints).check(network, output::printMessage);
        usable.forEach(line -> print("upstream " + line));
        boolean hasWork = !usable.isEmpty()
                || settings.upstreams().open().sources().stream().anyMatch(source -> source.isOwn());
        failures.list().forEach(p -> (hasWork ? outages : problems).add(p.key(), p.problem(), p.remedy()));
    }

    private void print(String line) {
        output.printResult("check: " + line);
    }
}
