package io.otedama.stratum.client;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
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
    private static final int MAX_WAITING = 100_000;

    /**
     * A few threads are enough, because the JVM caches results, including failures, so queued lookups finish quickly.
     */
    private static final int THREADS = 4;

    static final NameLookup SHARED =
            new NameLookup(InetAddress::getAllByName, Threads.pool("otedama-lookup", THREADS, MAX_WAITING));

    private final Names names;
    private final Executor threads;

    /** A blocking host name resolver. */
    interface Names {
        InetAddress[] find(String host) throws Exception;
    }

    NameLookup(Names names, Executor threads) {
        this.names = names;
        this.threads = threads;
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
        protected void doResolve(String host, Promise<InetAddress> answer) {
            find(host, () -> names.find(host)[0], answer);
        }

        @Override
        protected void doResolveAll(String host, Promise<List<InetAddress>> answer) {
            find(host, () -> List.of(names.find(host)), answer);
        }

        private <T> void find(String host, Callable<T> search, Promise<T> answer) {
            Runnable task = () -> {
                try {
                    answer.trySuccess(search.call());
                } catch (Exception e) {
                    answer.tryFailure(e);
                }
            };
            if (NetUtil.createByteArrayFromIpAddressString(host) == null) {
                threads.execute(task);
            } else {
                task.run();
            }
        }
    }
}
