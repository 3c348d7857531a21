package io.otedama.pool.flood;

import io.otedama.chain.SeededRandom;
import io.otedama.pool.flood.FloodedPool.Setup;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link FloodRun} has the assertions. */
@Tag(Tags.PROCESS)
class FloodIT {
    private final Random random = SeededRandom.forTest(FloodIT.class);

    @TempDir
    private Path directory;

    @Test
    void minersKeepMiningWhileStrangersAskForTenTimesTheBudget() throws Exception {
        FloodRun.of(Setup.PLAIN, 5, random, directory);
    }

    @Tag(Tags.LONG)
    @ParameterizedTest
    @EnumSource
    void minersKeepMiningWhileEachKindOfAbuseAsksForSeveralBudgets(Setup setup) throws Exception {
        FloodRun.of(setup, Integer.getInteger("otedama.flood.waves", 50), random, directory);
    }
}
