package io.otedama.simulation.regions;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryRegionTransport;
import io.otedama.spi.RegionTransport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A broker with one partition for each server. It delays a partition's messages to the main pool until the simulation
 * releases them, which fixes the booking order without asking the pool. Thread-safe.
 */
final class Broker implements RegionTransport {
    private final Map<String, InMemoryRegionTransport> partitions = new HashMap<>();
    private volatile String released = "";
    private volatile boolean isAvailable = true;

    Broker(List<String> servers) {
        servers.forEach(server -> partitions.put(server, new InMemoryRegionTransport()));
    }

    boolean isAvailable() {
        return isAvailable;
    }

    void setAvailable(boolean available) {
        isAvailable = available;
        partitions.values().forEach(partition -> partition.setAvailable(available));
    }

    void clear(String server) {
        partitions.get(server).clear();
    }

    /** Delivers one server's messages to the main pool while an action runs. */
    void release(String server, Runnable action) {
        released = server;
        try {
            action.run();
        } finally {
            released = "";
        }
    }

    /** Accepts no messages of one server while an action runs. */
    void cutOff(String server, Runnable action) {
        partitions.get(server).setAvailable(false);
        try {
            action.run();
        } finally {
            partitions.get(server).setAvailable(isAvailable);
        }
    }

    @Override
    public Endpoint openServer(String server) {
        return partitions.get(server).openServer(server);
    }

    @Override
    public Endpoint openMain(long sinceMillis) {
        Map<String, Endpoint> endpoints = new HashMap<>();
        partitions.forEach((server, partition) -> endpoints.put(server, partition.openMain(sinceMillis)));
        return new Endpoint() {
            @Override
            public CompletableFuture<?> send(String server, byte[] message) {
                return endpoints.get(server).send(server, message);
            }

            @Override
            public byte[] poll() {
                Endpoint endpoint = endpoints.get(released);
                return endpoint == null ? null : endpoint.poll();
            }

            @Override
            public ComponentHealth health() {
                return endpoints.values().iterator().next().health();
            }

            @Override
            public void close() {
                endpoints.values().forEach(Endpoint::close);
            }
        };
    }
}
