package io.otedama.pool.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.drill.DrillCommand.Distribution;
import io.otedama.pool.testkit.CommandRun;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers everything except the drill itself, which {@code ReplicaPoolIT} runs. */
class DrillCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"--rounds 0", "--rounds 10001", "--faults flood", "--faults ,", "--seed x", "more"})
    void invalidArgumentsRunNothing(String args) {
        CommandRun run = CommandRun.of(("drill " + args).split(" "));

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void distributionReportsMedianP90AndMaximum() {
        List<Round> rounds = LongStream.rangeClosed(1, 10)
                .mapToObj(i -> new Round(Fault.KILL, "a", "b", 11 - i, 10 * i))
                .toList();

        assertThat(Distribution.of(rounds)).isEqualTo(new Distribution(10, 5, 50, 90, 100));
        assertThat(Distribution.of(rounds.subList(0, 1))).isEqualTo(new Distribution(1, 10, 10, 10, 10));
    }
}
