package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.AccountPayout;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineReplay;
import io.otedama.ledger.Bucket;
import io.otedama.operator.AccountPayoutQuery;
import io.otedama.operator.AccountScope;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.PutAccountsAction;
import io.otedama.operator.ResumeTransfersAction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.testkit.FakeAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Named accounts and the operator's actions on a {@link PayoutRig}. */
final class NamedAccounts {
    static final String COIN = "BTC";
    static final Duration DELAY = Duration.ofDays(2);

    private final PayoutRig rig;

    NamedAccounts(PayoutRig rig) {
        this.rig = rig;
    }

    static String address(int miner) {
        return FakeAddresses.of(miner);
    }

    static Payout to(int miner) {
        return Payout.to(address(miner));
    }

    static Payout split(int first, int basisPoints, int second) {
        return Payout.to(address(first), basisPoints).and(address(second), Payout.WHOLE - basisPoints);
    }

    OperatorLedger ledger(boolean isRunning) {
        AccountScope scope = new AccountScope(
                List.of(new AccountScope.Coin(Network.BITCOIN_REGTEST, rig.pipeline, true, Set.of())), DELAY);
        return new OperatorLedger(new CoinLedger(
                Network.BITCOIN_REGTEST,
                rig.pipeline,
                new OfflineReplay(rig.journal, null),
                rig.clock,
                isRunning ? rig.run : null,
                () -> scope));
    }

    <R> R apply(OperatorAction<R> action) {
        return ledger(false).apply(action);
    }

    AccountPayout payout(String name) {
        return ledger(true).preview(new AccountPayoutQuery(name));
    }

    Account get(String name) {
        RegisteredAccount stored =
                rig.query(accounting -> accounting.customers().find(name));
        return stored == null ? Account.named(name) : stored.settings();
    }

    void put(Account account) {
        apply(new PutAccountsAction(List.of(account), true));
    }

    void payTo(String name, Payout payout) {
        put(get(name).withPayout(COIN, payout));
    }

    /** Changes the addresses, and lets their delay pass. */
    void move(String name, Payout payout) {
        payTo(name, payout);
        rig.clock.advance(DELAY);
    }

    void hold(String name, boolean isHeld) {
        put(get(name).withHeld(isHeld));
    }

    void resume() {
        apply(new ResumeTransfersAction());
    }

    long payable(String name) {
        return rig.query(
                accounting -> accounting.ledger().balance(accounting.accounts().find(name), Bucket.PAYABLE));
    }

    /** Makes a run, and confirms its payments. */
    void pay() {
        assertThat(rig.dueRound().state()).as(rig.run.status().reason()).isEqualTo(State.IDLE);
        rig.wallet.mine(3);
        rig.round();
    }

    /** Asserts that the journal and a saved state give the same ledger. */
    void assertReplays() {
        byte[] state = rig.query(Accounting::state);
        try (Accounting restored = new Accounting(rig.journal)) {
            restored.restore(state);
            assertThat(restored.state()).isEqualTo(state);
        }
        rig.reboot();
        assertThat(rig.query(Accounting::state)).isEqualTo(state);
        assertThat(rig.fatal).isEmpty();
    }
}
