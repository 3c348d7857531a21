package io.otedama.recovery.sheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.contract.internal.Seeds;
import io.otedama.recovery.sheet.Proposal.Expected;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ProposalTest {
    private static final int RUNS = 1_000;
    private static final long COIN = 100_000_000;

    private final Random random = new Random(Seeds.of(ProposalTest.class));

    @Test
    void excessesAreCoveredFirstAndTheRestFollowsTheDifferences() {
        Expected expected = new Expected(Map.of("paid", 30L, "partly", 40L, "unpaid", 30L), 0);

        Proposal proposal = Proposal.of(Map.of("paid", 50L, "partly", 10L), expected, false);

        assertThat(proposal.parts()).isEqualTo(Map.of("paid", 50L, "partly", 30L, "unpaid", 20L));
    }

    @Test
    void theReserveCoversTheExcessesOfAPerShareScheme() {
        Expected expected = new Expected(Map.of(PoolAccounts.RESERVE, 100L, "window", 5L), 0);

        Proposal proposal = Proposal.of(Map.of("paid", 130L), expected, true);

        assertThat(proposal.parts()).isEqualTo(Map.of("paid", 130L, "window", 5L, PoolAccounts.RESERVE, -30L));
    }

    @Test
    void incomeThatNothingExplainsCoversExcessesAndIsOtherwiseLeftToTheOperator() {
        Proposal proposal = Proposal.of(Map.of("finder", 60L), new Expected(Map.of(), 100), false);

        assertThat(proposal).isEqualTo(new Proposal(Map.of("finder", 60L), 40));
    }

    @Test
    void theSumIsExactNoBalanceIsNegativeAndOrderDoesNotMatter() {
        for (int run = 0; run < RUNS; run++) {
            Map<String, Long> excess = amounts();
            Expected expected = new Expected(amounts(), random.nextBoolean() ? 0 : amount());
            boolean paysPerShare = random.nextBoolean();
            long income = Proposal.sum(expected.parts()) + expected.unattributed();

            Proposal proposal = Proposal.of(excess, expected, paysPerShare);

            assertThat(Proposal.sum(proposal.parts()) + proposal.unattributed())
                    .isEqualTo(paysPerShare ? income : Math.max(income, Proposal.sum(excess)));
            excess.forEach((account, paid) -> assertThat(proposal.parts().get(account))
                    .isBetween(paid, Math.max(paid, expected.parts().getOrDefault(account, 0L))));
            Expected shuffled = new Expected(shuffled(expected.parts()), expected.unattributed());
            assertThat(Proposal.of(shuffled(excess), shuffled, paysPerShare)).isEqualTo(proposal);
        }
    }

    @Test
    void minersWithConstantRatesEndWithWhatTheyEarned() {
        for (int run = 0; run < RUNS; run++) {
            SortedMap<String, Long> rates = new TreeMap<>(amounts());
            rates.put("steady", 1 + amount());
            Map<String, Long> earned = new HashMap<>();
            Map<String, Long> paid = new HashMap<>();
            int blocks = 1 + random.nextInt(20);
            long income = 0;
            for (int block = 0; block < blocks; block++) {
                long reward = 3 * COIN + random.nextLong(COIN);
                income += reward;
                Proposal.divide(reward, rates).forEach((miner, part) -> {
                    earned.merge(miner, part, Long::sum);
                    if (random.nextInt(3) == 0) {
                        paid.put(miner, earned.get(miner));
                    }
                });
            }

            Proposal proposal = Proposal.of(paid, new Expected(Proposal.divide(income, rates), 0), false);

            long rounding = (long) blocks * rates.size();
            earned.forEach((miner, amount) ->
                    assertThat(proposal.parts().getOrDefault(miner, 0L)).isCloseTo(amount, within(rounding)));
        }
    }

    private Map<String, Long> amounts() {
        Map<String, Long> amounts = new HashMap<>();
        for (int i = random.nextInt(8); i > 0; i--) {
            amounts.put("miner" + random.nextInt(10), amount());
        }
        return amounts;
    }

    /** Small amounts make ties, and large ones overflow a careless product. */
    private long amount() {
        return random.nextLong(random.nextBoolean() ? 4 : 21_000_000 * COIN);
    }

    private Map<String, Long> shuffled(Map<String, Long> amounts) {
        List<String> accounts = new ArrayList<>(amounts.keySet());
        Collections.shuffle(accounts, random);
        Map<String, Long> shuffled = new LinkedHashMap<>();
        accounts.forEach(account -> shuffled.put(account, amounts.get(account)));
        return shuffled;
    }
}
