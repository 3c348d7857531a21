package io.otedama.bench.summary;

import static io.otedama.bench.summary.Summary.connections;
import static io.otedama.bench.summary.Summary.f;
import static io.otedama.bench.summary.Summary.micros;

import io.otedama.bench.summary.Results.Result;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the results that have their own Markdown table. */
final class Tables {
    private static final List<Integer> MARKS = List.of(10, 15, 20, 30, 50, 100, 200, 500);

    private final StringBuilder text = new StringBuilder();

    /** Starts a table whose first column is left-aligned and whose other columns are right-aligned. */
    private Tables(String head) {
        text.append("| " + head + " |\n|---|" + "---:|".repeat(head.split("\\|", -1).length - 1) + "\n");
    }

    private Tables row(String cells, Object... values) {
        text.append("| " + f(cells, values) + " |\n");
        return this;
    }

    static String bandwidth(Result it) {
        Tables table = new Tables(
                "protocol | bytes per share | of which upstream | bytes per job | bytes per hour | V1 bytes ÷ these");
        BiConsumer<String, String> line = (kind, title) -> table.row(
                "%s | %.0f | %.0f | %,.0f | %,.0f | %.1f",
                title,
                it.number(kind + ".bytesPerShare"),
                it.number(kind + ".bytesPerShareUp"),
                it.number(kind + ".bytesPerJob"),
                it.number(kind + ".bytesPerHour"),
                it.number(kind + ".factor"));
        line.accept("v1", "Stratum V1");
        line.accept("v2_standard", "Stratum V2, standard channel");
        line.accept("v2_extended", "Stratum V2, extended channel");
        line.accept("proxied", "Stratum V1 behind the edge proxy, from the proxy to the pool");
        return table.text.toString();
    }

    /** Formats the upstream forwarding results by rate and proxy, and the failover time. */
    static String upstream(Result it) {
        Tables table =
                new Tables("forwarded shares | delay, median | delay, p99 | CPU time per share | resident memory");
        it.json().at("/numbers/otedama").fieldNames().forEachRemaining(rate -> {
            forwarding(table, it, "otedama", "Otedama", rate);
            if (it.json().at("/numbers").has("translator")) {
                forwarding(table, it, "translator", "reference translator", rate);
            }
        });
        if (!it.json().at("/numbers").has("failover")) {
            return table.text.toString();
        }
        return table.text
                + f(
                        "\nAfter `kill -9` of the active upstream, all %,.0f miners had new work in %.0f ms (median of"
                                + " %.0f kills; at most %.0f ms), and %.0f were disconnected.\n",
                        it.parameter("connections"),
                        it.thousands("failover/newWorkMicros/p50"),
                        it.number("failover/newWorkMicros/count"),
                        it.thousands("failover/newWorkMicros/max"),
                        it.number("failover/disconnects"));
    }

    private static void forwarding(Tables table, Result it, String proxy, String title, String rate) {
        String at = proxy + "/" + rate;
        table.row(
                "%,d a second, %s | %.2f ms | %.2f ms | %.0f µs | %.0f MB",
                Integer.parseInt(rate),
                title,
                it.thousands(at + "/delayMicros/p50"),
                it.thousands(at + "/delayMicros/p99"),
                it.number(at + "/cpuMicrosPerShare"),
                it.thousands(at + "/residentBytes") / 1e3);
    }

    static String drill(Result it) {
        Tables table = new Tables(
                "fault | rounds | new leader elected, median | first accepted share, median | p90 | maximum");
        it.json().at("/numbers/faults").fieldNames().forEachRemaining(fault -> {
            String at = "faults/" + fault;
            String times = Stream.of("/electedMedianMs", "/medianMs", "/in90PercentMs", "/longestMs")
                    .map(time -> " | " + Summary.seconds(it, at + time))
                    .collect(Collectors.joining());
            table.row("%s | %.0f%s", fault, it.number(at + "/rounds"), times);
        });
        return table.text
                + f("\nOf %,.0f accepted shares %.0f were lost", it.number("accepted"), it.number("lost"))
                + f(
                        " and %.0f credited twice; %.0f base units were paid twice.\n",
                        it.number("twice"), it.number("unbooked"));
    }

    /**
     * Formats the cost of a share for a standalone pool and a cluster: soon after the start and, if measured, after the
     * JIT warm-up.
     */
    static String replica(Results results) {
        Result leader = results.get("replica-leader");
        String load = f("%,.0f connections, %s shares a second", connections(leader), leader.text("parameters/rate"));
        Tables table = new Tables(load + " | standalone | leader with one follower and a witness");
        table.replicaRows("", results.get("replica-alone"), leader);
        results.find("replica-leader-warm")
                .ifPresent(warm -> table.replicaRows("warm JVMs: ", results.get("replica-alone-warm"), warm));
        return table.text.toString();
    }

    private void replicaRows(String phase, Result alone, Result leader) {
        String answer = "load/latencyMicros/";
        row("%sCPU time per accepted share | %s | %s", phase, micros(alone), micros(leader));
        row(
                "%sresponse time, median | %.1f ms | %.1f ms",
                phase, alone.thousands(answer + "p50"), leader.thousands(answer + "p50"));
        row(
                "%sresponse time, p99 | %.1f ms | %.1f ms",
                phase, alone.thousands(answer + "p99"), leader.thousands(answer + "p99"));
    }

    /** Formats the detection rate after each number of expected blocks, by the fraction withheld. */
    static String power(Result withholding) {
        String marks = MARKS.stream().map(mark -> mark + " | ").collect(Collectors.joining());
        Tables table = new Tables("blocks withheld | " + marks + "median");
        for (int part : List.of(25, 50, 75, 100)) {
            String found = MARKS.stream()
                    .map(mark -> withholding.number("withheld" + part + "/foundPercentByExpectedBlocks/" + mark))
                    .map(percent -> f("%.0f %% | ", percent))
                    .collect(Collectors.joining());
            table.row("%d %% | %s%.0f", part, found, withholding.number("withheld" + part + "/medianExpectedBlocks"));
        }
        return table.text.toString();
    }

    /** Formats the false alarms of each kind. */
    static String falseAlarms(Result withholding) {
        Tables table =
                new Tables(f("alarm | false alarms in %,.0f honest worker-days", withholding.number("workerDays")));
        withholding
                .json()
                .at("/numbers/falseAlarms")
                .forEachEntry((kind, count) -> table.row("`%s` | %s", kind, count));
        return table.text.toString();
    }

    /** Summarizes the honest miner's false alarms in one sentence. */
    static String honest(Result withholding) {
        return f(
                "In %,.0f simulated expected blocks of honest work there were %,.0f false alarms: one in %,.0f. At"
                        + " most one in %,.0f is promised.",
                withholding.number("honest/expectedBlocks"),
                withholding.number("honest/falseAlarms"),
                withholding.number("honest/expectedBlocksBetween"),
                withholding.number("promisedBetweenFalseAlarms"));
    }
}
