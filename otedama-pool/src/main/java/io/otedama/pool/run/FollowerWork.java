package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.StoreProjector;
import io.otedama.error.PoolException;
import io.otedama.event.PoolListener;
import io.otedama.gateway.notify.FollowerNotifier;
import io.otedama.gateway.view.PoolSource;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.store.CoinStore;
import io.otedama.snapshot.FollowedSnapshots;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.QueryStore;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.Replica;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.watch.TroubleTimes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a machine does while another one runs the pool: it shows who does, and gets ready to take over: with snapshots of the books and a
 * query store that is up to date. It says so when its settings could not start a pool, and tells the receivers of news when nobody leads.
 */
@SuppressWarnings("removal")
final class FollowerWork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerWork.class);
    private static final long LOOK_S = 1;
    private static final long RETRY_S = 60;

    private final Path data;
    private final ShareJournal journal;
    private final Replica member;
    private final @Nullable QueryStore store;
    private final @Nullable StoreProjector projector;
    private final GatewayRun http;
    private final FollowerPage page;
    private final @Nullable FollowerNotifier news;
    private final CountDownLatch end = new CountDownLatch(1);
    private final Runnable startCheck;
    private boolean couldStart;

    /**
     * @param journal of this machine
     * @param startCheck throws a {@link PoolException} when no pool could start here
     */
    FollowerWork(PoolSettings settings, Path data, ShareJournal journal, Replica member, Runnable startCheck) {
        this.data = data;
        this.journal = journal;
        this.member = member;
        this.startCheck = startCheck;
        store = settings.store() == null ? CoinStore.ofPool(data, null).open() : null; // a server has one for all
        projector = store == null ? null : new StoreProjector(journal, store);
        http = new GatewayRun(settings);
        page = new FollowerPage(member, new TroubleTimes());
        news = settings.notifyTargets().isEmpty()
                ? null
                : new FollowerNotifier(
                        page::health, page::follows, journal, settings.notifyTargets(), DataDirectory.NEWS.in(data));
    }

    /**
     * @throws PoolException when the page cannot be opened
     */
    void start(CommandOutput output) {
        if (projector != null) {
            projector.start();
        }
        if (news != null) {
            news.start();
        }
        http.open(page, output);
        http.announce(output);
        Threads.of("otedama-follower", this::getReady).start();
    }

    /** Never interrupted: that would close the files of a journal that is in use. */
    private void getReady() {
        FollowedSnapshots snapshots =
                new FollowedSnapshots(journal, FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data)));
        long wait = LOOK_S;
        while (!Threads.awaitStop(end, wait, TimeUnit.SECONDS)) {
            wait = LOOK_S;
            var unusedHealth = page.health(); // notes when a trouble begins
            if (page.follows()) { // before that, this one may have to begin at once
                try {
                    var unused = snapshots.take();
                    checkStart();
                    member.cannotLead("");
                } catch (PoolException | IllegalStateException e) {
                    LOG.warn("not ready to take over, tried again: {}", e.getMessage());
                    member.cannotLead("not ready to take over: " + e.getMessage());
                    wait = RETRY_S;
                }
            }
        }
    }

    private void checkStart() {
        if (!couldStart && end.getCount() > 0) {
            startCheck.run();
            couldStart = true;
            LOG.info("ready to take over");
        }
    }

    @Override
    public void close() {
        end.countDown();
        SafeClose.close(news);
        try {
            http.close();
        } catch (PoolException e) {
            LOG.warn("this machine goes on, though its page has not closed: {}", e.getMessage());
        }
        if (projector != null && store != null) {
            projector.close();
            store.close();
        }
    }

    /**
     * What people and load balancers see of this machine while another one runs the pool. Any thread.
     *
     * @param times since when its trouble lasts, as far as somebody has looked
     */
    record FollowerPage(Replica member, TroubleTimes times) implements PoolSource {
        /** Whether another machine leads. */
        boolean follows() {
            return member.role() == Role.FOLLOWS;
        }

        @Override
        public PoolState state() {
            return PoolState.NEW;
        }

        /** Not ready, so that miners are sent to the one that leads; nothing is wrong either. */
        @Override
        public PoolHealth health() {
            ComponentHealth own = member.health();
            return new PoolHealth(
                    PoolState.NEW,
                    true,
                    true,
                    false,
                    List.of(own.detail()),
                    times.stamp(List.of(own), System.currentTimeMillis()));
        }

        @Override
        public PoolSnapshot snapshot() {
            throw new IllegalStateException((follows() ? "another machine" : "nobody") + " runs the pool: "
                    + member.health().detail());
        }

        @Override
        public void addListener(PoolListener listener) {}

        @Override
        public void removeListener(PoolListener listener) {}
    }
}
