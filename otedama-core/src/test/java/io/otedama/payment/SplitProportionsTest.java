package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.account.Payout;
import io.otedama.chain.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Timeout;

/** A host and an agent get their parts of a split, whatever is put on hold and however often anybody moves. */
@Timeout(120)
class SplitProportionsTest {
    private static final int STEPS = 40;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withDust(546));
    private final NamedAccounts accounts = new NamedAccounts(rig);
    private final List<String> history = new ArrayList<>();
    private final List<Party> parties = List.of(new Party(7_000), new Party(2_000), new Party(1_000));
    private int lastAddress;
    private long earned;

    private final class Party {
        private final int basisPoints;
        private final List<Integer> addresses = new ArrayList<>();

        Party(int basisPoints) {
            this.basisPoints = basisPoints;
        }

        void move() {
            history.add("move " + basisPoints);
            addresses.add(++lastAddress);
        }

        String currentAddress() {
            return address(addresses.get(addresses.size() - 1));
        }

        long received() {
            return addresses.stream().mapToLong(rig::received).sum();
        }
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    @RepeatedTest(20)
    void everyPartyGetsItsPart(RepetitionInfo repetition) throws Exception {
        Random random = new Random(SeededRandom.seedFor(getClass()) + repetition.getCurrentRepetition());
        rig.bootWithNewestRules();
        rig.wallet.fund(10_000_000); // for transaction fees
        parties.forEach(Party::move);
        setAddresses();
        for (int i = 0; i < STEPS; i++) {
            step(random);
        }

        accounts.hold("alice", false);
        parties.forEach(party -> accounts.hold(party.currentAddress(), false));
        rig.clock.advance(DELAY);
        earn(1_000_000);
        accounts.pay();

        assertThat(parties.stream().mapToLong(Party::received).sum()).isEqualTo(earned);
        for (Party party : parties) {
            // Each step may round by one base unit.
            assertThat(party.received())
                    .as("%s", history)
                    .isCloseTo(earned * party.basisPoints / Payout.WHOLE, within((long) STEPS));
        }
    }

    private void step(Random random) throws Exception {
        Party party = parties.get(random.nextInt(parties.size()));
        switch (random.nextInt(6)) {
            case 0 -> earn(10_000 + random.nextInt(1_000_000));
            case 1, 2 -> toggleHold(random.nextInt(6) == 0 ? "alice" : party.currentAddress());
            case 3 -> {
                party.move();
                setAddresses();
            }
            case 4 -> {
                history.add("wait");
                rig.clock.advance(DELAY);
            }
            default -> {
                history.add("pay");
                accounts.pay();
            }
        }
    }

    private void earn(long amount) throws Exception {
        history.add("earn " + amount);
        rig.credit("alice", amount);
        earned += amount;
    }

    private void toggleHold(String name) {
        boolean isHeld = !accounts.get(name).held();
        history.add((isHeld ? "hold " : "release ") + name);
        accounts.hold(name, isHeld);
    }

    private void setAddresses() {
        List<Payout.Part> parts = parties.stream()
                .map(party -> new Payout.Part(party.currentAddress(), party.basisPoints))
                .toList();
        accounts.payTo("alice", new Payout(parts, null));
    }
}
