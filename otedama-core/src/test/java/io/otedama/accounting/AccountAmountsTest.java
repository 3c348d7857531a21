package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.chain.Work;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.WorkSums;
import io.otedama.payout.BlockWeights;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares the division of a reward with the definition of the largest remainder method, to the base unit. */
class AccountAmountsTest {
    private static final int ACCOUNTS = 24;

    private final SeededRandom random = SeededRandom.forTest(AccountAmountsTest.class);
    private final AccountTable names = new AccountTable();

    AccountAmountsTest() {
        while (names.size() < ACCOUNTS) {
            names.acquire("miner" + random.nextInt(1_000));
        }
    }

    @Test
    void divisionMatchesLargestRemainderMethodForAllWeightSizes() {
        for (int round = SeededRandom.rounds(5_000, 2_000_000); round > 0; round--) {
            int bits = random.nextInt(4) == 0 ? 128 : 1 + random.nextInt(136);
            Map<Integer, BigInteger> weights = weights(bits);
            BigInteger retained = random.nextBoolean() ? BigInteger.ZERO : new BigInteger(bits, random);
            Map<Integer, Long> except = random.nextInt(4) == 0 ? Map.of(random.nextInt(ACCOUNTS), 1L) : Map.of();
            long amount = amount(weights);

            Map<Integer, Long> parts = new TreeMap<>();
            AccountAmounts.divide(amount, BlockWeights.of(weights, retained), AccountAmounts.of(except), names)
                    .forEach(parts::put);

            Map<Integer, BigInteger> counted = new TreeMap<>(weights);
            counted.keySet().removeAll(except.keySet());
            counted.merge(AccountTable.RESERVE, retained, BigInteger::add);
            counted.values().removeIf(weight -> weight.signum() == 0);
            assertThat(parts).as("%s by %s", amount, counted).isEqualTo(byDefinition(amount, counted));
        }
    }

    @Test
    void workSumsYieldSameWeightsAsBigIntegers() {
        for (int bits = 0; bits <= 122; bits++) {
            Map<Integer, BigInteger> weights = weights(bits);
            WorkSums sums = new WorkSums();
            weights.forEach((account, weight) ->
                    sums.add(account, Work.of(weight).hi(), Work.of(weight).lo()));
            weights.values().removeIf(weight -> weight.signum() == 0);
            assertThat(BlockWeights.of(sums).byAccount()).isEqualTo(weights);
        }
    }

    /** Unrelated weights, or equal, neighbouring or proportional ones, whose remainders tie or nearly tie. */
    private Map<Integer, BigInteger> weights(int bits) {
        BigInteger max = BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE);
        BigInteger base = random.nextInt(8) == 0 ? max : new BigInteger(bits, random);
        int kind = random.nextInt(5);
        Map<Integer, BigInteger> weights = new TreeMap<>();
        for (int remaining = random.nextInt(ACCOUNTS); remaining > 0; remaining--) {
            BigInteger small = BigInteger.valueOf(random.nextInt(8));
            BigInteger weight = switch (kind) {
                case 0 -> new BigInteger(random.nextInt(bits + 1), random);
                case 1 -> base;
                case 2 -> base.subtract(small).max(BigInteger.ZERO);
                case 3 -> base.shiftRight(3).multiply(small);
                default -> base.shiftRight(3).multiply(small).add(new BigInteger(bits / 2, random));
            };
            weights.put(random.nextInt(ACCOUNTS), weight.min(max));
        }
        return weights;
    }

    private long amount(Map<Integer, BigInteger> weights) {
        return switch (random.nextInt(5)) {
            case 0 -> Long.MAX_VALUE - random.nextInt(3);
            case 1 -> (long) weights.size() * random.nextInt(Integer.MAX_VALUE); // Equal weights leave no remainder.
            case 2 -> tyingAmount(weights);
            default -> random.nextLong() >>> (1 + random.nextInt(63));
        };
    }

    /** An amount that leaves proportional weights of different sizes with exactly the same remainder. */
    private long tyingAmount(Map<Integer, BigInteger> weights) {
        BigInteger unit = weights.values().stream().reduce(BigInteger.ZERO, BigInteger::gcd);
        BigInteger total = weights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        long units = total.divide(unit.max(BigInteger.ONE)).longValue() & Integer.MAX_VALUE;
        return units / (2 + random.nextInt(2)) * random.nextInt(1_000);
    }

    private Map<Integer, Long> byDefinition(long amount, Map<Integer, BigInteger> weights) {
        BigInteger total = weights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        Map<Integer, Long> parts = new TreeMap<>();
        Map<Integer, BigInteger> remainders = new TreeMap<>();
        weights.forEach((account, weight) -> {
            BigInteger[] division = weight.multiply(BigInteger.valueOf(amount)).divideAndRemainder(total);
            parts.put(account, division[0].longValueExact());
            remainders.put(account, division[1]);
        });
        long remaining =
                amount - parts.values().stream().mapToLong(Long::longValue).sum();
        remainders.entrySet().stream()
                .sorted(Map.Entry.<Integer, BigInteger>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(entry -> names.name(entry.getKey())))
                .limit(remaining)
                .forEach(entry -> parts.merge(entry.getKey(), 1L, Long::sum));
        return parts;
    }
}
