package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A planned move of a hosting pool. */
class HostMoveIT extends FixedScenarios {
    @Test
    void aLongMoveOpensNoRestoreAndKeepsTheOwnersLinks() {
        Result result = simulate(
                4,
                "scheme=pplns,direct=false,miners=2,accounts=true,names=true,miner-1=name,selfService=true,continuousBackup=true",
                "10:owner-request,30:move-host");

        assertThat(result.notes())
                .anyMatch(note -> note.contains("requests an address"))
                .anyMatch(note -> note.contains("starts on its new host"))
                .noneMatch(note -> note.contains("RESTORE"));
    }
}
