package io.otedama.pool.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CommandOutputTest {
    @Test
    void messageKeepsItsLinesButCannotControlTheTerminal() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);

        new CommandOutput(stream, stream, false).note("a\u001b[2J\rb\r\n\tc\nd");

        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("a\\u001b[2J\\u000db\r\n\tc\nd" + System.lineSeparator());
    }

    @Test
    void escapesControlCharactersToKeepOutputOnOneLine() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        new CommandOutput(stream, stream, false).printResult("reason=\"a\r\npresent\u001b[2J für $1 \\\"");
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("reason=\"a\\u000d\\u000apresent\\u001b[2J für $1 \\\"" + System.lineSeparator());
    }
}
