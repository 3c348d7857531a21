package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the payout schemes credit while the chain, the nodes and the settings change. */
class RewardScenariosIT extends FixedScenarios {
    @Test
    void invalidTemplatesCostOnlyTheBlocksBeforeTheFailover() {
        Result result = simulate(
                1,
                "scheme=pplns,direct=false,standbyNode=true,findsInvalidBlock=true,operatorSteps=18",
                "20:invalid-templates");

        assertThat(result.notes()).anyMatch(note -> note.contains("a block on an invalid template is lost"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator repairs the first node"));
        assertThat(result.notes()).anyMatch(note -> note.matches(".*resolved: .*NODE_TEMPLATES_REJECTED"));
        assertThat(result.notes()).noneMatch(note -> note.contains("the operator restarts the pool"));
    }

    /** Few blocks are the pool's, so it takes this many reorganisations to orphan two of them. */
    @Test
    void orphansStillReduceTheScoresOfASchemeWithABlockHook() {
        String history = IntStream.iterate(20, step -> step <= 50, step -> step + 3)
                .mapToObj(step -> step + ":reorganisation")
                .collect(Collectors.joining(","));

        assertThat(simulate(1, "scheme=dgm,direct=false", history).notes())
                .anyMatch(note -> note.contains("are replaced"));
    }

    @Test
    void schemeWithABlockHookPaysBothCoinsDespiteKillsAndARestore() {
        Result result = simulate(
                1,
                "scheme=dgm,direct=false,merged=true,backups=true,backupHours=12",
                "14:reorganisation,22:power-loss,30:reorganisation,42:change-fee,62:restore,80:kill");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("approves sheet 1"))
                .hasSize(2);
    }

    @Test
    void debtsOfAPlugInArePaidAcrossChangesOfTheFee() {
        Result result = simulate(1, "scheme=pps,smpps=true,merged=true,miners=2", "5:change-fee,8:kill,12:change-fee");

        assertThat(result.notes()).anyMatch(note -> note.contains("funds the debts of smpps"));
    }

    @Test
    void debtsOfAReplacedPlugInArePaidByThePrintedCorrections() {
        Result result = simulate(1, "scheme=pps,smpps=true,merged=true,miners=2", "12:change-scheme,13:kill");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator runs ledger correct"));
    }

    @Test
    void decayingScoresArePaidAcrossChangesOfScheme() {
        Result result = simulate(
                1,
                "scheme=dgm,direct=false,merged=true",
                "12:change-scheme,24:change-scheme,36:change-scheme,48:change-scheme,60:change-scheme,72:change-scheme,84:change-scheme");

        assertThat(result.notes()).anyMatch(note -> note.contains("the scheme is now Terms[scheme=DGM"));
    }

    @Test
    void sharesOfAnyMainnetDifficultyArePricedByTheirOwnJobAcrossTheHalving() {
        Result result = simulate(
                1,
                "mainnet=true,boundary=halving,blocksToBoundary=30,findsBoundaryBlocks=true,scheme=fpps,feeMarket=true,miners=2,middleDifficulty=1000000000000",
                "28:reorganisation,60:kill");
        assertThat(result.notes()).anyMatch(note -> note.endsWith("and earn 312500000"));
        assertThat(result.notes()).anyMatch(note -> note.endsWith("and earn 156250000"));
    }

    @Test
    void windowsFollowTheirRulesAcrossAMainnetRetarget() {
        Result result = simulate(
                1,
                "mainnet=true,boundary=retarget,blocksToBoundary=50,findsBoundaryBlocks=true,merged=true,retargetPercent=22,scheme=tides,window=4,direct=true,miners=4",
                "48:kill,70:change-scheme");
        assertThat(result.notes()).anyMatch(note -> note.contains("blocks that take 1500"));
        assertThat(result.notes()).anyMatch(note -> note.contains("blocks that take 1830"));
        assertThat(result.notes()).anyMatch(note -> note.contains("a trial block is accepted"));
        assertThat(result.notes()).anyMatch(note -> note.contains("lucky at a boundary"));
    }

    /** With a merged-mining commitment, the smallest coinbase has room for only one payee. */
    @Test
    void aSoloPoolKeepsItsFeeWhenTheFindersCoinbaseIsSmall() {
        simulate(5, "scheme=solo,direct=true,merged=true,miners=2,smallCoinbasePercent=100,payer=nobody", "none");
    }
}
