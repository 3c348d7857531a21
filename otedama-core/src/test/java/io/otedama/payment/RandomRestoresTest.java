package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Payout;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.PaymentNoteRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Named accounts are paid exactly their credits after a restore by the manual, wherever the backup falls among holds,
 * changes of addresses and a lack of funds.
 */
@Timeout(60)
class RandomRestoresTest {
    private static final List<String> NAMES = List.of("alice", "bob");
    private static final int ADDRESSES_PER_NAME = 3;
    private static final long UNIT = 4_000_000;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);
    private final long[] credited = new long[NAMES.size()];
    private final List<Runnable> lostChanges = new ArrayList<>();
    private final List<Credit> lostCredits = new ArrayList<>();
    private final List<String> history = new ArrayList<>();

    private record Credit(String name, long amount) {}

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("otedama.seeds", 40));
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyCreditIsPaidOnce(int seed) throws Exception {
        Random random = new Random(seed * 7_919L);
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
        for (int i = 0; i < NAMES.size(); i++) {
            accounts.payTo(NAMES.get(i), payout(random, i));
        }
        act(random);
        long backup = rig.journal.durableSequence();
        List<Long> receivedBefore = received();
        history.add("backup");
        lostChanges.clear();
        lostCredits.clear();
        act(random);
        act(random);

        restore(backup, receivedBefore);
        payEverything();

        for (int i = 0; i < NAMES.size(); i++) {
            assertThat(addresses(i).mapToLong(rig::received).sum())
                    .as("%s after %s", NAMES.get(i), history)
                    .isEqualTo(credited[i]);
        }
    }

    private void act(Random random) throws Exception {
        for (int step = 0; step < 10; step++) {
            rig.clock.advance(Duration.ofMinutes(1));
            int owner = random.nextInt(NAMES.size());
            String name = NAMES.get(owner);
            switch (random.nextInt(11)) {
                case 0, 1, 2 -> {
                    long amount = UNIT * (1 + random.nextInt(5));
                    rig.credit(name, amount);
                    credited[owner] += amount;
                    lostCredits.add(new Credit(name, amount));
                    history.add("credit " + name + " " + amount);
                }
                case 3 -> {
                    Payout payout = payout(random, owner);
                    change("payTo " + name + " " + payout, () -> accounts.payTo(name, payout));
                }
                case 4 -> {
                    boolean isHeld = random.nextBoolean();
                    change("hold " + name + " " + isHeld, () -> accounts.hold(name, isHeld));
                }
                case 5 -> {
                    rig.wallet.fund(10 * UNIT);
                    history.add("fund");
                }
                case 6 -> {
                    rig.wallet.mine(3);
                    rig.round();
                    history.add("mine");
                }
                case 7 -> {
                    rig.clock.advance(DELAY);
                    history.add("delay");
                }
                default -> {
                    rig.dueRound();
                    history.add("run " + received());
                }
            }
        }
    }

    private List<Long> received() {
        return IntStream.rangeClosed(1, NAMES.size() * ADDRESSES_PER_NAME)
                .mapToObj(rig::received)
                .toList();
    }

    private void change(String description, Runnable change) {
        change.run();
        lostChanges.add(change);
        history.add(description);
    }

    private static IntStream addresses(int owner) {
        return IntStream.rangeClosed(1, ADDRESSES_PER_NAME).map(i -> owner * ADDRESSES_PER_NAME + i);
    }

    private static Payout payout(Random random, int owner) {
        int[] own = addresses(owner).toArray();
        int first = random.nextInt(own.length);
        return random.nextBoolean()
                ? to(own[first])
                : split(own[first], 2_500 * (1 + random.nextInt(3)), own[(first + 1) % own.length]);
    }

    private void restore(long backup, List<Long> receivedBefore) throws Exception {
        rig.wallet.mine(3);
        rig.clock.advance(Duration.ofMinutes(1));
        rig.restoreBackup(backup);
        rig.bootWithNewestRules();
        rig.publish(PaymentNoteRecord.restored(rig.clock.epochMillis()));
        rig.round();
        lostChanges.forEach(Runnable::run);
        book(receivedBefore);
        for (Credit credit : lostCredits) {
            rig.credit(credit.name, credit.amount);
        }
        accounts.resume();
    }

    /** Charges each address that was paid since the backup to its owner. */
    private void book(List<Long> receivedBefore) {
        List<Charge> charges = IntStream.range(0, NAMES.size())
                .boxed()
                .flatMap(owner -> addresses(owner)
                        .filter(number -> rig.received(number) > receivedBefore.get(number - 1))
                        .mapToObj(number -> new Charge(address(number), NAMES.get(owner))))
                .toList();
        rig.runCommand(run -> run.bookSends(List.of(), charges));
    }

    private void payEverything() {
        rig.wallet.fund(1_000 * UNIT);
        NAMES.forEach(name -> accounts.hold(name, false));
        rig.clock.advance(DELAY);
        accounts.pay();
        assertThat(rig.run.status().state()).isEqualTo(State.IDLE);
    }
}
