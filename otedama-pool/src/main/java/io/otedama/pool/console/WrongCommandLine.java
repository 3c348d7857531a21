package io.otedama.pool.console;

import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reports an invalid command line in two or three lines: the error, a suggestion and a pointer to {@code --help}. It
 * never prints the value of an unknown option, which may be a password.
 */
public final class WrongCommandLine implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException exception, String[] args) {
        CommandLine command = exception.getCommandLine();
        PrintWriter err = command.getErr();
        if (exception instanceof UnmatchedArgumentException unmatched) {
            err.println(problem(unmatched, List.of(args)));
            UnmatchedArgumentException.printSuggestions(exception, err);
        } else {
            err.println(exception.getMessage());
            if (exception instanceof CommandGroup.MissingCommandException) {
                command.usage(err);
                return ExitCode.CONFIGURATION;
            }
        }
        err.println("All options: " + command.getCommandSpec().qualifiedName() + " --help");
        return ExitCode.CONFIGURATION;
    }

    private static String problem(UnmatchedArgumentException exception, List<String> args) {
        String first = exception.getUnmatched().get(0);
        if (args.contains("=")) {
            return "There is a space before or after '='. Write --option=value or --option value";
        }
        if (first.startsWith("-")) {
            return "There is no option " + first.replaceFirst("=.*", "") + " here";
        }
        if (first.matches("\\p{Pd}.*")) {
            return "'" + first.replaceFirst("=.*", "") + "' begins with a typographic dash. Write two hyphens: --";
        }
        return args.stream()
                .limit(Math.max(0, args.indexOf(first)))
                .filter(word -> word.startsWith("-"))
                .reduce((one, next) -> next)
                .map(option -> "Unexpected argument after " + option.replaceFirst("=.*", "")
                        + ". Put a value that contains spaces in quotes")
                .orElse("'" + first + "' is not a command or option"
                        + (first.matches(".*\\.ya?ml") ? ". Write --config " + first : ""));
    }
}
