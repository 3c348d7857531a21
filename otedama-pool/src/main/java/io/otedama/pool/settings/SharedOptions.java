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
 * The options that every command with a pool has. Each field is called as its key in {@code pool.yaml}: an option says what
 * the file could say, and is read as the file is.
 */
@SuppressWarnings("UnusedVariable") // options are read by the names of their fields
public class SharedOptions {
    private static final Pattern PARAMETER = Pattern.compile("(?:payout|login|listeners|metrics)\\.[^.]+\\.(.+)");

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "For miners; port 0 takes a free one. Default " + PoolSettings.DEFAULT_LISTEN + ".")
    private @Nullable String listen;

    @Option(
            names = "--sv2",
            paramLabel = "HOST:PORT",
            description =
                    "Speaks Stratum V2 as well. The address of --listen: one port for both. Default: Stratum V1 alone.")
    private @Nullable String sv2;

    @Option(
            names = "--authority-key",
            paramLabel = "FILE",
            description = "Key that signs for --sv2; made, for its owner only, when it does not exist. Default: "
                    + Sv2Port.KEY_FILE + " in --data, else a new one at each start.")
    private @Nullable String authorityKey;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "Dashboard, REST, WebSocket, metrics and health; off: nowhere. Default "
                    + HttpPort.DEFAULT_LISTEN + ", or a free port when it is busy.")
    private @Nullable String http;

    @Option(
            names = "--algorithm",
            paramLabel = "NAME",
            description =
                    "sha256d, scrypt, x11, skein, qubit, odo or the name of a plug-in. Default: that of the daemon's chain.")
    private @Nullable String algorithm;

    @Option(
            names = "--difficulty",
            paramLabel = "D",
            description = "The same share difficulty for everybody, however small; never above the network's."
                    + " Default: follows each miner.")
    private @Nullable String difficulty;

    @Option(
            names = "--payout",
            paramLabel = "NAME[:key=value,...]",
            completionCandidates = Schemes.class,
            description = {
                "How rewards are shared out: ${COMPLETION-CANDIDATES} or the name of a plug-in.",
                "Every scheme takes fee and donation (basis points) and donation-to. User names are then addresses."
            })
    private @Nullable String payout;

    @Option(
            names = "--login",
            paramLabel = "NAME[:key=value,...]",
            description = "A plug-in that decides who may mine.")
    private @Nullable String login;

    @Option(
            names = "--listener",
            paramLabel = "NAME[:key=value,...]",
            description = "A plug-in that hears what happens. Repeatable.")
    private @Nullable List<String> listeners;

    @Option(
            names = "--metrics",
            paramLabel = "NAME[:key=value,...]",
            description = "A plug-in that gets every number, beside /metrics. Repeatable.")
    private @Nullable List<String> metrics;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Keeps everything here. Default: nothing outlives the process; with --payout: otedama-data.")
    private @Nullable String data;

    @Option(
            names = "--durability",
            paramLabel = "MODE",
            description =
                    "When shares in --data are safe from a power loss: batch (default, before the miner hears of it),"
                            + " interval:100ms or os. From a kill they are safe in any case.")
    private @Nullable String durability;

    /** The options that were given, as if they had been written in a file. */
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

    /** The keys that have an option. */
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

    /** By key, in the order of the alphabet. */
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

    /** The option for a key such as {@code difficulty.start}; the key itself where there is none. A parameter of a scheme or a plug-in stands behind it. */
    public String written(String key) {
        Field field = fields().get(root(key));
        if (field == null) {
            return key;
        }
        Matcher parameter = PARAMETER.matcher(key);
        return field.getAnnotation(Option.class).names()[0] + (parameter.matches() ? " " + parameter.group(1) : "");
    }

    /** The key at the root of the file, below which a key stands. */
    static String root(String key) {
        return key.replaceFirst("[.\\[].*", "");
    }

    /** That need no plug-in. */
    static final class Schemes implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return PayoutSchemes.builtIn().iterator();
        }
    }
}
