package io.otedama.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients rely on the status and the field errors of each body. {@code request-bodies.txt} lists them, and explains its format. */
@Tag(Tags.SLOW)
class RequestBodiesTest {
    private static final String WRONG_TYPE = "[[]]";

    @Test
    void everyBodyKeepsItsStatusesAndFieldErrors(@TempDir Path data) throws IOException {
        List<String> differences = new ArrayList<>();
        List<String> routes = new ArrayList<>();
        try (AlertsRig rig = new AlertsRig(data)) {
            String owner = rig.newLink("alice");
            var unused = rig.pool.connect("bob");
            for (String section :
                    table().replace("$URL", rig.http.uri("").toString()).split("\n\n", -1)) {
                List<String> lines = section.lines().toList();
                String[] sample = lines.get(0).split(" ", 3);
                routes.add(sample[0] + " " + sample[1]);
                String path = sample[1].replaceAll("\\{\\w+}", "bob");
                String credential = path.startsWith("/api/v1/owner") ? owner : rig.http.adminKey;
                for (String line : lines.subList(1, lines.size())) {
                    List<String> cells = List.of(line.strip().split(" \\| "));
                    for (Map.Entry<String, String> pinned :
                            outcomesByValue(cells).entrySet()) {
                        String body = vary(sample[2], cells.get(0), pinned.getKey());
                        HttpResponse<String> response = rig.http.send(sample[0], path, credential, body);
                        if (!List.of(outcome(response), String.valueOf(response.statusCode()))
                                .contains(pinned.getValue())) {
                            differences.add(
                                    path + " " + body + ": " + outcome(response) + ", not " + pinned.getValue());
                        }
                    }
                }
            }
            assertThat(rig.http.gateway.routes())
                    .filteredOn(ApiRoute::takesBody)
                    .map(ApiRoute::toString)
                    .isSubsetOf(routes);
        }
        assertThat(differences).isEmpty();
    }

    private static String table() throws IOException {
        try (InputStream file = RequestBodiesTest.class.getResourceAsStream("/request-bodies.txt")) {
            return new String(file.readAllBytes(), UTF_8)
                    .replace("\r", "")
                    .replaceAll("(?m)^#.*\n", "")
                    .replace("$ADDRESS", RigPool.BOB)
                    .replace("$HASH", "1F".repeat(32))
                    .strip();
        }
    }

    /** Sorted, because an accepted body changes the pool for the next. */
    private static Map<String, String> outcomesByValue(List<String> cells) {
        Map<String, String> outcomes = new TreeMap<>();
        for (String cell : cells.subList(1, cells.size())) {
            String[] sides = cell.split(": ", 2);
            List.of(sides[1].split(" ")).forEach(value -> outcomes.put(value, sides[0]));
        }
        return outcomes;
    }

    private static String vary(String sample, String place, String value) throws IOException {
        ObjectNode body = (ObjectNode) GatewayRig.JSON.readTree(sample);
        switch (place) {
            case "body" -> {
                return Map.of("sample", sample, "empty", "").getOrDefault(value, value);
            }
            case "mistyped" ->
                List.of(value.split(",")).forEach(field -> body.putRawValue(field, new RawValue(WRONG_TYPE)));
            default -> replace(body, JsonPointer.compile(place), value);
        }
        return body.toString();
    }

    private static void replace(JsonNode body, JsonPointer place, String value) {
        JsonNode parent = body.at(place.head());
        String key = place.last().getMatchingProperty();
        if (parent instanceof ArrayNode list) {
            list.removeAll().addRawValue(new RawValue(value));
        } else if (value.equals("missing")) {
            ((ObjectNode) parent).remove(key);
        } else if (value.startsWith("x*")) {
            ((ObjectNode) parent).put(key, "x".repeat(Integer.parseInt(value.substring(2))));
        } else {
            String twice = parent.get(key) + ",\"" + key + "\":" + parent.get(key);
            ((ObjectNode) parent).putRawValue(key, new RawValue(value.equals("twice") ? twice : value));
        }
    }

    private static String outcome(HttpResponse<String> response) {
        List<String> fields = GatewayRig.json(response).path("errors").findValuesAsText("field");
        return (response.statusCode() + " " + String.join(" ", fields)).strip();
    }
}
