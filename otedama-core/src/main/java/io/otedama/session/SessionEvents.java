package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.event.PoolEvent;
import io.otedama.security.MinerPassword;
import io.otedama.security.RepeatLog;
import io.otedama.spi.PoolClock;
import java.util.function.Consumer;

/** Publishes the logins and disconnects of miners as pool events. Thread-safe; called on event loops. */
@Internal
public final class SessionEvents {
    static final SessionEvents NONE = new SessionEvents(PoolClock.system(), event -> {});

    private final PoolClock clock;
    private final Consumer<PoolEvent> events;

    public SessionEvents(PoolClock clock, Consumer<PoolEvent> events) {
        this.clock = clock;
        this.events = events;
    }

    void loggedIn(Worker worker, String address, String userAgent) {
        events.accept(new PoolEvent.MinerLoggedIn(
                clock.epochMillis(), worker.name(), worker.account(), address, RepeatLog.clean(userAgent)));
    }

    void rejected(String user, String address, String reason) {
        String safeUser = RepeatLog.clean(MinerPassword.hideIn(user));
        events.accept(new PoolEvent.LoginRejected(clock.epochMillis(), safeUser, address, reason));
    }

    void disconnected(Worker worker, String address) {
        events.accept(new PoolEvent.MinerDisconnected(clock.epochMillis(), worker.name(), worker.account(), address));
    }
}
