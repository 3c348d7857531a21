package io.otedama.region;

import io.otedama.PoolConfig;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.RegionTransport;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The settings with which a main pool books the shares of regional servers. */
public record MainConfig(RegionTransport transport, SigningKey key, List<Server> servers) {
    /** Each server costs the main pool two signature operations and a journal flush per second. */
    public static final int MAX_SERVERS = 100;

    /** @param stratum the address that the dashboard offers to miners; may be empty */
    public record Server(String name, VerifyingKey key, String stratum) {
        public Server {
            ServerConfig.requireName("regions.servers", name);
        }
    }

    /** @throws ConfigurationException if a name is repeated, or there are too many */
    public MainConfig {
        servers = List.copyOf(servers);
        List<ConfigProblem> problems = problemsOf(servers);
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }

    /** Returns the mistakes in a list of servers. */
    public static List<ConfigProblem> problemsOf(List<Server> servers) {
        ConfigChecks checks = new ConfigChecks("regions.");
        Set<String> names = new HashSet<>();
        for (Server server : servers) {
            checks.require(
                    names.add(server.name),
                    "servers",
                    "lists " + server.name + " twice",
                    "Give each server its own name");
        }
        checks.require(
                servers.size() <= MAX_SERVERS,
                "servers",
                "has " + servers.size() + " entries",
                "Use at most " + MAX_SERVERS);
        return checks.problems();
    }

    /** Returns what keeps a pool with these settings from having regional servers. */
    public static List<ConfigProblem> problemsOf(PoolConfig pool, boolean usesOwnNodes) {
        ConfigChecks checks = new ConfigChecks("");
        PayoutTerms terms = pool.payout();
        if (terms != null && terms.problems().isEmpty() && terms.paysInCoinbase() && !terms.paysFinderInCoinbase()) {
            checks.add(
                    "payout",
                    "divides the reward in the coinbase, which regional servers cannot do without the ledger",
                    "Pay from the wallet instead, as with " + terms.scheme() + ":direct=no");
        }
        checks.require(
                usesOwnNodes,
                "regions",
                "needs work from the pool's own nodes, which verify the regional servers' blocks",
                "Set nodes, and list them among the work sources");
        return checks.problems();
    }
}
