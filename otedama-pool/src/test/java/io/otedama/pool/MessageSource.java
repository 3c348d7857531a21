package io.otedama.pool;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import io.otedama.operation.Operation;
import io.otedama.operation.PrintedCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The string literals of one source file, apart from its help texts, and the commands that it builds. */
final class MessageSource extends TreeScanner<Void, Void> {
    final String name;

    /** The parser has joined literals that are concatenated. */
    final List<String> literals = new ArrayList<>();

    /** A value that is known only at run time keeps its placeholder, or is {@code VALUE} if it has none. */
    final List<PrintedCommand> commands = new ArrayList<>();

    /** The source code of the commands that leave the coin to their reader. */
    final List<String> withoutCoin = new ArrayList<>();

    /** Whether the scan is inside {@code DirectoryCommand.suggest}, which selects the coin that was given. */
    private boolean isSuggested;

    private MessageSource(CompilationUnitTree unit) {
        name = Path.of(unit.getSourceFile().getName()).getFileName().toString();
        scan(unit, null);
    }

    static List<MessageSource> parse(List<Path> files) throws IOException {
        List<MessageSource> sources = new ArrayList<>();
        forEachUnit(files, unit -> sources.add(new MessageSource(unit)));
        return sources;
    }

    static void forEachUnit(List<Path> files, Consumer<CompilationUnitTree> action) throws IOException {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) javac.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            task.parse().forEach(action);
        }
    }

    @Override
    public Void visitAnnotation(AnnotationTree helpText, Void unused) {
        return null;
    }

    @Override
    public Void visitLiteral(LiteralTree literal, Void unused) {
        text(literal).ifPresent(literals::add);
        return null;
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        boolean wasSuggested = isSuggested;
        isSuggested |= call.getMethodSelect().toString().equals("suggest");
        evaluate(call)
                .ifPresentOrElse(
                        command -> add(command, call.toString()), () -> super.visitMethodInvocation(call, null));
        isSuggested = wasSuggested;
        return null;
    }

    private void add(PrintedCommand command, String code) {
        commands.add(command);
        if (command.line().contains("--coin COIN") && !code.contains(".coin(") && !isSuggested) {
            withoutCoin.add(name + ": " + code);
        }
    }

    /** Repeats a chain of calls that begins with {@code SOME_OPERATION.command(...)} on the real builder. */
    static Optional<PrintedCommand> evaluate(ExpressionTree tree) {
        if (!(tree instanceof MethodInvocationTree call && call.getMethodSelect() instanceof MemberSelectTree method)) {
            return Optional.empty();
        }
        List<Optional<String>> values =
                call.getArguments().stream().map(MessageSource::text).toList();
        ExpressionTree target = method.getExpression();
        return switch (method.getIdentifier().toString()) {
            case "command" ->
                Stream.of(Operation.values())
                        .filter(operation ->
                                target.toString().replace("Operation.", "").equals(operation.name()))
                        .findAny()
                        .map(operation -> withArguments(operation, values));
            case "with" -> evaluate(target).map(command -> withOption(command, values));
            case "without" ->
                evaluate(target).map(command -> command.without(values.get(0).orElseThrow()));
            case "primaryCoin" -> evaluate(target).map(PrintedCommand::primaryCoin);
            case "coin", "elsewhere", "startedAs" -> evaluate(target);
            default -> Optional.empty();
        };
    }

    private static PrintedCommand withArguments(Operation operation, List<Optional<String>> values) {
        List<String> placeholders = Stream.of(operation.command().line().split(" "))
                .skip(1L + operation.commandWords().size())
                .takeWhile(word -> !word.startsWith("--"))
                .toList();
        Object[] arguments = new Object[values.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = values.get(i).orElse(i < placeholders.size() ? placeholders.get(i) : "VALUE");
        }
        return operation.command(arguments);
    }

    private static PrintedCommand withOption(PrintedCommand command, List<Optional<String>> values) {
        String option = values.get(0).orElseThrow();
        if (values.size() == 1) {
            return command.with(option);
        }
        boolean keepsPlaceholder = values.get(1).isEmpty() && command.line().contains(option + " ");
        return keepsPlaceholder ? command : command.with(option, values.get(1).orElse("VALUE"));
    }

    private static Optional<String> text(ExpressionTree tree) {
        return tree instanceof LiteralTree literal && literal.getValue() instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }
}
