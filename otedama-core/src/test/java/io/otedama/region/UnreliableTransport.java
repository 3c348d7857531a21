package io.otedama.region;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.RegionTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Silently drops some messages, and delivers old ones again out of order. */
record UnreliableTransport(RegionTransport delegate, long seed) implements RegionTransport {
    @Override
    public Endpoint openMain(long sinceMillis) {
        return disturb(delegate.openMain(sinceMillis));
    }

    @Override
    public Endpoint openServer(String server) {
        return disturb(delegate.openServer(server));
    }

    private Endpoint disturb(Endpoint endpoint) {
        Random random = new Random(seed);
        List<Supplier<CompletableFuture<?>>> sends = new ArrayList<>();
        return new Endpoint() {
            @Override
            public CompletableFuture<?> send(String server, byte[] message) {
                sends.add(() -> endpoint.send(server, message));
                return sends.get(random.nextInt(8) == 0 ? random.nextInt(sends.size()) : sends.size() - 1)
                        .get();
            }

            @Override
            public byte[] poll() {
                return endpoint.poll();
            }

            @Override
            public ComponentHealth health() {
                return endpoint.health();
            }

            @Override
            public void close() {
                endpoint.close();
            }
        };
    }
}
