package io.otedama.pool.init;

import io.otedama.error.ConfigurationException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who receives the block rewards of a new pool. */
enum Mode {
    SOLO("solo", "Each block pays the miner that found it. Miners log in with their address.", ""),
    OWN("", "Every block pays your own address. Miners log in with any name.", ""),
    SHARED("tides", "Each block is split by recent work. Miners log in with their address.", ""),
    HOSTING(
            "pplns",
            "What another pool pays you is split among your customers. Miners log in with a customer's name.",
            "underfull=scale");

    private final String scheme;
    private final String description;
    private final String parameters;

    Mode(String scheme, String description, String parameters) {
        this.scheme = scheme;
        this.description = description;
        this.parameters = parameters;
    }

    SchemeChoice defaultScheme() {
        return new SchemeChoice(scheme, parameters);
    }

    /** Returns whether the pool can owe its miners money. */
    boolean keepsBalances() {
        return this == SHARED || this == HOSTING;
    }

    String description() {
        return description;
    }

    /** Returns the numbered choices, one per line. */
    static String menu() {
        return Stream.of(values())
                .map(mode -> String.format(Locale.ROOT, "  %s) %-7s  %s\n", mode.number(), mode, mode.description))
                .collect(Collectors.joining());
    }

    /** Parses a name, or a number of the {@linkplain #menu menu}. */
    static Mode parse(String text) {
        return Stream.of(values())
                .filter(mode ->
                        mode.name().equalsIgnoreCase(text) || mode.number().equals(text))
                .findFirst()
                .orElseThrow(() -> new ConfigurationException(
                        "--mode", "'" + text + "' is not a mode", "Use solo, own, shared or hosting"));
    }

    private String number() {
        return String.valueOf(List.of(values()).indexOf(this) + 1);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
