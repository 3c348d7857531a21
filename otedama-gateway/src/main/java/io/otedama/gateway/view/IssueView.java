package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.PoolHealth;
import io.otedama.Trouble;
import io.otedama.health.HealthCode;
import io.otedama.operation.Operation;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A health issue with the operations that may remedy it, by which the console chooses its buttons. */
public record IssueView(@JsonUnwrapped Trouble issue, List<String> operations) {
    public static List<IssueView> of(PoolHealth health) {
        return health.troubles().stream()
                .map(issue -> new IssueView(
                        issue, operationsOf(issue, health).map(Operation::name).toList()))
                .toList();
    }

    private static Stream<Operation> operationsOf(Trouble issue, PoolHealth health) {
        if (HealthCode.find(issue.code()).isEmpty()) {
            return Stream.of(Operation.values()).filter(operation -> isNamed(operation, issue.remedy()));
        }
        // A component speaks for its parts: UPSTREAM_DOWN has the remedy of the source that is down.
        return withParts(health.components())
                .filter(component -> component.code().equals(issue.code()))
                .flatMap(component -> withParts(List.of(component)))
                .flatMap(component -> HealthCode.find(component.code()).stream())
                .flatMap(code -> code.operations().stream())
                .distinct();
    }

    private static Stream<ComponentHealth> withParts(List<ComponentHealth> components) {
        return components.stream()
                .flatMap(component -> Stream.concat(Stream.of(component), withParts(component.parts())));
    }

    /** A plug-in has no entry in the catalogue. It asks for an operation by the published name of its command or route. */
    private static boolean isNamed(Operation operation, String remedyOfPlugin) {
        Stream<String> route =
                operation.route().stream().map(known -> known.path().replaceFirst(".*/admin/", ""));
        String text = remedyOfPlugin.replace('/', ' ');
        return Stream.concat(Stream.of(String.join(" ", operation.commandWords())), route)
                .map(name -> name.replace('/', ' '))
                .filter(name ->
                        name.contains(" ") && text.contains(name)) // One word, such as "check", may be a plain verb.
                .anyMatch(name -> Pattern.compile("\\b" + Pattern.quote(name) + "\\b")
                        .matcher(text)
                        .find());
    }

    public IssueView withoutDetail() {
        return new IssueView(issue.withoutDetail(), operations);
    }
}
