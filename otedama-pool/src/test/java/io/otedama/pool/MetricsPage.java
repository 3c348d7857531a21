package io.otedama.pool;

import static io.otedama.pool.GeneratedPage.code;
import static io.otedama.pool.GeneratedPage.codes;
import static io.otedama.pool.GeneratedPage.prose;

import io.otedama.pool.RegisteredMetrics.Metric;
import io.otedama.share.ShareVerdict;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.Event;
import jdk.jfr.EventType;
import jdk.jfr.ValueDescriptor;

/** Generates the reference of metrics from their registrations, and that of Flight Recorder events from their classes. */
final class MetricsPage {
    /** A metric belongs to the first section that matches the beginning of its name. */
    private static final List<Section> SECTIONS = List.of(
            new Section("Shares", "(stratum_)?share", ""),
            new Section("Blocks and work", "block|merged|trial|(stratum_)?job", ""),
            new Section("Miners and connections", "pool_hashrate|workers|sessions|stratum", ""),
            new Section("Accounts and money", "accounts|ledger|outcome", ""),
            new Section("Pipeline and journal", "pipeline|journal|backup", ""),
            new Section("Memory", "memory", "See docs/guides/memory.md#the-memory-budget."),
            new Section("Guard and alarms", "guard|security", "See docs/concepts/guard.md."),
            new Section(
                    "Upstream pools",
                    "upstream",
                    "These cover all upstreams together. `GET /api/v1/upstreams` has the figures of each."),
            new Section(
                    "Regional servers", "region", "A regional server exports the first, and its main pool the others."),
            new Section("Health and version", "", "See docs/reference/health.md."));

    private static final Pattern VERDICT = Pattern.compile("/\\*\\* (.*) \\*/\\s+([A-Z_0-9]+)\\(");
    private static final Pattern EVENT = Pattern.compile("(?s)package ([\\w.]+);.*class (\\w+) extends Event ");
    private static final Set<String> STANDARD_FIELDS = Set.of("startTime", "duration", "eventThread", "stackTrace");

    private record Section(String heading, String names, String note) {
        static Section of(Metric metric) {
            return SECTIONS.stream()
                    .filter(section -> metric.name().matches("otedama_(" + section.names + ").*"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private MetricsPage() {}

    static String text(List<Metric> metrics) throws ClassNotFoundException {
        GeneratedPage page = new GeneratedPage("Metrics", "the metrics that running pools register");
        page.add("""
                `GET /metrics` serves these metrics, and [Monitoring with Prometheus](docs/reference/monitoring.md) shows how to scrape them.
                Those of TLS, merged mining, upstream pools, their earnings and regional servers exist only in a pool that has the feature.
                """);
        for (Section section : SECTIONS) {
            page.add("## " + section.heading);
            page.add(section.note);
            Map<String, List<Metric>> alike = metrics.stream()
                    .filter(metric -> Section.of(metric).equals(section))
                    .collect(Collectors.groupingBy(
                            metric -> metric.name() + " " + metric.description(), TreeMap::new, Collectors.toList()));
            page.addTable(
                    List.of("metric", "type", "meaning"),
                    alike.values().stream().map(MetricsPage::row));
        }
        page.add("## Share verdicts");
        page.addTable(List.of("verdict", "message to the miner", "meaning"), verdicts());
        page.add("## Flight Recorder events");
        page.add("See docs/reference/monitoring.md#flight-recordings.");
        page.addTable(List.of("event", "emitted for", "fields"), events());
        return page.text();
    }

    /** Takes the series of one metric that have the same description. */
    private static List<String> row(List<Metric> series) {
        Metric first = series.get(0);
        String labels = first.labels();
        String meaning = prose(first.description()) + ".";
        if (series.size() > 1) {
            meaning += labels.equals("verdict")
                    ? " See [Share verdicts](#share-verdicts)."
                    : " The label is one of " + codes(series.stream().map(Metric::value)) + ".";
        } else if (!first.value().isEmpty()) {
            labels += "=\"" + first.value() + "\"";
        }
        return List.of(code(first.name() + (labels.isEmpty() ? "" : "{" + labels + "}")), first.type(), meaning);
    }

    private static Stream<List<String>> verdicts() {
        Map<String, String> javadoc = SourceTree.ofRepository().main().stream()
                .filter(source -> source.path().endsWith("ShareVerdict.java"))
                .flatMap(source -> VERDICT.matcher(source.text()).results())
                .collect(Collectors.toMap(
                        found -> found.group(2), found -> found.group(1).replaceAll("\\{@code (.*?)}", "`$1`")));
        return Stream.of(ShareVerdict.values())
                .map(verdict -> List.of(
                        code(verdict.name().toLowerCase(Locale.ROOT)),
                        verdict.code() == 0 ? "" : verdict.message(),
                        javadoc.getOrDefault(verdict.name(), "")));
    }

    private static Stream<List<String>> events() throws ClassNotFoundException {
        Map<String, List<String>> rows = new TreeMap<>();
        for (JavaSource source : SourceTree.ofRepository().main()) {
            Matcher declaration = EVENT.matcher(source.text());
            if (source.text().contains("import jdk.jfr.Event;") && declaration.find()) {
                EventType type = EventType.getEventType(Class.forName(declaration.group(1) + "." + declaration.group(2))
                        .asSubclass(Event.class));
                Stream<String> fields = type.getFields().stream()
                        .map(ValueDescriptor::getName)
                        .filter(name -> !STANDARD_FIELDS.contains(name));
                rows.put(type.getName(), List.of(code(type.getName()), type.getDescription(), codes(fields)));
            }
        }
        return rows.values().stream();
    }
}
