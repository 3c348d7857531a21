package io.otedama.signer;

import io.otedama.chain.Address;
import io.otedama.error.PoolException;
import io.otedama.internal.HeldFile;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.signer.policy.Event;
import io.otedama.signer.policy.Move;
import io.otedama.signer.policy.RejectedRequestException;
import io.otedama.signer.policy.SignerPolicy;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A running signer, and the commands on its data. Every failure is a {@link PoolException} that names the remedy.
 * Thread-safe.
 */
public final class Signer implements AutoCloseable {
    static final int MAX_REFERENCE_LENGTH = 200;

    private static final long CLOSE_WAIT_MS = 30_000;

    private final HeldFile runLock;
    private final WalletDaemon daemon;
    private final SignerAlerts alerts;
    private final WalletGuard guard;
    private final SignerServer server;
    private final ScheduledExecutorService watch = Threads.scheduler("otedama-signer-watch");

    private Signer(HeldFile runLock, WalletDaemon daemon, SignerAlerts alerts, WalletGuard guard, SignerServer server) {
        this.runLock = runLock;
        this.daemon = daemon;
        this.alerts = alerts;
        this.guard = guard;
        this.server = server;
    }

    /** Creates the signer's file, with the wallet's balance as its first reward. Any earlier file becomes outdated. */
    @SuppressWarnings("try") // The lock is only held.
    public static SignerStatus init(SignerConfig config) {
        SignerLog log = new SignerLog(config.data(), PoolClock.system());
        try {
            WholeFile.makeDirectory(config.data());
            try (HeldFile runLock = acquireRunLock(config.data());
                    WalletDaemon daemon = new WalletDaemon(config)) {
                log.create(() -> {
                    Event.Created origin = OpeningState.read(daemon, config);
                    new DecisionMark(daemon, config.network()).set(origin.id(), 0);
                    return origin;
                });
                Files.deleteIfExists(config.data().resolve(AlertState.FILE));
                applyLimit(log, config);
            }
        } catch (IOException e) {
            throw unwritable(config.data(), e);
        }
        return status(config);
    }

    /** Returns the name of the chain for which the data was initialised. */
    public static String chainOf(Path data) {
        return SignerLog.origin(data).chain();
    }

    /** Reads the file of a running or stopped signer, without contacting the wallet. */
    public static SignerStatus status(SignerConfig config) {
        return SignerStatus.of(openLog(config, PoolClock.system()).policy(), config.network());
    }

    /**
     * Raises allowances at a running or stopped signer.
     *
     * @param from the address whose allowance is lowered by the total, if any
     * @return false if the same change was made before under this reference
     */
    public static boolean allow(
            SignerConfig config, String reference, List<Map.Entry<Address, Long>> amounts, @Nullable Address from) {
        Event.Allowed change = new Event.Allowed(
                reference, PolicyKeys.byScript(amounts), from == null ? null : PolicyKeys.script(from));
        return decide(config, reference, policy -> policy.allow(change));
    }

    /**
     * Moves allowances, mature or not, at a running or stopped signer.
     *
     * @return false if the same move was made before under its reference
     */
    public static boolean move(SignerConfig config, Move move) {
        return decide(config, move.reference(), policy -> policy.move(move));
    }

    private static boolean decide(
            SignerConfig config, String reference, Function<SignerPolicy, Optional<Event>> decision) {
        RejectedRequestException.require(
                !reference.isBlank() && reference.length() <= MAX_REFERENCE_LENGTH,
                "the reference must have 1 to " + MAX_REFERENCE_LENGTH + " characters");
        PoolClock clock = PoolClock.system();
        try (WalletDaemon daemon = new WalletDaemon(config)) {
            SignerAlerts alerts = new SignerAlerts(config, clock, notice -> {});
            return new WalletGuard(config, daemon, openLog(config, clock), clock, alerts).command(decision);
        }
    }

    /**
     * Starts to serve the pool, even if the wallet is unreachable at the moment.
     *
     * @param tls must trust only the pool's key
     * @param notices must store a notice before it returns, but not wait for a recipient; each has been logged already
     */
    public static Signer start(
            SignerConfig config,
            InetSocketAddress listen,
            SSLContext tls,
            PoolClock clock,
            Consumer<SignerNotice> notices) {
        SignerLog log = openLog(config, clock);
        Instant lastWritten = log.lastWritten();
        HeldFile runLock = acquireRunLock(config.data());
        WalletDaemon daemon = new WalletDaemon(config);
        Signer signer;
        try {
            applyLimit(log, config);
            SignerAlerts alerts = new SignerAlerts(config, clock, notices);
            WalletGuard guard = new WalletGuard(config, daemon, log, clock, alerts);
            RpcMethods methods = new RpcMethods(guard, daemon, config, alerts);
            signer = new Signer(runLock, daemon, alerts, guard, new SignerServer(listen, tls, methods::respond));
        } catch (RuntimeException e) {
            daemon.close();
            SafeClose.close(runLock);
            throw e;
        }
        signer.alerts.onStarted(lastWritten);
        signer.server.start();
        var unused = signer.watch.scheduleWithFixedDelay(signer::check, 0, 1, TimeUnit.MINUTES);
        return signer;
    }

    private static SignerLog openLog(SignerConfig config, PoolClock clock) {
        SignerLog log = new SignerLog(config.data(), clock);
        String chain = log.replay().origin().chain();
        if (!chain.equals(config.network().name())) {
            throw new PoolException(config.data() + " holds the signer of " + chain + ", not of "
                    + config.network().name() + ". Give each coin's signer its own data directory");
        }
        return log;
    }

    private static void applyLimit(SignerLog log, SignerConfig config) {
        var unused = log.locked(policy -> {
            if (policy.dailyLimit() != config.dailyLimit()) {
                log.append(new Event.LimitSet(config.dailyLimit()));
            }
            return policy;
        });
    }

    /** Two signers on one file would each refill the budget. */
    private static HeldFile acquireRunLock(Path data) {
        try {
            return HeldFile.acquire(
                    data.resolve("signer.lock"),
                    holder -> new PoolException("a signer is running on " + data + ": " + holder + ". Stop it first"));
        } catch (IOException e) {
            throw unwritable(data, e);
        }
    }

    private static PoolException unwritable(Path data, IOException e) {
        return new PoolException(data + " cannot be written. Check its permissions and disk space: " + e, e);
    }

    /** Follows the chain and reports what is overdue, also while the pool sends nothing. */
    private void check() {
        try {
            alerts.onRewardsDue(guard.rewardsDue());
        } catch (RuntimeException | OutOfMemoryError e) { // Either would end the schedule.
            alerts.onFailure(e);
        }
        alerts.onTick();
    }

    public InetSocketAddress address() {
        return server.address();
    }

    @Override
    public void close() {
        alerts.onStopping();
        watch.shutdown();
        daemon.close();
        server.close();
        Threads.shutdownAndWait(watch, CLOSE_WAIT_MS);
        SafeClose.close(runLock);
    }
}
