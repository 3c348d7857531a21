package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Providers;
import io.otedama.payout.PayoutScheme;
import io.otedama.plugin.ListenerPlugin;
import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.MetricsPlugin;
import io.otedama.pool.input.Problems;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorkSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Of classes with one name Java takes the first that it finds. So a new jar beside the old one would change nothing, or in a
 * container one day share rewards otherwise than the day before.
 */
final class PluginVersions {
    private static final List<Class<?>> KINDS = List.of(
            PayoutScheme.class,
            ProofOfWork.class,
            ProofOfWorkSource.class,
            LoginPlugin.class,
            ListenerPlugin.class,
            MetricsPlugin.class);

    private PluginVersions() {}

    /**
     * @throws ConfigurationException when two jars have the same plug-in
     */
    static void requireOneOfEach(ClassLoader loader) {
        Problems problems = new Problems(key -> key);
        Map<String, String> jars = new HashMap<>();
        for (Class<?> kind : KINDS) {
            for (Providers.Entry entry : Providers.entries(kind, loader)) {
                String first = jars.putIfAbsent(entry.className(), entry.jar());
                if (first != null && !first.equals(entry.jar())) {
                    problems.add(
                            "plugins",
                            entry.className() + " is in " + first + " and in " + entry.jar(),
                            "Remove the jar that is out of date");
                }
            }
        }
        problems.throwIfAny();
    }
}
