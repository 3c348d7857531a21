package io.otedama.pool.console;

import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Answers a wrong command line in two or three lines: what is wrong, what was perhaps meant, and how the options are told. What stands
 * behind an option that is not understood may be a password, and is not shown.
 */
public final class WrongCommandLine implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException wrong, String[] args) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        if (wrong instanceof UnmatchedArgumentException unmatched) {
            err.println(problem(unmatched, List.of(args)));
            UnmatchedArgumentException.printSuggestions(wrong, err);
        } else {
            err.println(wrong.getMessage());
            if (wrong instanceof CommandGroup.MissingCommandException) {
                command.usage(err);
                return ExitCode.CONFIGURATION;
            }
        }
        err.println("All options: " + command.getCommandSpec().qualifiedName() + " --help");
        return ExitCode.CONFIGURATION;
    }

    private static String problem(UnmatchedArgumentException wrong, List<String> args) {
        String first = wrong.getUnmatched().get(0);
        if (args.contains("=")) {
            return "There is a blank before or after a '='. Write --option=value or --option value";
        }
        if (first.startsWith("-")) {
            return "There is no option " + first.replaceFirst("=.*", "") + " here";
        }
        if (first.matches("\\p{Pd}.*")) {
            return "'" + first.replaceFirst("=.*", "")
                    + "' begins with a dash of a word processor. Write two hyphens: --";
        }
        return args.stream()
                .limit(Math.max(0, args.indexOf(first)))
                .filter(word -> word.startsWith("-"))
                .reduce((one, next) -> next)
                .map(option -> "Something after " + option.replaceFirst("=.*", "")
                        + " belongs to no option. Put a value with blanks in quotes")
                .orElse("'" + first + "' is no command or option"
                        + (first.matches(".*\\.ya?ml") ? ". Write --config " + first : ""));
    }
}
