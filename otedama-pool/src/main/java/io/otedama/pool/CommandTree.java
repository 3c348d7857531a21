package io.otedama.pool;

import io.otedama.pool.console.CommandGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Gives a parser only the commands that its arguments need. Picocli inspects every option of every command that it is given,
 * which for all of them takes longer than most commands run.
 */
final class CommandTree {
    private static final Set<List<String>> OVERVIEW_REQUESTS = Set.of(List.of(), List.of("--help"), List.of("-h"));

    private CommandTree() {}

    /** Takes the place of a group, because picocli builds all subcommands of the real one. */
    @Command
    static final class Branch extends CommandGroup {}

    static void addCommands(CommandLine program, List<String> args) {
        List<Class<?>> path = path(args);
        if (!path.isEmpty()) {
            CommandLine parent = program;
            for (Class<?> group : path.subList(0, path.size() - 1)) {
                CommandLine branch = new CommandLine(new Branch());
                parent.addSubcommand(HelpSection.nameOf(group), branch);
                parent = branch;
            }
            parent.addSubcommand(path.get(path.size() - 1));
        } else if (OVERVIEW_REQUESTS.contains(args)) {
            topLevel().forEach(command -> program.addSubcommand(HelpSection.nameOf(command), summary(command)));
        } else {
            topLevel().forEach(program::addSubcommand);
        }
    }

    /** Turns {@code help COMMAND} into {@code COMMAND --help}, and leaves other arguments as they are. */
    static List<String> withHelpOption(List<String> args) {
        if (args.isEmpty() || !args.get(0).equals("help")) {
            return args;
        }
        List<String> words = args.stream().dropWhile("help"::equals).toList();
        List<Class<?>> path = path(words);
        boolean isGroup = path.isEmpty() || !children(path.get(path.size() - 1)).isEmpty();
        if (isGroup && words.size() > path.size() && !words.get(path.size()).startsWith("-")) {
            return words.subList(0, path.size() + 1); // The parser rejects the unknown command, with suggestions.
        }
        List<String> request = new ArrayList<>(words.subList(0, path.size()));
        request.add("--help");
        return request;
    }

    /** Returns the commands that the leading arguments name, outermost first. */
    private static List<Class<?>> path(List<String> args) {
        if (!args.isEmpty() && args.get(0).equals("run")) {
            // Miners are waiting for the pool to start, so the other command classes are not even loaded.
            return List.of(RunCommand.class);
        }
        List<Class<?>> path = new ArrayList<>();
        List<Class<?>> candidates = topLevel();
        for (String word : args) {
            Optional<Class<?>> named = candidates.stream()
                    .filter(command -> HelpSection.nameOf(command).equals(word))
                    .findFirst();
            if (named.isEmpty()) {
                break;
            }
            path.add(named.get());
            candidates = children(named.get());
        }
        return path;
    }

    private static List<Class<?>> topLevel() {
        List<Class<?>> commands = new ArrayList<>();
        HelpSection.ALL.forEach(section -> commands.addAll(section.commands()));
        return commands;
    }

    private static List<Class<?>> children(Class<?> command) {
        return List.of(command.getAnnotation(Command.class).subcommands());
    }

    /** Returns a command that has only what the program's help page lists of it. */
    private static CommandSpec summary(Class<?> command) {
        CommandSpec spec = CommandSpec.create();
        spec.usageMessage().description(command.getAnnotation(Command.class).description());
        return spec;
    }
}
