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
    /** What a pool must leave to the miner: its own four bytes behind four that are zero. */
    static final int EXTRANONCE_BYTES = 8;

    /** Longer than pools let accepted shares wait for their acknowledgement. */
    private static final int LINGER_CHECKS = 100;

    private static final long LINGER_CHECK_MS = 100;

    /** A pool that drops a channel sooner has not really taken it: the next one is tried, and the pauses grow. */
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

    /** In the list, of the pool that is tried next or has the miner. */
    private int place;

    private MinerProfile machine = MinerProfile.UNKNOWN;
    private Target network = Target.of(BigInteger.ONE); // of the last job; before the first, as hard as can be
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

    /** The miner says another thing of itself; where it mines, the pool hears of its speed at once. */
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

    /** Whether work under that name is credited to its owner here: a channel has one account. */
    boolean minesFor(String name) {
        return account().equals(accountOf(name));
    }

    /** The first part of the user name. */
    String account() {
        return accountOf(user);
    }

    /** Pools take ADDRESS_WORKER for ADDRESS.WORKER; in a shorter name an underscore is a letter like any other. */
    private static String accountOf(String name) {
        String account = MinerAuthenticator.accountOf(name);
        int underscore = account.indexOf('_');
        return underscore < MinerProfile.MIN_ADDRESS_CHARS ? account : account.substring(0, underscore);
    }

    void tell(String kind, String words) {
        terms.log().info(user + kind, RepeatLog.clean(MinerPassword.hideIn(user)) + " " + words);
    }

    // ---- which pool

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
        client.start().exceptionally(problem -> null); // the listener hears it as well
        return made;
    }

    /**
     * A pool has opened a channel: the one whose turn it was, or an earlier one, which gets the miner from a later one.
     *
     * @return false when it is not needed any more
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

    /** Tries an earlier pool, while the miner mines on. */
    private synchronized void lookBack(long line) {
        if (!closed && isOpen(line)) {
            attempt(ThreadLocalRandom.current().nextInt(place));
            lookBackLater(line);
        }
    }

    /** Work of a connection that the miner has left must not come behind that of the next one. */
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

    /** A connection has ended, or could not be made; true when it was the miner's. */
    private synchronized boolean disconnected(Attempt by) {
        if (isOpen(by.line)) {
            openLine = 0;
        }
        return by == current;
    }

    /** One attempt is over. After one that lasted, and when no pool is left, the first is next, after a pause. */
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

    /** The attempt is over because the pool has sent the miner elsewhere. */
    private synchronized void follow(Attempt by, UpstreamAddress elsewhere) {
        if (by == current) {
            current = null;
            sentTo = elsewhere;
            later(this::connect, ThreadLocalRandom.current().nextLong(FIRST_PAUSE_MS)); // all are sent at once
        }
    }

    // ---- shares

    /** True while shares for work of that connection can be sent. */
    boolean isOpen(long line) {
        return openLine == line;
    }

    /**
     * Sends a share; the listener hears what became of it, also when it cannot be sent.
     *
     * @param line over which the job came: another connection knows nothing of it, though it may use the same numbers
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

    /** Null unless that connection is open: the client changes only with its line. */
    private synchronized @Nullable Sv2Client clientOf(long line) {
        return current != null && isOpen(line) ? current.client : null;
    }

    /** The miner is gone: ends the channel when the pool has answered what was sent, or does not do so in time. */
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
            current.client.disconnect(); // close would wait, on a loop that others need; this client connects once
            current = null;
        }
    }

    /** False when the proxy is being closed. The task looks whether it is still wanted. */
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
        private final long line = ++lines; // never used twice
        private final int place;
        private final UpstreamAddress pool;
        private final boolean follows;
        private @Nullable UpstreamAddress elsewhere;
        private boolean open;
        private long openedNs;
        private boolean refused;
        private String why = "";

        /**
         * @param client that has not started
         * @param place of the pool in the list
         * @param follows false where another pool has sent the miner: nobody is sent on and on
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
            boolean isNews = disconnected(this) || open; // that an earlier pool is still away is none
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
