package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.operation.Operation;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class OperationCommandsTest {
    @Test
    void theCommandsAreThoseOfTheOperations() {
        CommandLine main = new PoolMain(CommandOutput.NONE, new StopSignal()).commandLine("");

        assertThat(leaves(main).map(command -> command.getCommandSpec().qualifiedName()))
                .hasSameElementsAs(Stream.of(Operation.values())
                        .map(Operation::commandWords)
                        .filter(words -> !words.isEmpty())
                        .map(words -> main.getCommandName() + " " + String.join(" ", words))
                        .toList());
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command).filter(leaf -> !leaf.getCommandSpec().helpCommand())
                : command.getSubcommands().values().stream().flatMap(OperationCommandsTest::leaves);
    }
}
