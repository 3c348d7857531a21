package io.otedama.p2p;

import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.Links;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LookupMessage;
import java.security.SecureRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The real world for protocols: links, and the federation's own thread. */
final class LiveProtocolContext implements ProtocolContext {
    private final Links links;
    private final Executor work;
    private final RandomGenerator random = new SecureRandom();

    /**
     * @param work the thread that the protocols live on
     */
    LiveProtocolContext(Links links, Executor work) {
        this.links = links;
        this.work = work;
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void after(long delayMs, Runnable task) {
        links.schedule(() -> work.execute(task), delayMs);
    }

    @Override
    public void send(Contact to, LinkMessage message) {
        Link link = links.to(to.key());
        if (link != null) {
            link.send(message);
        } else if (message instanceof LookupMessage lookup) {
            links.strangers().send(to, lookup);
        }
    }
}
