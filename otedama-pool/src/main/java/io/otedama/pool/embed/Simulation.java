package io.otedama.pool.embed;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.OptionalLibrary;
import io.otedama.internal.SafeClose;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.demo.DemoDaemon;
import io.otedama.pool.demo.SimulatedNode;
import io.otedama.pool.input.CodeSettings;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.CustomEngine;
import io.otedama.pool.settings.CustomParts;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Points a pool's settings at a {@link SimulatedNode}, once it is certain that simulated blocks and payments can reach nothing
 * real.
 *
 * @param options the pool's settings, with the node's
 */
record Simulation(SimulatedNode node, PoolOptions options) {
    /** The keys that name a real daemon, coin, pool or store. */
    private static final List<String> REAL_KEYS = List.of(
            "nodes",
            "wallet",
            "address",
            "zmq",
            "templateProvider",
            "family",
            "merged",
            "upstreams",
            "federation",
            "replica",
            "region",
            "regions",
            "store",
            "backup");

    /** @throws ConfigurationException listing everything real that the settings name */
    static Simulation open(List<String> miners, PoolOptions options, CodeSettings code, CustomParts parts) {
        OptionalLibrary.REGTEST.problem(Simulation.class, "simulate").ifPresent(missing -> {
            throw new ConfigurationException(List.of(missing));
        });
        Section root = options.unvalidated();
        boolean pays = root.has("payout") && !"none".equalsIgnoreCase(root.text("payout"));
        Path given = root.path("data");
        Path real = given == null && pays ? DataDirectory.DEFAULT_PATH : given;
        requireNothingReal(root, parts, real);

        // A relative path would make a new ledger look for an earlier one nearby, where another simulation's owes
        // nothing.
        Path data = real == null ? null : DataDirectory.simulation(real).toAbsolutePath();
        SimulatedNode node =
                new SimulatedNode(miners, Objects.requireNonNullElse(root.exact("minerPassword"), "x"), data);
        return SafeClose.onFailure(node, () -> {
            CodeSettings settings = code.copy();
            settings.put("nodes", List.of(node.url()));
            settings.put("address", node.newAddress());
            if (data != null) {
                settings.put("data", data);
            }
            if (parts.engine().vardiff() == null) {
                settings.put("difficulty", SimulatedNode.shareDifficulty());
            }
            if (pays) {
                PaymentPolicy policy = Objects.requireNonNullElse(
                        root.overlay("payments", PaymentPolicy.class), PaymentPolicy.defaults());
                settings.put("wallet", node.url());
                settings.remove("walletPassphrase");
                settings.put("payments", CodeSettings.overlay("payments", DemoDaemon.withFastSchedule(policy)));
            }
            return new Simulation(node, options.with(settings, withShortMaturity(parts)));
        });
    }

    private static void requireNothingReal(Section root, CustomParts parts, @Nullable Path data) {
        List<String> keys = new ArrayList<>(REAL_KEYS.stream().filter(root::has).toList());
        if ("none".equalsIgnoreCase(root.text("backup"))) {
            keys.remove("backup");
        }
        addIfGiven(keys, "node", parts.node());
        addIfGiven(keys, "wallet", parts.wallet());
        addIfGiven(keys, "store", parts.store());
        addIfGiven(keys, "journal", parts.stores().journal());
        addIfGiven(keys, "ledgerStore", parts.stores().ledger());
        List<ConfigProblem> problems = new ArrayList<>();
        keys.forEach(key -> problems.add(new ConfigProblem(
                key,
                "cannot be combined with simulate, whose blocks and payments are not real",
                "Remove one of the two")));
        if (data != null
                && Stream.of(DataDirectory.JOURNAL, DataDirectory.UNFINISHED_JOURNAL, DataDirectory.CUSTOM_JOURNAL)
                        .anyMatch(journal -> Files.exists(journal.in(data)))) {
            problems.add(new ConfigProblem(
                    "data", data + " has the ledger of a real pool", "Give simulate another data directory"));
        }
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }

    private static void addIfGiven(List<String> keys, String key, @Nullable Object component) {
        if (component != null) {
            keys.add(key);
        }
    }

    private static CustomParts withShortMaturity(CustomParts parts) {
        List<CustomEngine.Choice> choices = new ArrayList<>(parts.engine().choices());
        choices.add(new CustomEngine.Choice("maturity", engine -> engine.maturity(SimulatedNode.CONFIRMATIONS)));
        return new CustomParts(
                null,
                null,
                parts.payments(),
                null,
                parts.frontEnds(),
                parts.errorHandler(),
                parts.regionTransport(),
                parts.stores(),
                new CustomEngine(parts.engine().vardiff(), choices));
    }
}
