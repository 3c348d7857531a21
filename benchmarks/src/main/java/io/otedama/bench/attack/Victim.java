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
    /** One hash in 256 is a share: hard enough that flooders miss, and easy enough that honest miners find shares. */
    static final String DIFFICULTY = "0.000000059604644775390625";

    private static final long START_TIMEOUT_SECONDS = 60;
    private static final long HTTP_TIMEOUT_SECONDS = 2;

    /**
     * Returns typical pool settings, except that shares are easy and no address is exempt from the guard, because
     * attackers and miners share a host.
     *
     * @param extraLines additional lines, appended verbatim
     */
    static String yaml(List<String> extraLines) {
        return """
                listen: 127.0.0.1:0
                sv2: 127.0.0.1:0
                sv2Acknowledge: 1
                difficulty: %s
                guard:
                  exempt: []
                """.formatted(DIFFICULTY) + String.join("\n", extraLines) + "\n";
    }

    /**
     * Describes a started pool; returns when miners can connect.
     *
     * @param http null to use the address that the pool prints
     */
    static Victim of(PoolProcess pool, @Nullable InetSocketAddress http) {
        return new Victim(
                pool.require("stratum", START_TIMEOUT_SECONDS),
                pool.require("sv2", START_TIMEOUT_SECONDS),
                http == null ? pool.await("http", HTTP_TIMEOUT_SECONDS) : http,
                pool.pid());
    }

    /**
     * Validates the addresses.
     *
     * @throws IllegalArgumentException if one is not a loopback address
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

    /** Returns the address that an attack targets, or null if the pool has no such port. */
    @Nullable
    InetSocketAddress portFor(Attack attack) {
        return Attack.OVER_HTTP.contains(attack) ? http : stratum;
    }
}
