package io.otedama.pool.settings;

import io.otedama.payout.PayoutSchemes;
import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options common to all commands that run a pool. Each field is named after its key in {@code pool.yaml}, and its
 * value is parsed exactly like that key.
 */
@SuppressWarnings("UnusedVariable") // The options are read reflectively, by field name.
public class SharedOptions {
    private static final Pattern PARAMETER = Pattern.compile("(?:payout|login|listeners|metrics)\\.[^.]+\\.(.+)");

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address that miners connect to; port 0 picks a free port. Default "
                    + PoolSettings.DEFAULT_LISTEN + ".")
    private @Nullable String listen;

    @Option(
            names = "--sv2",
            paramLabel = "HOST:PORT",
            description = "Also serve Stratum V2 on this address. Give the address of --listen to share one port. "
                    + "Default: Stratum V1 only.")
    private @Nullable String sv2;

    @Option(
            names = "--authority-key",
            paramLabel = "FILE",
            description = "File with the Stratum V2 authority key; created with owner-only permissions if missing. "
                    + "Default: " + Sv2Port.KEY_FILE + " in --data, or a new key at each start without --data.")
    private @Nullable String authorityKey;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "Address of the dashboard, REST API, WebSocket, metrics and health checks, or off. "
                    + "Default " + HttpPort.DEFAULT_LISTEN + ", or a free port if that is in use.")
    private @Nullable String http;

    @Option(
            names = "--algorithm",
            paramLabel = "NAME",
            description = "Proof of work: sha256d, scrypt, x11, skein, qubit, odo or the name of a plug-in. "
                    + "Default: that of the node's chain.")
    private @Nullable String algorithm;

    @Option(
            names = "--difficulty",
            paramLabel = "D",
            description =
                    "Fixed share difficulty for all miners, capped at the network difficulty. Default: " + "vardiff.")
    private @Nullable String difficulty;

    @Option(
            names = "--payout",
            paramLabel = "NAME[:key=value,...]",
            completionCandidates = Schemes.class,
            description = {
                "Payout scheme: ${COMPLETION-CANDIDATES} or the name of a plug-in.",
                "Every scheme takes fee and donation (in basis points, or with %%) and donation-to. "
                        + "Miners then log in with their payout address."
            })
    private @Nullable String payout;

    @Option(
            names = "--login",
            paramLabel = "NAME[:key=value,...]",
            description = "Login plug-in that decides who may mine.")
    private @Nullable String login;

    @Option(
            names = "--listener",
            paramLabel = "NAME[:key=value,...]",
            description = "Event listener plug-in. Repeatable.")
    private @Nullable List<String> listeners;

    @Option(
            names = "--metrics",
            paramLabel = "NAME[:key=value,...]",
            description = "Metrics plug-in that receives every metric, in addition to /metrics. Repeatable.")
    private @Nullable List<String> metrics;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory for the journal, ledger and keys. Default: otedama-data with --payout; "
                    + "otherwise nothing is stored.")
    private @Nullable String data;

    @Option(
            names = "--durability",
            paramLabel = "MODE",
            description = "When shares are fsynced to survive a power loss: batch (default; before the miner's "
                    + "response), interval:100ms or os. All modes survive a process crash.")
    private @Nullable String durability;

    /** Returns the options that were given, as if they had been written in a settings file. */
    public Map<String, Object> options() {
        Map<String, Object> given = new LinkedHashMap<>();
        fields().forEach((key, field) -> {
            Object value = value(field);
            if (value != null && !value.equals(false)) {
                given.put(key, value.equals(true) ? "true" : value);
            }
        });
        return given;
    }

    /** Returns the keys that have a command-line option. */
    Set<String> keys() {
        return fields().keySet();
    }

    private @Nullable Object value(Field field) {
        try {
            field.setAccessible(true);
            return field.get(this);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the option fields by key, in alphabetical order. */
    private Map<String, Field> fields() {
        Map<String, Field> fields = new TreeMap<>();
        for (Class<?> type = getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.isAnnotationPresent(Option.class)) {
                    fields.put(field.getName(), field);
                }
            }
        }
        return fields;
    }

    /**
     * Returns the option for a key such as {@code difficulty.start}, or the key itself if there is no option. The name
     * of a scheme's or plug-in's parameter is appended.
     */
    public String written(String key) {
        Field field = fields().get(topLevelKey(key));
        if (field == null) {
            return key;
        }
        Matcher parameter = PARAMETER.matcher(key);
        return field.getAnnotation(Option.class).names()[0] + (parameter.matches() ? " " + parameter.group(1) : "");
    }

    /** Returns the top-level key that contains the given key. */
    static String topLevelKey(String key) {
        return key.replaceFirst("[.\\[].*", "");
    }

    /** The names of the built-in payout schemes, for {@code --help}. */
    static final class Schemes implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return PayoutSchemes.builtIn().iterator();
        }
    }
}
