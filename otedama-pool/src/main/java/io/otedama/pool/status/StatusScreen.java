package io.otedama.pool.status;

import io.otedama.pool.console.LiveLine;
import io.otedama.pool.status.PoolStatus.Block;
import io.otedama.pool.status.PoolStatus.Coin;
import io.otedama.pool.status.PoolStatus.Issue;
import io.otedama.pool.status.PoolStatus.Mining;
import io.otedama.pool.status.PoolStatus.Source;
import io.otedama.pool.status.PoolStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats a status for people: one labelled line per fact, and then each health issue with its remedy. */
final class StatusScreen {
    private final List<String> lines = new ArrayList<>();

    private StatusScreen() {}

    static List<String> of(PoolStatus status, long nowMillis) {
        StatusScreen screen = new StatusScreen();
        Mining mining = status.mining();
        screen.add("Pool", describeState(status.state(), mining));
        screen.add("Health", describeHealth(status));
        status.reasons()
                .forEach(reason -> screen.add(status.state() == State.FOLLOWER ? "Cluster" : "Not ready", reason));
        status.nodes().forEach(node -> screen.add("Node", node));
        if (mining != null) {
            screen.addMining(mining, nowMillis);
            screen.addBalances(status.coins());
        }
        status.issues().forEach(screen::addIssue);
        return screen.lines;
    }

    private static String describeState(State state, @Nullable Mining mining) {
        if (mining != null) {
            return "running on " + mining.chain()
                    + (mining.height() == null ? "" : ", mining block " + mining.height());
        }
        return state == State.FOLLOWER ? "cluster follower; the leader has the workers and balances" : state.word();
    }

    private static String describeHealth(PoolStatus status) {
        if (status.issues().isEmpty()) {
            return status.healthy() ? "all checks pass" : "not ready";
        }
        return count(status.issues().size(), "issue") + ", see below";
    }

    private void addMining(Mining mining, long nowMillis) {
        mining.upstreams().forEach(upstream -> add("Upstream", upstream));
        add("Workers", mining.workers() + " online, " + count(mining.connections(), "connection"));
        add(
                "Hashrate",
                LiveLine.hashrate(mining.hashrate().fiveMinutes()) + " (5 min), "
                        + LiveLine.hashrate(mining.hashrate().oneHour()) + " (1 h), "
                        + LiveLine.hashrate(mining.hashrate().oneDay()) + " (24 h)");
        Block block = mining.lastBlock();
        add(
                "Last block",
                block == null
                        ? "none yet"
                        : block.height() + ", "
                                + block.status().replace('_', ' ') + ", "
                                + age(nowMillis - block.epochMillis()));
    }

    private void addBalances(@Nullable List<Coin> coins) {
        if (coins == null) {
            add("Owed", "unknown, because the ledger does not respond");
            return;
        }
        for (Coin coin : coins) {
            Long due = coin.due();
            add(
                    "Owed",
                    amount(coin, coin.owed())
                            + (due == null ? "" : ", of which " + amount(coin, due) + " is due")
                            + (coin.immature() == 0 ? "" : "; " + amount(coin, coin.immature()) + " more is immature"));
        }
    }

    private void addIssue(Issue issue) {
        lines.add("");
        lines.add(issue.code() + " (" + issue.status() + "): " + issue.cause());
        lines.add("  " + issue.detail());
        lines.add("  What to do: " + issue.remedy());
    }

    private void add(String label, Source source) {
        String detail = source.detail().replace(source.name() + " ", "");
        add(label, source.name() + " " + source.status() + (detail.isEmpty() ? "" : ", " + detail));
    }

    private void add(String label, String text) {
        lines.add(String.format(Locale.ROOT, "%-11s %s", label, text));
    }

    private static String amount(Coin coin, long baseUnits) {
        return coin.unit().format(baseUnits, coin.ticker());
    }

    private static String age(long millis) {
        Duration age = Duration.ofMillis(millis);
        if (age.toMinutes() < 1) {
            return "just now";
        }
        if (age.toHours() < 2) {
            return count(age.toMinutes(), "minute") + " ago";
        }
        return (age.toDays() < 2 ? count(age.toHours(), "hour") : count(age.toDays(), "day")) + " ago";
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
