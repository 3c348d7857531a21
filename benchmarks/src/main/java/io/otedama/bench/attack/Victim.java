package io.otedama.bench.attack;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.PoolProcess;
import io.otedama.bench.run.ServerProcess;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pool under attack. Immutable.
 *
 * @param stratum its Stratum V1 address
 * @param sv2 its Stratum V2 address, or null
 * @param http its HTTP address, or null
 * @param pid its process ID, or null if unknown
 */
public record Victim(
        InetSocketAddress stratum,
        @Nullable InetSocketAddress sv2,
        @Nullable InetSocketAddress http,
        @Nullable Long pid) {
    /** One hash in 256 is a share: enough for flooders to miss, little enough for miners to hit. */
    static final String DIFFICULTY = "0.000000059604644775390625";

    private static final long START_SECONDS = 60;
    private static final long HTTP_SECONDS = 2;

    /**
     * Settings of any operator, but that shares are easy and nobody is exempt: attackers and miners share a machine.
     *
     * @param more lines that are added as they are
     */
    static String yaml(List<String> more) {
        return """
                listen: 127.0.0.1:0
                sv2: 127.0.0.1:0
                sv2Acknowledge: 1
                difficulty: %s
                guard:
                  exempt: []
                """.formatted(DIFFICULTY) + String.join("\n", more) + "\n";
    }

    /**
     * Returns when miners can connect.
     *
     * @param http null: where the pool says
     */
    static Victim of(PoolProcess pool, @Nullable InetSocketAddress http) {
        return new Victim(
                pool.require("stratum", START_SECONDS),
                pool.require("sv2", START_SECONDS),
                http == null ? pool.await("http", HTTP_SECONDS) : http,
                pool.pid());
    }

    /**
     * @throws IllegalArgumentException when an address is not this host's own
     */
    public Victim {
        for (InetSocketAddress address : Arrays.asList(stratum, sv2, http)) {
            LoopbackAddress.require(
                    address, "attacks are restricted to this host: " + address + " is not a loopback address");
        }
    }

    ServerProcess process() {
        return new ServerProcess(pid == null ? List.of() : List.of(pid));
    }

    /** Null where it has none. */
    @Nullable
    InetSocketAddress portFor(Attack attack) {
        return Attack.OVER_HTTP.contains(attack) ? http : stratum;
    }
}
