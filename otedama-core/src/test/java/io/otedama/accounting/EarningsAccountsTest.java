package io.otedama.accounting;

import static io.otedama.accounting.EarningsRig.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.EarningsRecord;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An upstream's unsettled work when its {@code paysTo} changes. */
class EarningsAccountsTest {
    private final EarningsRig rig = new EarningsRig("pplns", "daily");
    private final EarningsAccounts accounts = rig.ledger.accounting.earnings().index();

    @BeforeEach
    void mineAtTheFirstAddress() {
        start(Map.of("big", ADDRESS));
        rig.mine(1, "alice", 10_000);
    }

    @AfterEach
    void checkThatSnapshotAndReplayAgree() {
        byte[] state = rig.ledger.accounting.state();
        assertThat(rig.ledger.restored(state).state()).isEqualTo(state);
        assertThat(rig.ledger.replayed().state()).isEqualTo(state);
    }

    private void start(Map<String, String> settings) {
        rig.ledger.start();
        int slot = 0;
        for (String name : new TreeMap<>(settings).keySet()) {
            String former = accounts.canFollow(name, settings)
                    ? accounts.ofUpstream(name).orElseThrow().address()
                    : "";
            rig.ledger.append(EarningsRecord.of(0, ++slot, settings.get(name), "daily", 100)
                    .forUpstream(name, former));
        }
        rig.job(EarningsRig.REWARD);
    }

    private WalletReceipt receive(String address, long hour, long amount) {
        rig.payee = address;
        return rig.receive(hour, amount, false);
    }

    @ParameterizedTest
    @CsvSource({"new, new", "paysTo, new", "paysTo, paysTo", "new, paysTo"})
    void aPaymentToEitherAddressSettlesTheWorkForBoth(String first, String second) {
        start(Map.of("big", "new"));
        rig.mine(2, "bob", 10_000);
        rig.mine(25, "carol", 5_000);

        receive(first, 26, 19_600);
        start(Map.of("big", "new"));
        receive(second, 50, 4_900);

        assertThat(List.of("alice", "bob", "carol")).map(rig::payable).containsExactly(9_800L, 9_800L, 4_900L);
        assertThat(accounts.list()).map(EarningsAccount::address).containsExactly("new");
    }

    @Test
    void aShortPaymentToTheFormerAddressKeepsItsDay() {
        WalletReceipt tooSmall = receive(ADDRESS, 25, 8_000);
        start(Map.of("big", "new"));
        rig.mine(26, "bob", 10_000);
        receive("new", 50, 9_800);

        rig.assign(tooSmall, 0, 0);
        rig.matchAgain();

        assertThat(List.of("alice", "bob")).map(rig::payable).containsExactly(8_000L, 9_800L);
    }

    @Test
    void theWorkFollowsAnUpstreamThatWasRemovedAndBackToItsFirstAddress() {
        start(Map.of());
        start(Map.of("big", "new"));
        start(Map.of("big", ADDRESS));

        assertThat(accounts.list()).map(EarningsAccount::address).containsExactly(ADDRESS);
        assertThat(accounts.addresses()).containsExactly("new", ADDRESS);
    }

    @Test
    void aSharedAccountMovesOnlyWithAllOfItsUpstreams() {
        start(Map.of("big", ADDRESS, "spare", ADDRESS, "third", "own"));

        assertThat(List.of(
                        Map.of("big", "new", "spare", ADDRESS),
                        Map.of("big", "new", "spare", "other"),
                        Map.of("big", "new", "unknown", ADDRESS)))
                .noneMatch(settings -> accounts.canFollow("big", settings));
        start(Map.of("big", "new", "spare", "new"));

        assertThat(accounts.list()).map(EarningsAccount::address).containsExactly("new", "own");
    }

    @Test
    void workThatMissedAMoveJoinsTheNewAccountAndMatchesItsWaitingPayment() {
        start(Map.of("renamed", "new"));
        rig.mine(1, "bob", 5_000);
        rig.mine(2, "bob", 5_000);
        rig.mine(25, "carol", 5_000);
        receive("new", 26, 19_600);

        start(Map.of("renamed", ADDRESS));
        start(Map.of("renamed", "new"));
        rig.matchAgain();

        assertThat(List.of("alice", "bob", "carol")).map(rig::payable).containsExactly(9_800L, 9_800L, 0L);
        assertThat(accounts.list()).map(EarningsAccount::address).containsExactly("new");
        assertThat(rig.account().unsettledDays()).isEqualTo(Map.of(EarningsRig.FIRST_DAY + 1, 5_000L));
    }

    @Test
    void anotherUpstreamDoesNotPayForTheWorkOfItsAddressesFormerOwner() {
        start(Map.of("big", "new"));
        start(Map.of("big", "new", "other", ADDRESS));
        rig.ledger.append(rig.share(2, 2, "bob", 10_000, false));

        receive(ADDRESS, 26, 9_800);

        assertThat(List.of("alice", "bob")).map(rig::payable).containsExactly(0L, 9_800L);
    }
}
