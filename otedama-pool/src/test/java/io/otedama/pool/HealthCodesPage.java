package io.otedama.pool;

import io.otedama.health.Area;
import io.otedama.health.HealthCode;
import io.otedama.operation.Operation;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the tables of {@code docs/reference/health-codes.md} from the catalogue. */
final class HealthCodesPage {
    static final String COMMAND =
            "./mvnw -Pquick test -pl otedama-pool -am -Dtest=HealthCodesTest -Dsurefire.failIfNoSpecifiedTests=false -Ddocs.rewrite=true";

    private static final String MARKER = "<!-- The rest of this page is generated";

    private HealthCodesPage() {}

    /** Returns the page with its own introduction and the current tables. */
    static String updated(String page) {
        StringBuilder text = new StringBuilder(page.substring(0, page.indexOf(MARKER)));
        text.append(MARKER + " from HealthCode.java by\n" + COMMAND + "\n-->\n");
        for (Area area : Area.values()) {
            text.append("\n## " + area.heading() + "\n\n| code | cause | topics | operations |\n|---|---|---|---|\n");
            Stream.of(HealthCode.values())
                    .filter(code -> code.area() == area)
                    .sorted(Comparator.comparing(HealthCode::name))
                    .forEach(code -> text.append(row(code)));
        }
        return text.toString();
    }

    private static String row(HealthCode code) {
        String operations = code.operations().stream()
                .map(operation -> " `" + nameOf(operation) + "`")
                .collect(Collectors.joining(","));
        return "| `%s` | %s | %s |%s |\n".formatted(code, code.meaning(), String.join(", ", code.topics()), operations);
    }

    private static String nameOf(Operation operation) {
        return operation.commandWords().isEmpty()
                ? operation.route().orElseThrow().toString()
                : String.join(" ", operation.commandWords());
    }
}
