package io.otedama.pool;

import static io.otedama.pool.GeneratedPage.anchor;
import static io.otedama.pool.GeneratedPage.code;
import static io.otedama.pool.GeneratedPage.codes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.health.Area;
import io.otedama.health.HealthCode;
import io.otedama.operation.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the explanations of the health codes, for the manual and for the console. */
final class HealthCodesPage {
    private static final String INTRODUCTION = """
            Every [health issue](docs/reference/health.md) has a code. Match the code in alerts and programs: it stays the same in later
            versions, while the sentences may be reworded. Later versions may add codes.

            | where | field |
            |---|---|
            | The probes, and `GET /api/v1/pool` | `troubles[].code` |
            | `GET /api/v1/components` | `items[].code`, also in `parts` |
            | Webhook notifications | `newest[].code` |
            | Prometheus | The `code` label, as in `otedama_trouble{code="WALLET_LOCKED"} > 0` |
            | Java | `Trouble.code()` and `ComponentHealth.code()` |

            The console shows each issue with its *detail*, which has the names and amounts, and with commands that are filled
            in for your pool. "If `payments` reports an issue" refers to the health component of that name. The *topics* of a code decide
            who is [notified](docs/guides/notifications.md) of it. Where a remedy says "reload the pool", the issue has the
            [command for your pool](docs/guides/restart.md), or asks for a restart if it has none.

            A plug-in sets its own code with `ComponentHealth.because(code, cause, remedy)`. Its issues have the topic `components`, or
            `payments` if the component's name begins with that word. In the console, they get the buttons of the commands that
            their remedy names.
            """;

    /** The names of settings and components that are also ordinary words, and so need markup to be understood. */
    private static final Pattern NAME = Pattern.compile("(?<=[Ss]et )(payout|wallet|data|address|size)\\b"
            + "|(?<= to | from | under )(nodes|merged|upstreams|notify|none)\\b(?! from)|(?<=user and )expect|(?<=raise )overdue"
            + "|reserve=|(?<== in )payout|(?<=Check that |correct )address|\\b(firmware|kafka|pays)(?= setting)|backup(\\.\\w+)?: \\w+"
            + "|(?<=If |, | or )[a-z]+(?=(, [a-z]+)*( or [a-z]+)? reports an issue)");

    private final WrittenRemedies remedies;

    HealthCodesPage(WrittenRemedies remedies) {
        this.remedies = remedies;
    }

    String text() {
        GeneratedPage page = new GeneratedPage("Health issue codes", "HealthCode, Area and the reported remedies");
        page.add(INTRODUCTION);
        for (Area area : Area.values()) {
            page.add("## " + area.heading());
            page.add(area.background());
            Stream.of(HealthCode.values())
                    .filter(code -> code.area() == area)
                    .sorted(Comparator.comparing(HealthCode::name))
                    .forEach(code -> add(code, page));
        }
        return page.text();
    }

    private void add(HealthCode code, GeneratedPage page) {
        List<String> steps = remediesOf(code);
        String operations =
                code.operations().stream().map(HealthCodesPage::link).collect(Collectors.joining(", "));
        page.add("### " + code(code.name()));
        page.add(code.meaning() + ".");
        page.add(
                steps.size() == 1
                        ? "**What to do:** " + steps.get(0)
                        : "**What to do:** The issue says which of these applies.\n\n- " + String.join("\n- ", steps));
        page.add("See " + code.area().manual() + (operations.isEmpty() ? "" : ", " + operations) + ". Topics: "
                + codes(code.topics().stream()) + ".");
    }

    /** Returns the data of {@code explanation.js}. */
    JsonNode forConsole() {
        ObjectNode root = new ObjectMapper().createObjectNode().put("generatedBy", "GeneratedReferenceTest");
        for (Area area : Area.values()) {
            root.withObject("/areas")
                    .putObject(area.name())
                    .put("background", area.background())
                    .put("manual", area.manual())
                    .put("manualTitle", GeneratedPage.titleOf(area.manual()));
        }
        for (HealthCode code : HealthCode.values()) {
            ObjectNode entry = root.withObject("/codes")
                    .putObject(code.name())
                    .put("area", code.area().name())
                    .put("meaning", code.meaning() + ".");
            remediesOf(code).forEach(entry.putArray("remedies")::add);
        }
        return root;
    }

    private List<String> remediesOf(HealthCode code) {
        List<String> written = remedies.of(code).stream()
                .map(text -> GeneratedPage.prose(NAME.matcher(text).replaceAll("`$0`")))
                .toList();
        return written.isEmpty() ? List.of("The issue gives the exact remedy for your pool.") : written;
    }

    private static String link(Operation operation) {
        boolean isRoute = operation.commandWords().isEmpty();
        String name = isRoute ? operation.route().orElseThrow().toString() : String.join(" ", operation.commandWords());
        return "[" + code(name) + "](" + (isRoute ? "routes.md" : "commands.md") + anchor(name) + ")";
    }
}
