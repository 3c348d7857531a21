package io.otedama.signer.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.testkit.Tags;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A client asks for random divisions and signatures, keeps the signatures, and has them mined and reorganised in any
 * order. The oracle sees only the model's chain and the accepted divisions.
 */
@Tag(Tags.SLOW)
class SignerBoundTest {
    private static final long LIMIT = 2_400;
    private static final long HOURLY_REFILL = LIMIT / 24;
    private static final long REWARD = 10 * LIMIT;
    private static final int STEPS = 300;

    private final SeededRandom random = SeededRandom.forTest(SignerBoundTest.class);

    @Test
    void lossInAnyPeriodStaysWithinTheLimitAndItsRefills() {
        long largestBurst = 0;
        for (int round = 0; round < SeededRandom.rounds(300, 30_000); round++) {
            History history = new History();
            for (int step = 0; step < STEPS; step++) {
                history.step();
            }
            largestBurst = Math.max(largestBurst, history.largestBurst);
        }
        assertThat(largestBurst).as("the client comes close to the bound").isGreaterThan(LIMIT * 9 / 10);
    }

    private final class History {
        final SignerPolicy policy = new SignerPolicy(new Event.Created("", "", "", 0, "", List.of()));
        final List<String> utxos = new ArrayList<>(List.of("a", "b", "c", "d", "e", "f"));
        final List<Spend> kept = new ArrayList<>();
        final Deque<Spend> shallow = new ArrayDeque<>();
        final List<Reward> rewards = new ArrayList<>();
        final Map<String, Map<String, Long>> firstDivisions = new HashMap<>();
        final Map<String, Map<String, Long>> parts = new HashMap<>();
        final Map<String, Long> owed = new HashMap<>();
        int ids;

        /** The most by which the loss of any period that ends now exceeds that period's refills. */
        long burst;

        long largestBurst;

        History() {
            policy.apply(new Event.LimitSet(LIMIT));
        }

        void step() {
            switch (random.nextInt(15)) {
                case 0 -> rewards.add(new Reward("reward" + ids++, REWARD, "", true, false));
                case 1 -> divide();
                case 2 ->
                    policy.maturing().stream()
                            .findFirst()
                            .ifPresent(division -> mature(division.reward().id()));
                case 3 -> passHours(random.nextInt(48));
                case 4 -> mineKeptSignatures();
                case 5 -> reorganise();
                case 6 -> finalise();
                case 7 -> move();
                default -> sign();
            }
        }

        void divide() {
            if (rewards.isEmpty()) {
                return;
            }
            String id = rewards.get(random.nextInt(rewards.size())).id();
            Map<String, Long> amounts = amounts(address -> random.nextLong(-REWARD / 10, REWARD));
            try {
                policy.divide(id, amounts, rewards).ifPresent(policy::apply);
            } catch (RejectedRequestException e) {
                return;
            }
            assertThat(firstDivisions.computeIfAbsent(id, unused -> amounts)).isEqualTo(amounts);
            assertThat(amounts.values().stream().mapToLong(Math::abs).sum()).isLessThanOrEqualTo(REWARD);
        }

        void mature(String reward) {
            policy.apply(new Event.Matured(reward));
            partsOf(reward).forEach((address, amount) -> owed.merge(address, amount, Long::sum));
        }

        /** The oracle follows the operator's decision, which must create nothing and make nothing mature. */
        void move() {
            long amount = random.nextLong(REWARD);
            Move move = new Move(
                    "move" + ids++,
                    List.of(new Move.Part("address" + random.nextInt(5), amount, Map.of())),
                    List.of(new Move.Part("address" + random.nextInt(5), amount * random.nextInt(4) / 2, Map.of())));
            Event.Moved moved;
            try {
                moved = (Event.Moved) policy.move(move).orElseThrow();
            } catch (RejectedRequestException e) {
                return;
            }
            policy.apply(moved);
            moved.changes().forEach((reward, changes) -> {
                assertThat(changes.values().stream().mapToLong(Long::longValue).sum())
                        .isNotPositive();
                Map<String, Long> amounts = reward.equals(Move.MATURE) ? owed : partsOf(reward);
                changes.forEach((address, change) ->
                        assertThat(amounts.merge(address, change, Long::sum)).isNotNegative());
            });
        }

        Map<String, Long> partsOf(String reward) {
            return parts.computeIfAbsent(reward, unused -> new HashMap<>(firstDivisions.get(reward)));
        }

        void passHours(int hours) {
            policy.apply(new Event.Refilled(hours * HOURLY_REFILL));
            burst = Math.max(0, burst - hours * HOURLY_REFILL);
        }

        void sign() {
            if (utxos.isEmpty()) {
                return;
            }
            Collections.shuffle(utxos, random);
            List<String> inputs = List.copyOf(utxos.subList(0, 1 + random.nextInt(Math.min(3, utxos.size()))));
            Map<String, Long> payees =
                    amounts(address -> owed.getOrDefault(address, 0L) * random.nextInt(3) / 2 + partOfLimit());
            long fee = partOfLimit() / 2;
            try {
                keep(new Spend(inputs, Map.copyOf(payees), fee));
            } catch (OverBudgetException refusal) {
                payees.keySet().removeAll(refusal.payees().keySet());
                if (!refusal.isForFees()) {
                    keep(new Spend(inputs, payees, fee)); // The rest must fit.
                }
            }
        }

        void keep(Spend spend) {
            policy.sign(spend, new FeeReserve(LIMIT / 100, LIMIT / 100)).ifPresent(policy::apply);
            kept.add(spend);
        }

        void mineKeptSignatures() {
            Collections.shuffle(kept, random);
            for (Spend spend : kept) {
                if (random.nextInt(4) > 0 && utxos.containsAll(spend.inputs())) {
                    utxos.removeAll(spend.inputs());
                    shallow.addLast(spend);
                }
            }
        }

        void reorganise() {
            for (int count = random.nextInt(shallow.size() + 1); count > 0; count--) {
                utxos.addAll(shallow.removeLast().inputs());
            }
        }

        void finalise() {
            for (int count = random.nextInt(shallow.size() + 1); count > 0; count--) {
                Spend spend = shallow.removeFirst();
                policy.apply(new Event.Settled("tx" + ids++, spend));
                spend.inputs().forEach(unused -> utxos.add("utxo" + ids++));
                burst += spend.fee();
                spend.payees().forEach((address, amount) -> {
                    long covered = Math.min(amount, owed.getOrDefault(address, 0L));
                    owed.merge(address, -covered, Long::sum);
                    burst += amount - covered;
                });
                assertThat(burst).isLessThanOrEqualTo(LIMIT);
                largestBurst = Math.max(largestBurst, burst);
            }
        }

        long partOfLimit() {
            return random.nextLong(LIMIT >> random.nextInt(6));
        }

        Map<String, Long> amounts(ToLongFunction<String> amount) {
            Map<String, Long> amounts = new HashMap<>();
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                String address = "address" + random.nextInt(5);
                amounts.put(address, amount.applyAsLong(address));
            }
            return amounts;
        }
    }
}
