package io.otedama.stratum.proxy;

import io.otedama.chain.Target;
import io.otedama.internal.Backoff;
import io.otedama.security.MinerPassword;
import io.otedama.security.RepeatLog;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.Redirect;
import io.otedama.stratum.client.SubmitListener;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.sv2.Sv2Channel;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.client.sv2.Sv2Listener;
import java.math.BigInteger;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The upstream channel of one miner, with failover. It uses the first pool in the list that accepts the miner, starts
 * from the top when the connection ends, and backs off exponentially if all fail. While on a backup, it retries
 * earlier pools periodically and fails back. A redirect to another address of the same authority is tried once.
 * Thread-safe.
 */
final class Uplink {
    /** The extranonce size that the pool must grant: four zero bytes followed by the miner's four. */
    static final int EXTRANONCE_BYTES = 8;

    /**
     * How often to check for outstanding responses before closing. The total wait is longer than pools delay the
     * acknowledgement of accepted shares.
     */
    private static final int LINGER_CHECKS = 100;

    private static final long LINGER_CHECK_MS = 100;

    /**
     * A channel that the pool closes sooner than this counts as a failed attempt: the next pool is tried, and the
     * backoff grows.
     */
    private static final long STEADY_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long FIRST_PAUSE_MS = 250;
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final int JITTER_PERCENT = 50;

    private final ProxyContext terms;
    private final ProxyConfig config;
    private final String user;
    private final Downstream downstream;

    private final Backoff pauses =
            new Backoff(Duration.ofMillis(FIRST_PAUSE_MS), LONGEST_PAUSE, JITTER_PERCENT, new SplittableRandom());

    /** The list index of the pool that is in use or will be tried next. */
    private int place;

    private MinerProfile machine = MinerProfile.UNKNOWN;
    // The last job's network target; the hardest possible target before the first job.
    private Target network = Target.of(BigInteger.ONE);
    private @Nullable Attempt current;
    private @Nullable UpstreamAddress sentTo;
    private boolean closed;
    private volatile long openLine;
    private long lines;

    Uplink(ProxyContext terms, String user, Downstream downstream) {
        this.terms = terms;
        this.config = terms.config();
        this.user = user;
        this.downstream = downstream;
    }

    synchronized void start(MinerProfile said) {
        machine = said;
        connect();
    }

    /** Updates the miner's profile and immediately reports the new hashrate to the current pool. */
    synchronized void update(MinerProfile said) {
        machine = said;
        if (current != null) {
            current.client.updateChannel(hashrate(), easiest());
        }
    }

    private float hashrate() {
        Float said = machine.hashrate(config.algorithm().shareMultiplier());
        return said == null ? config.nominalHashrate() : said;
    }

    private Target easiest() {
        return machine.easiest(config.algorithm().shareMultiplier(), network);
    }

    /** Returns whether the name belongs to this channel's account. A channel credits only one account. */
    boolean minesFor(String name) {
        return account().equals(accountOf(name));
    }

    /** Returns the account part of the user name. */
    String account() {
        return accountOf(user);
    }

    /**
     * Extracts the account from a user name. Pools treat ADDRESS_WORKER like ADDRESS.WORKER; in a name too short to be
     * an address, an underscore is an ordinary character.
     */
    private static String accountOf(String name) {
        String account = MinerAuthenticator.accountOf(name);
        int underscore = account.indexOf('_');
        return underscore < MinerProfile.MIN_ADDRESS_CHARS ? account : account.substring(0, underscore);
    }

    void tell(String kind, String words) {
        terms.log().info(user + kind, RepeatLog.clean(MinerPassword.hideIn(user)) + " " + words);
    }

    // ---- pool selection

    private synchronized void connect() {
        if (closed || current != null) {
            return;
        }
        current = sentTo == null ? attempt(place) : attempt(sentTo, place, false);
        sentTo = null;
    }

    private Attempt attempt(int place) {
        return attempt(config.upstreams().get(place), place, true);
    }

    private Attempt attempt(UpstreamAddress pool, int place, boolean follows) {
        Sv2Client client = Sv2Client.builder()
                .server(pool.host(), pool.port())
                .authority(pool.authority())
                .group(terms.loops())
                .user(user)
                .extended(EXTRANONCE_BYTES)
                .versionMask(Sv2ClientBuilder.BIP323_MASK)
                .device(machine.device())
                .nominalHashRate(hashrate())
                .maxTarget(easiest())
                .reconnect(ReconnectPolicy.OFF)
                .build();
        Attempt made = new Attempt(client, pool, place, follows);
        client.addListener(made);
        client.start().exceptionally(problem -> null); // The listener is also notified of the failure.
        return made;
    }

    /**
     * Handles an opened channel, either from the current attempt or from a pool with higher priority, to which the
     * miner then fails back.
     *
     * @return false if the channel is no longer needed
     */
    private synchronized boolean opened(Attempt by) {
        if (by != current) {
            if (closed || by.place >= place) {
                by.client.disconnect();
                return false;
            }
            if (current != null) {
                current.client.disconnect();
            }
            current = by;
            place = by.place;
        }
        openLine = by.line;
        downstream.opened();
        lookBackLater(by.line);
        return true;
    }

    private void lookBackLater(long line) {
        if (place > 0) {
            long half = terms.lookBack().toMillis() / 2;
            later(() -> lookBack(line), half + ThreadLocalRandom.current().nextLong(2 * half));
        }
    }

    /** Tries a pool with higher priority while the miner keeps mining. */
    private synchronized void lookBack(long line) {
        if (!closed && isOpen(line)) {
            attempt(ThreadLocalRandom.current().nextInt(place));
            lookBackLater(line);
        }
    }

    /**
     * Forwards a job unless its connection has been replaced, so that a late job never follows one from the new
     * connection.
     */
    private synchronized void job(Sv2Job job, long line) {
        if (isOpen(line)) {
            downstream.job(job, line);
            Target before = easiest();
            network = job.networkTarget();
            if (!easiest().equals(before)) {
                update(machine);
            }
        }
    }

    /** Handles a closed or failed connection. Returns true if it was the miner's current one. */
    private synchronized boolean disconnected(Attempt by) {
        if (isOpen(by.line)) {
            openLine = 0;
        }
        return by == current;
    }

    /**
     * Schedules the next attempt after one has finished. After a stable connection, or when every pool has been tried,
     * it starts again at the first pool after a delay.
     */
    private synchronized void ended(Attempt by, boolean lasted, boolean refused, String why) {
        if (by != current) {
            return;
        }
        current = null;
        place = lasted ? 0 : (place + 1) % config.upstreams().size();
        long pause = 0;
        if (lasted) {
            pauses.succeeded();
            pause = ThreadLocalRandom.current().nextLong(FIRST_PAUSE_MS / 2, FIRST_PAUSE_MS);
        } else if (place == 0) {
            pause = TimeUnit.NANOSECONDS.toMillis(pauses.failed());
        }
        if (refused && !lasted && place == 0) {
            downstream.refused(why);
        }
        later(this::connect, pause);
    }

    /** Schedules a connection to the address to which the pool has redirected the miner. */
    private synchronized void follow(Attempt by, UpstreamAddress elsewhere) {
        if (by == current) {
            current = null;
            sentTo = elsewhere;
            // Random delay, because the pool redirects all miners at once.
            later(this::connect, ThreadLocalRandom.current().nextLong(FIRST_PAUSE_MS));
        }
    }

    // ---- shares

    /** Returns whether the given connection is open, so that shares for its jobs can be sent. */
    boolean isOpen(long line) {
        return openLine == line;
    }

    /**
     * Sends a share. The listener always receives the outcome, even if the share cannot be sent.
     *
     * @param line the ID of the connection that delivered the job; another connection does not know the job, although
     *     it may use the same job IDs
     */
    void submit(
            Sv2Job job, long line, byte[] extranonce, int time, int nonce, int versionBits, SubmitListener listener) {
        Sv2Client open = clientOf(line);
        if (open == null) {
            listener.onReply(0, SubmitOutcome.NOT_SENT, 0, "the connection that delivered this job is closed");
        } else {
            open.submit(0, job, extranonce, time, nonce, versionBits, listener);
        }
    }

    /**
     * Returns the client of the given connection, or null if it is not open. Each connection ID has exactly one client.
     */
    private synchronized @Nullable Sv2Client clientOf(long line) {
        return current != null && isOpen(line) ? current.client : null;
    }

    /**
     * Closes the channel once the pool has responded to all outstanding shares, or after a timeout. Called when the
     * miner has disconnected.
     */
    void closeWhenAnswered() {
        closeWhenAnswered(LINGER_CHECKS);
    }

    private synchronized void closeWhenAnswered(int checks) {
        boolean owed = checks > 0 && current != null && current.client.outstanding() > 0;
        if (owed && later(() -> closeWhenAnswered(checks - 1), LINGER_CHECK_MS)) {
            return;
        }
        closed = true;
        if (current != null) {
            current.client.disconnect(); // close() would block a shared event loop, and this client never reconnects.
            current = null;
        }
    }

    /** Schedules a task, which must check whether it is still needed. Returns false if the proxy is shutting down. */
    private boolean later(Runnable task, long millis) {
        try {
            var unused = terms.loops().next().schedule(task, millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * One upstream connection of the miner, from the connection attempt until it closes. Confined to its client's event
     * loop.
     */
    private final class Attempt implements Sv2Listener {
        private final Sv2Client client;
        private final long line = ++lines; // Never reused.
        private final int place;
        private final UpstreamAddress pool;
        private final boolean follows;
        private @Nullable UpstreamAddress elsewhere;
        private boolean open;
        private long openedNs;
        private boolean refused;
        private String why = "";

        /**
         * @param client a client that has not been started
         * @param place the pool's index in the list
         * @param follows false if this attempt already follows a redirect, which prevents redirect chains
         */
        Attempt(Sv2Client client, UpstreamAddress pool, int place, boolean follows) {
            this.client = client;
            this.pool = pool;
            this.place = place;
            this.follows = follows;
        }

        @Override
        public void onOpened(Sv2Channel channel) {
            open = opened(this);
            openedNs = System.nanoTime();
            if (open) {
                tell(pool + "opened", "is mining at " + pool);
            }
        }

        @Override
        public void onJob(Sv2Job job) {
            job(job, line);
        }

        @Override
        public void onDisconnected(DisconnectReason reason, String detail, @Nullable Redirect redirect) {
            elsewhere = follows && redirect != null ? pool.at(redirect.address()) : null;
            refused = reason == DisconnectReason.REFUSED;
            why = detail;
            boolean isNews = disconnected(this) || open; // A failed failback attempt is not worth logging.
            if (isNews && reason == DisconnectReason.CLOSED_BY_CALLER) {
                tell(pool + "left", "has disconnected from " + pool);
            } else if (isNews) {
                tell(
                        pool + reason.name(),
                        (open ? "has lost " : "cannot mine at ") + pool + ": " + reason + " (" + detail + ")");
            }
        }

        @Override
        public void onStopped() {
            if (elsewhere == null || elsewhere.equals(pool)) {
                ended(this, open && System.nanoTime() - openedNs >= STEADY_NS, refused, why);
            } else {
                follow(this, elsewhere);
            }
        }
    }
}
