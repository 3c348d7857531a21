package io.otedama.stratum.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class NameLookupTest {
    @Test
    void dnsLookupDoesNotBlockEventLoop() throws Exception {
        CountDownLatch releaseLookup = new CountDownLatch(1);
        InetAddress[] found = {InetAddress.getByAddress("pool.example", new byte[] {(byte) 192, 0, 2, 1})};
        DefaultEventLoop loop = new DefaultEventLoop();
        ForkJoinPool threads = new ForkJoinPool(1);
        try (NameLookup lookup = new NameLookup(
                host -> {
                    releaseLookup.await();
                    return found;
                },
                threads)) {
            Future<InetSocketAddress> address = loop.submit(() ->
                            lookup.getResolver(loop).resolve(InetSocketAddress.createUnresolved("pool.example", 3333)))
                    .get();
            assertThat(loop.submit(() -> "goes on").get()).isEqualTo("goes on");
            assertThat(address.isDone()).isFalse();
            releaseLookup.countDown();
            assertThat(address.get()).isEqualTo(new InetSocketAddress(found[0], 3333));
        } finally {
            threads.shutdown();
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
        }
    }
}
