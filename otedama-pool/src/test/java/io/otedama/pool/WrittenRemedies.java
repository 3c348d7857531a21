package io.otedama.pool;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import io.otedama.health.HealthCode;
import io.otedama.operation.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the remedies of health codes from the sources that report them, so that the manual needs no copy. A remedy is the
 * last argument of a call that also has the code. It may consist of literals, printed commands, and variables, lambdas or
 * one-line methods that consist of those and take at most the coin. An enum constant may borrow the {@code code} or the {@code remedy} of an earlier one. A remedy
 * that depends on anything else is left out, and so is a method named {@code deprecated…}.
 */
final class WrittenRemedies extends TreeScanner<Void, Void> {
    private static final String CODE = "HealthCode.";
    private static final String MENTION = ".mention()";

    /** Initialisers by {@code File.name}. */
    private final Map<String, List<ExpressionTree>> variables = new HashMap<>();

    private final List<Report> reports = new ArrayList<>();
    private String currentFile = "";

    /** Other calls than {@code dueTo} and constructors may have a code without reporting it. */
    private record Report(HealthCode code, String file, ExpressionTree remedy, boolean isCertain) {}

    private WrittenRemedies() {}

    static WrittenRemedies ofRepository() throws IOException {
        SourceTree tree = SourceTree.ofRepository();
        List<Path> files = tree.main().stream()
                .filter(source -> source.path().toString().startsWith("otedama-"))
                .filter(source -> source.text().contains(CODE) || source.text().contains(".command("))
                .map(source -> tree.root().resolve(source.path()))
                .toList();
        WrittenRemedies remedies = new WrittenRemedies();
        MessageSource.forEachUnit(files, unit -> {
            remedies.currentFile = Path.of(unit.getSourceFile().getName())
                    .getFileName()
                    .toString()
                    .replace(".java", "");
            remedies.scan(unit, null);
        });
        return remedies;
    }

    /** Returns every wording of a code's remedy, the fullest first. */
    List<String> of(HealthCode code) {
        return reports.stream()
                .filter(report -> report.code == code)
                .flatMap(report -> texts(report.file, report.remedy))
                .map(text -> text.endsWith(".") ? text : text + ".")
                .distinct()
                .sorted(Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Returns the codes of which a remedy is left out. */
    List<HealthCode> incomplete() {
        return reports.stream()
                .filter(report -> report.isCertain
                        && texts(report.file, report.remedy).findAny().isEmpty())
                .map(Report::code)
                .distinct()
                .toList();
    }

    @Override
    public Void visitMethod(MethodTree method, Void unused) {
        if (method.getBody() != null
                && method.getParameters().stream()
                        .allMatch(parameter -> parameter.getType().toString().equals("Network"))
                && !method.getName().toString().startsWith("deprecated")
                && method.getBody().getStatements().size() == 1
                && method.getBody().getStatements().get(0) instanceof ReturnTree result) {
            define(method.getName() + "()", result.getExpression());
        }
        return super.visitMethod(method, null);
    }

    @Override
    public Void visitVariable(VariableTree variable, Void unused) {
        if (variable.getInitializer() != null) {
            define(variable.getName().toString(), variable.getInitializer());
        }
        return super.visitVariable(variable, null);
    }

    private void define(String name, ExpressionTree value) {
        variables
                .computeIfAbsent(currentFile + "." + name, key -> new ArrayList<>())
                .add(value);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        addReport(
                call.getArguments(),
                call.getMethodSelect() instanceof MemberSelectTree method
                        && method.getIdentifier().contentEquals("dueTo"));
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public Void visitNewClass(NewClassTree call, Void unused) {
        addReport(call.getArguments(), true);
        return super.visitNewClass(call, null);
    }

    private void addReport(List<? extends ExpressionTree> arguments, boolean isCertain) {
        codesAmong(arguments)
                .forEach(code -> reports.add(new Report(code, currentFile, remedyAmong(arguments), isCertain)));
    }

    private Stream<HealthCode> codesAmong(List<? extends ExpressionTree> arguments) {
        return arguments.stream()
                .flatMap(argument -> argument instanceof MemberSelectTree constant
                                && constant.toString().startsWith(CODE)
                        ? HealthCode.find(constant.getIdentifier().toString()).stream()
                        : lender(argument, "code").flatMap(earlier -> codesAmong(earlier.getArguments())));
    }

    private ExpressionTree remedyAmong(List<? extends ExpressionTree> arguments) {
        ExpressionTree last = arguments.get(arguments.size() - 1);
        return lender(last, "remedy")
                .map(earlier -> remedyAmong(earlier.getArguments()))
                .findAny()
                .orElse(last);
    }

    /** Returns the declaration of {@code CONSTANT} if the argument is {@code CONSTANT.field}. */
    private Stream<NewClassTree> lender(ExpressionTree argument, String field) {
        return argument instanceof MemberSelectTree member
                        && member.getIdentifier().contentEquals(field)
                ? variables.getOrDefault(currentFile + "." + member.getExpression(), List.of()).stream()
                        .filter(NewClassTree.class::isInstance)
                        .map(NewClassTree.class::cast)
                : Stream.empty();
    }

    /** Returns the values that an expression can have. Within a sentence, a condition counts as false. */
    private Stream<String> texts(String file, ExpressionTree tree) {
        if (tree instanceof LiteralTree literal && literal.getValue() instanceof String text) {
            return Stream.of(text);
        } else if (tree instanceof MethodInvocationTree && tree.toString().equals("Reload.advice()")) {
            return Stream.of("reload the pool"); // The command depends on how the pool runs.
        } else if (tree instanceof BinaryTree sum) {
            return texts(file, sum.getLeftOperand())
                    .limit(1)
                    .flatMap(left -> texts(file, sum.getRightOperand()).limit(1).map(left::concat));
        } else if (tree instanceof ParenthesizedTree group) {
            return texts(file, group.getExpression());
        } else if (tree instanceof ConditionalExpressionTree choice) {
            return Stream.concat(texts(file, choice.getFalseExpression()), texts(file, choice.getTrueExpression()));
        } else if (tree instanceof IdentifierTree name) {
            return valuesOf(file, name.getName());
        } else if (tree instanceof MemberSelectTree field) {
            return valuesOf(field.getExpression().toString(), field.getIdentifier());
        } else if (tree instanceof LambdaExpressionTree lambda && lambda.getBody() instanceof ExpressionTree body) {
            return texts(file, body);
        } else if (tree instanceof MemberReferenceTree method) {
            return valuesOf(method.getQualifierExpression().toString(), method.getName() + "()");
        } else if (tree instanceof MethodInvocationTree call && call.getMethodSelect() instanceof IdentifierTree name) {
            return valuesOf(file, name + "()");
        } else if (tree instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree method
                && variables.containsKey(method + "()")) {
            return valuesOf(method.getExpression().toString(), method.getIdentifier() + "()");
        } else if (tree instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree method
                && method.getIdentifier().contentEquals("toString")) {
            return texts(file, method.getExpression());
        } else if (tree.toString().endsWith(MENTION)) {
            return Stream.of(
                    Operation.valueOf(tree.toString().replace("Operation.", "").replace(MENTION, ""))
                            .mention());
        }
        return MessageSource.evaluate(tree).map(command -> command.elsewhere().toString()).stream();
    }

    /** Scopes are not resolved, so a name that a file declares twice has no known value. */
    private Stream<String> valuesOf(String file, CharSequence name) {
        List<ExpressionTree> initialisers = variables.getOrDefault(file + "." + name, List.of());
        return initialisers.size() == 1 ? texts(file, initialisers.get(0)) : Stream.empty();
    }
}
