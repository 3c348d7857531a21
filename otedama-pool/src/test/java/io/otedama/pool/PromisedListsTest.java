package io.otedama.pool;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.health.HealthCode;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.testkit.SettingsProbe;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Existing scripts, settings files and HTTP clients keep working. */
@Tag(Tags.SLOW)
class PromisedListsTest {
    /** Keyword values that only some keys accept. */
    private static final String KEYWORDS =
            "off true miners pool none required allowed batch interval:100ms os sha256d scrypt automatic held blocking"
                    + " sleeping yielding busy-spin solo prop pplns tides pps pplns:window=2,fee=100"
                    + " fpps addresses names both";

    /** The values by which the command line indicates that there is no default. */
    private static final Set<String> NO_DEFAULT = Set.of("null", "", "false", "[]");

    @Test
    void everyPromisedOptionIsStillAccepted() {
        SortedSet<String> facts = new TreeSet<>();
        PoolMain main = new PoolMain(CommandOutput.ofProcess(), new StopSignal());
        describe("", main.commandLine(""), facts);
        new PromisedList("options.txt", "Commands, their options and arguments").check(facts);
    }

    private static void describe(String path, CommandLine command, SortedSet<String> facts) {
        String name = path.isEmpty() ? "(every command)" : path;
        facts.add(name);
        command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .filter(option -> path.isEmpty() || !(option.inherited() || option.usageHelp() || option.versionHelp()))
                .forEach(option -> describe(name, option, facts));
        for (PositionalParamSpec argument : command.getCommandSpec().positionalParameters()) {
            facts.add(name + " takes argument " + argument.index() + (argument.required() ? "" : ", or does without"));
        }
        facts.add(name + " needs "
                + command.getCommandSpec().args().stream()
                        .filter(ArgSpec::required)
                        .map(arg -> arg instanceof OptionSpec option ? option.longestName() : arg.paramLabel())
                        .sorted()
                        .toList());
        command.getSubcommands().forEach((sub, line) -> describe(path.isEmpty() ? sub : path + " " + sub, line, facts));
    }

    private static void describe(String command, OptionSpec option, SortedSet<String> facts) {
        for (String name : option.names()) {
            String fact = command + " " + name;
            facts.add(fact + (option.arity().max() == 0 ? " is a switch" : " takes a value"));
            if (option.isMultiValue()) {
                facts.add(fact + " may be repeated");
            }
            String defaultValue = option.defaultValueString();
            if (!NO_DEFAULT.contains(defaultValue) && !defaultValue.startsWith("$")) {
                facts.add(fact + " defaults to " + defaultValue.toLowerCase(Locale.ROOT));
            }
            if (option.completionCandidates() != null) {
                option.completionCandidates()
                        .forEach(word -> facts.add(fact + " accepts " + word.toLowerCase(Locale.ROOT)));
            }
        }
    }

    @Test
    void everyPromisedSettingIsStillAccepted() {
        PromisedList promised = new PromisedList("settings.txt", "Keys of pool.yaml; [] is an element of a list");
        Predicate<String> isRelevant = promised.relevantFacts();
        SortedSet<String> facts = new TreeSet<>();
        SettingsProbe.keys().forEach((key, leaf) -> {
            facts.add(key + " takes " + leaf.kind());
            if (!leaf.defaultValue().isEmpty() && !key.startsWith("pipeline.")) { // Those defaults depend on the host.
                facts.add(key + " defaults to " + leaf.defaultValue() + inheritance(key));
            }
            if (leaf.kind().equals("a text") && !SettingsProbe.accepts(key, "qqqq")) {
                Stream.of(KEYWORDS.split(" "))
                        .filter(word -> isRelevant.test(key + " accepts " + word))
                        .filter(word -> SettingsProbe.accepts(key, word))
                        .forEach(word -> facts.add(key + " accepts " + word));
            }
        });
        promised.check(facts);
    }

    /** The probe sets one key at a time, so it cannot see this. {@code NotifySettingsTest} holds the product to it. */
    private static String inheritance(String key) {
        return key.equals("notify[].workerSilence") ? ", or to accounts.workerSilence if that is set" : "";
    }

    @Test
    void everyPromisedHealthCodeStillReachesItsTopics() {
        SortedSet<String> facts = new TreeSet<>();
        for (HealthCode code : HealthCode.values()) {
            code.topics().forEach(topic -> facts.add(code + " notifies " + topic));
        }
        new PromisedList("health-codes.txt", "Health codes, and the notification topics that receive them")
                .check(facts);
    }

    @Test
    void everyPromisedRouteIsStillServed() throws IOException {
        JsonNode api = RoutesPage.servedDocument();
        SortedSet<String> facts = new TreeSet<>();
        for (Map.Entry<String, JsonNode> path : api.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                String route = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                facts.add(route);
                method.getValue().path("parameters").forEach(parameter -> facts.add(parameter(route, parameter)));
                JsonNode body = method.getValue().at("/requestBody/content/application~1json/schema");
                fields(api, body, route + " takes ", List.of(), facts);
                method.getValue().path("responses").properties().stream()
                        .filter(answer -> answer.getKey().startsWith("2"))
                        .map(answer -> answer.getValue().at("/content/application~1json/schema"))
                        .forEach(schema -> fields(api, schema, route + " answers ", List.of(), facts));
            }
        }
        new PromisedList("routes.txt", "HTTP routes, their parameters, and the fields of what they take and answer")
                .check(facts);
    }

    private static String parameter(String route, JsonNode parameter) {
        String defaultValue = parameter.at("/schema/default").asText();
        return route + " takes " + parameter.get("name").textValue() + " in the "
                + parameter.get("in").textValue() + (parameter.path("required").asBoolean() ? ", always" : "")
                + (defaultValue.isEmpty() ? "" : ", default " + defaultValue);
    }

    /**
     * @param prefix the prefix of each fact: the route, whether it takes or returns the fields, and the field that holds
     *     them
     * @param enclosing the enclosing schemas, which stop recursion because a schema may contain itself
     */
    private static void fields(
            JsonNode api, JsonNode schema, String prefix, List<String> enclosing, SortedSet<String> facts) {
        String name = schema.path("$ref").asText();
        if (!name.isEmpty()) {
            if (!enclosing.contains(name)) {
                List<String> deeper =
                        Stream.concat(enclosing.stream(), Stream.of(name)).toList();
                fields(api, api.at(name.substring(1)), prefix, deeper, facts);
            }
            return;
        }
        for (String choice : List.of("anyOf", "oneOf", "allOf")) {
            schema.path(choice).forEach(one -> fields(api, one, prefix, enclosing, facts));
        }
        if (schema.has("items")) {
            fields(api, schema.get("items"), prefix + "[]", enclosing, facts);
        }
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            String fact = prefix + (prefix.endsWith(" ") ? "" : ".") + field.getKey();
            JsonNode type = field.getValue().path("type");
            facts.add(fact + (type.isMissingNode() ? "" : ": " + type.toString().replace("\"", "")));
            fields(api, field.getValue(), fact, enclosing, facts);
        }
    }
}
