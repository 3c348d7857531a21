package io.otedama.bench.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.otedama.internal.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Shows reports to people: one line per number, one or two reports side by side. */
final class ReportTable {
    private ReportTable() {}

    /** One line per value: the path of its names, then the value. */
    static String of(JsonNode report) {
        List<List<String>> rows = new ArrayList<>();
        flatten("", report, (name, value) -> rows.add(List.of(name, value.asText())));
        return String.join("\n", Columns.align(rows, "ll")) + "\n";
    }

    /** Two reports and, where both have a number, b / a; -1 stands for none. What describes machine, date and plan is left out when it is alike. */
    static String compare(JsonNode a, JsonNode b) {
        JsonNode none = TextNode.valueOf("-");
        Map<String, JsonNode[]> pairs = new TreeMap<>();
        flatten("", a, (name, value) -> pairs.put(name, new JsonNode[] {value, none}));
        flatten("", b, (name, value) -> pairs.computeIfAbsent(name, only -> new JsonNode[] {none, none})[1] = value);
        List<List<String>> rows = new ArrayList<>(List.of(List.of("", "a", "b", "b/a")));
        pairs.forEach((name, pair) -> {
            boolean hasRatio = pair[0].doubleValue() > 0 && pair[1].isNumber() && pair[1].doubleValue() >= 0;
            String ratio = String.format(Locale.ROOT, "%.3f", pair[1].doubleValue() / pair[0].doubleValue());
            if (hasRatio || !pair[0].equals(pair[1])) {
                rows.add(List.of(name, pair[0].asText(), pair[1].asText(), hasRatio ? ratio : ""));
            }
        });
        return String.join("\n", Columns.align(rows, "lrrr")) + "\n";
    }

    private static void flatten(String path, JsonNode node, BiConsumer<String, JsonNode> into) {
        if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                flatten(path + "[" + i + "]", node.get(i), into);
            }
        } else if (node.isObject()) {
            node.forEachEntry((name, value) -> flatten(path.isEmpty() ? name : path + "." + name, value, into));
        } else {
            into.accept(path, node);
        }
    }
}
