package io.otedama.simulation;

import io.otedama.simulation.Violation.Kind;
import io.otedama.simulation.oracle.Destinations;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Compares what the chains have paid to each miner with what the oracle says that they earned. Miners who share an
 * address are compared as one {@linkplain Destinations#partyOf party}, and each address is also compared by itself.
 */
final class MoneyInvariants {
    /** The outcome checks must report a waiting balance well within this many payout intervals. */
    private static final int LONGEST_WAIT_INTERVALS = 8;

    private static final int LONGEST_WAIT_EXTRA_STEPS = 4 * World.STEPS_PER_HOUR;

    private final World world;
    private final List<Debt> debts = new ArrayList<>();
    private final Map<Coin, Integer> lastCongestedSteps = new HashMap<>();

    /** What a party had earned by a step. */
    private record Debt(int step, Party party, long earned) {}

    /** Miners and their addresses in one coin. */
    private record Party(Coin coin, Set<String> members) {
        int highest(ToIntFunction<String> value) {
            return members.stream().mapToInt(value).max().orElseThrow();
        }

        @Override
        public String toString() {
            return String.join(" + ", members);
        }
    }

    MoneyInvariants(World world) {
        this.world = world;
    }

    private Destinations destinations(Coin coin) {
        return world.oracle().destinations(coin);
    }

    private Party partyOf(Coin coin, String miner) {
        return new Party(coin, destinations(coin).partyOf(miner));
    }

    private Stream<Party> parties() {
        return world.coins().stream()
                .flatMap(coin -> world.payees().stream().map(miner -> partyOf(coin, miner)))
                .distinct();
    }

    private long sumOverMiners(Party party, ToLongFunction<String> amount) {
        return party.members.stream()
                .filter(world.payees()::contains)
                .mapToLong(amount)
                .sum();
    }

    private long received(Party party) {
        return destinations(party.coin).received(party.members);
    }

    /**
     * Closes a coin's losses after an hour in which health was UP and payments could confirm. By then the pool must have
     * noticed them, and what it had already sent has arrived.
     */
    void onStep(int lastUnhealthyStep) {
        for (Coin coin : world.coins()) {
            if (coin.isCongested()) {
                lastCongestedSteps.put(coin, world.step());
            }
            int lastDisturbedStep = Math.max(
                    Math.max(lastUnhealthyStep, lastCongestedSteps.getOrDefault(coin, 0)),
                    world.lastReorganisationStep());
            if (world.step() - World.STEPS_PER_HOUR > lastDisturbedStep) {
                world.oracle().closeLosses(coin);
            }
        }
    }

    void checkNobodyIsOverpaid() {
        parties().forEach(party -> {
            long received = received(party);
            long earned = sumOverMiners(
                    party, miner -> world.oracle().earned(party.coin, miner).most());
            if (received > earned) {
                throw new Violation(
                        Kind.OVERPAID,
                        party + " has received " + received + " of " + party.coin.name() + ", but earned at most "
                                + earned);
            }
            if (party.members.stream().anyMatch(destinations(party.coin)::isNamed)) {
                checkAddresses(party);
            }
        });
    }

    /** Holds and address delays can end before the next audit, so this check is for the time between audits. */
    void checkHoldsAndDelays() {
        long now = world.time().trueMillis();
        parties()
                .filter(party -> party.members.stream()
                        .anyMatch(member -> destinations(party.coin).isRestricted(member, now)))
                .forEach(this::checkAddresses);
    }

    private void checkAddresses(Party party) {
        for (String address : party.members) {
            long received = party.coin.received(address);
            long most = received == 0
                    ? 0
                    : destinations(party.coin).mostAt(address, world.time().trueMillis());
            if (received > most) {
                throw new Violation(
                        Kind.MISDIRECTED,
                        "the address " + address + " has received " + received + " of " + party.coin.name()
                                + ", but the accounts' addresses, delays and holds allow at most " + most);
            }
        }
    }

    /** Checks that earlier earnings have been paid if health has been UP for long enough since, and notes today's. */
    void checkNobodyWaitsSilently(int lastUnhealthyStep) {
        debts.removeIf(debt ->
                debt.step <= Math.max(lastUnhealthyStep, debt.party.highest(world.accountTerms()::deferredUntilStep)));
        for (Debt debt : List.copyOf(debts)) {
            if (world.step() - debt.step > longestWaitSteps(debt.party)) {
                debts.remove(debt);
                shortfall(debt.party, Math.min(debt.earned, earnedByMining(debt.party)))
                        .ifPresent(shortfall -> {
                            throw new Violation(
                                    Kind.SILENT_LOSS, shortfall + " by step " + debt.step + ", and health is UP");
                        });
            }
        }
        parties().forEach(party -> debts.add(new Debt(world.step(), party, earnedByMining(party))));
    }

    private int longestWaitSteps(Party party) {
        return LONGEST_WAIT_INTERVALS * world.paymentTerms(party.coin).intervalSteps()
                + LONGEST_WAIT_EXTRA_STEPS
                + party.highest(world.accountTerms()::periodSteps);
    }

    private long earnedByMining(Party party) {
        return sumOverMiners(
                party, miner -> world.oracle().earnedByMining(party.coin, miner).least());
    }

    /** Describes one miner or address that has not received all that is due. */
    Optional<String> anyShortfall() {
        return parties()
                .flatMap(party -> shortfall(
                        party,
                        sumOverMiners(
                                party,
                                miner ->
                                        world.oracle().earned(party.coin, miner).least()))
                        .or(() -> party.members.size() > 1 ? shortfallOfAnAddress(party) : Optional.empty())
                        .stream())
                .findFirst();
    }

    private Optional<String> shortfall(Party party, long earned) {
        long received = received(party);
        long allowance = sumOverMiners(party, miner -> world.accountTerms().threshold(party.coin, miner))
                + deductedFees(party.coin);
        return received + allowance >= earned
                ? Optional.empty()
                : Optional.of(party + " has received " + received + " of " + party.coin.name()
                        + ", but earned at least " + earned);
    }

    private Optional<String> shortfallOfAnAddress(Party party) {
        Coin coin = party.coin;
        for (String address : party.members) {
            long least = destinations(coin)
                    .leastAt(address, miner -> world.accountTerms().threshold(coin, miner));
            if (coin.received(address) + deductedFees(coin) < least) {
                return Optional.of("the address " + address + " has received " + coin.received(address) + " of "
                        + coin.name() + ", but its part is at least " + least);
            }
        }
        return Optional.empty();
    }

    private long deductedFees(Coin coin) {
        return world.paymentTerms(coin).minersPayFees() ? coin.transactionFees() : 0;
    }

    long totalReceived() {
        return parties().mapToLong(this::received).sum();
    }
}
