package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.payout.PayoutScheme;
import io.otedama.pool.input.Problems;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorkSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Of classes with one name Java takes the first that it finds. So a new jar beside the old one would change nothing, or in a
 * container one day share rewards otherwise than the day before.
 */
final class PluginVersions {
    private static final String SERVICES = "META-INF/services/";

    private PluginVersions() {}

    /**
     * @throws ConfigurationException when two jars have the same plug-in
     */
    static void requireOneOfEach(ClassLoader loader) {
        Problems problems = new Problems(key -> key);
        Map<String, String> jars = new HashMap<>();
        for (Class<?> service : List.of(PayoutScheme.class, ProofOfWork.class, ProofOfWorkSource.class)) {
            try {
                for (URL file : Collections.list(loader.getResources(SERVICES + service.getName()))) {
                    add(file, jars, problems);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        problems.throwIfAny();
    }

    /** @param jars where each plug-in was found first */
    private static void add(URL file, Map<String, String> jars, Problems problems) throws IOException {
        String jar = file.toString().replaceFirst("^(jar:)?(file:)?", "").replaceFirst("!?/" + SERVICES + ".*", "");
        try (InputStream in = file.openStream()) {
            String names = new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("#.*", "");
            names.lines().map(String::strip).filter(name -> !name.isEmpty()).forEach(name -> {
                String first = jars.putIfAbsent(name, jar);
                if (first != null && !first.equals(jar)) {
                    problems.add(
                            "plugins",
                            name + " is in " + first + " and in " + jar,
                            "Remove the jar that is out of date");
                }
            });
        }
    }
}
