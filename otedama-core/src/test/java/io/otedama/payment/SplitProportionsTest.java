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
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Timeout;

/** A host and an agent get their parts of a split, whatever is put on hold and however often the customer moves. */
@Timeout(120)
class SplitProportionsTest {
    private static final int HOST = 1;
    private static final int AGENT = 2;
    private static final int FIRST_CUSTOMER = 3;
    private static final int STEPS = 40;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withDust(546));
    private final NamedAccounts accounts = new NamedAccounts(rig);
    private final List<String> history = new ArrayList<>();
    private int customer = FIRST_CUSTOMER;
    private long earned;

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
        setAddresses();
        for (int i = 0; i < STEPS; i++) {
            step(random);
        }

        List.of("alice", address(HOST), address(AGENT), address(customer)).forEach(name -> accounts.hold(name, false));
        rig.clock.advance(DELAY);
        earn(1_000_000);
        accounts.pay();

        long toCustomer = IntStream.rangeClosed(FIRST_CUSTOMER, customer)
                .mapToLong(rig::received)
                .sum();
        assertThat(toCustomer + rig.received(HOST) + rig.received(AGENT)).isEqualTo(earned);
        // Each step may round by one base unit.
        assertThat(rig.received(HOST)).as("%s", history).isCloseTo(earned / 5, within((long) STEPS));
        assertThat(rig.received(AGENT)).as("%s", history).isCloseTo(earned / 10, within((long) STEPS));
    }

    private void step(Random random) throws Exception {
        switch (random.nextInt(6)) {
            case 0 -> earn(10_000 + random.nextInt(1_000_000));
            case 1 -> toggleHold(List.of("alice", address(HOST), address(AGENT)).get(random.nextInt(3)));
            case 2 -> toggleHold(address(customer));
            case 3 -> {
                history.add("move");
                customer++;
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
        accounts.payTo(
                "alice",
                Payout.to(address(customer), 7_000).and(address(HOST), 2_000).and(address(AGENT), 1_000));
    }
}
