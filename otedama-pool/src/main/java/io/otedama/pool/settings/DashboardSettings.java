package io.otedama.pool.settings;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.gateway.view.Explorer;
import io.otedama.gateway.view.PoolSite;
import io.otedama.internal.HostPorts;
import io.otedama.pool.input.Section;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code dashboard} section: how the pool presents itself to miners. Immutable.
 *
 * @param logo an image file; null for Otedama's icon
 * @param stratumHost the host that miners are told to connect to; null to derive it from each port's address
 * @param stratumPort the public number of the {@code listen} port, if a load balancer or router changes it; otherwise null
 */
public record DashboardSettings(
        PoolSite site,
        @Nullable Path logo,
        @Nullable String stratumHost,
        @Nullable Integer stratumPort) {
    /** The settings without a {@code dashboard} section. */
    public static final DashboardSettings DEFAULT = new DashboardSettings(PoolSite.DEFAULT, null, null, null);

    static final String KEY = "dashboard";

    private static final int MAX_TEXT_CHARS = 200;

    /** A host name, an IPv4 address or a bracketed IPv6 address, optionally as part of a Stratum URL and with a port. */
    private static final Pattern HOST = Pattern.compile(
            "(?i)(?:stratum[a-z0-9+]*://)?([a-z0-9][a-z0-9._-]{0,252}|\\[[0-9a-f:.]+])(?::([0-9]{1,5}))?/?");

    /** Returns whether anything other than the logo is set. A separate gateway gets all of that from the pool. */
    boolean hasPoolDetails() {
        return !site.equals(PoolSite.DEFAULT) || stratumHost != null;
    }

    static DashboardSettings read(Section root) {
        Section section = root.section(KEY);
        PoolSite site = new PoolSite(
                shortText(section, "name"),
                shortText(section, "contact"),
                isOnByDefault(section, "leaderboard"),
                isOnByDefault(section, "devices"),
                false,
                explorers(section),
                isOnByDefault(section, "defaultExplorers"));
        Path logo = section.inputFile("logo");

        String address = section.text("stratumHost");
        Matcher parts = HOST.matcher(Objects.requireNonNullElse(address, ""));
        boolean valid = parts.matches() && (parts.group(2) == null || isValidPort(Integer.parseInt(parts.group(2))));
        if (address != null && !valid) {
            section.addProblem(
                    "stratumHost",
                    "is not a host name or HOST:PORT",
                    "Write pool.example.org or pool.example.org:3333");
        }
        section.end();
        return valid
                ? new DashboardSettings(
                        site, logo, parts.group(1), parts.group(2) == null ? null : Integer.valueOf(parts.group(2)))
                : new DashboardSettings(site, logo, null, null);
    }

    private static boolean isValidPort(int port) {
        return port > 0 && port <= HostPorts.MAX_PORT;
    }

    private static boolean isOnByDefault(Section section, String name) {
        return section.flag(name) || !section.has(name);
    }

    private static @Nullable String shortText(Section section, String name) {
        String text = section.label(name);
        if (text != null && text.length() > MAX_TEXT_CHARS) {
            section.addProblem(name, "has " + text.length() + " characters", "Use at most " + MAX_TEXT_CHARS);
        }
        return text;
    }

    private static Map<String, Explorer> explorers(Section section) {
        Map<String, Explorer> byCoin = new HashMap<>();
        for (Section entry : section.sections("explorers", "url", "Give the coin and the url of its block explorer")) {
            entry.require("coin", "Give the coin's ticker, such as BTC");
            entry.require("url", "Give the explorer's address, such as https://mempool.space");
            String coin = entry.text("coin");
            if (coin != null
                    && Network.known().stream()
                            .noneMatch(chain -> OfflineCoin.of(chain).isCalled(coin))) {
                entry.addProblem(
                        "coin", "'" + coin + "' is not a known ticker or chain", "Give the coin's ticker, such as BTC");
            }
            Explorer explorer = explorer(entry);
            if (coin != null && explorer != null && byCoin.put(coin.toUpperCase(Locale.ROOT), explorer) != null) {
                entry.addProblem("coin", "has an explorer already", "Keep one entry per coin");
            }
            entry.end();
        }
        return byCoin;
    }

    private static @Nullable Explorer explorer(Section entry) {
        Explorer defaults = entry.parsed("url", Explorer::at);
        String block = link(entry, "block");
        String transaction = link(entry, "transaction");
        String address = link(entry, "address");
        return defaults == null
                ? null
                : new Explorer(
                        Objects.requireNonNullElse(block, defaults.block()),
                        Objects.requireNonNullElse(transaction, defaults.transaction()),
                        Objects.requireNonNullElse(address, defaults.address()));
    }

    private static @Nullable String link(Section entry, String name) {
        return entry.parsed(name, Explorer::requireLink);
    }
}
