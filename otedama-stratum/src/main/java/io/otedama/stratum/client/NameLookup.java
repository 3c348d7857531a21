package io.otedama.stratum.client;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.otedama.internal.ThreadLabel;
import io.otedama.internal.Threads;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;

/**
 * Resolves host names off the event loops, because a DNS lookup can block for many seconds and would stall the loop's
 * other connections.
 */
final class NameLookup extends AddressResolverGroup<InetSocketAddress> {
    /** The maximum number of queued lookups. Further connection attempts fail. */
    private static final int MAX_QUEUED = 100_000;

    /**
     * A few threads are enough, because the JVM caches results, including failures, so queued lookups finish quickly.
     */
    private static final int THREADS = 4;

    static final NameLookup SHARED = new NameLookup(
            InetAddress::getAllByName,
            ThreadLabel.NONE.call(() -> Threads.pool("otedama-lookup", THREADS, MAX_QUEUED)));

    private final HostResolver hostResolver;
    private final Executor executor;

    /** A blocking host name resolver. */
    interface HostResolver {
        InetAddress[] lookUp(String host) throws Exception;
    }

    NameLookup(HostResolver hostResolver, Executor executor) {
        this.hostResolver = hostResolver;
        this.executor = executor;
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
        return new Resolver(loop).asAddressResolver();
    }

    private final class Resolver extends InetNameResolver {
        Resolver(EventExecutor loop) {
            super(loop);
        }

        @Override
        protected void doResolve(String host, Promise<InetAddress> promise) {
            lookUp(host, () -> hostResolver.lookUp(host)[0], promise);
        }

        @Override
        protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
            lookUp(host, () -> List.of(hostResolver.lookUp(host)), promise);
        }

        private <T> void lookUp(String host, Callable<T> lookup, Promise<T> promise) {
            Runnable task = () -> {
                try {
                    promise.trySuccess(lookup.call());
                } catch (Exception e) {
                    promise.tryFailure(e);
                }
            };
            if (NetUtil.createByteArrayFromIpAddressString(host) == null) {
                executor.execute(task);
            } else {
                task.run();
            }
        }
    }
}
