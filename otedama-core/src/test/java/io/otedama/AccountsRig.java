package io.otedama;

import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.chain.Network;
import io.otedama.event.PoolEvent;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** A pool with a wallet that accepts names and addresses, in virtual time. It can be restarted on the same journal. */
final class AccountsRig implements AutoCloseable {
    static final Duration ADDRESS_DELAY = Duration.ofHours(1);
    static final AccountPolicy POLICY =
            AccountPolicy.defaults().withLogins(Logins.BOTH).withAddressDelay(ADDRESS_DELAY);
    static final Network NAMECOIN = Network.named("namecoin-regtest").orElseThrow();
    static final String BTC = Network.BITCOIN_REGTEST.rules().ticker();
    static final String NMC = NAMECOIN.rules().ticker();
    static final String POOLS_NMC_ADDRESS = FakeAddresses.of(1_000);

    final OutcomeRig engine = new OutcomeRig();

    private final List<PoolEvent> events = new CopyOnWriteArrayList<>();

    void start() {
        start(builder -> builder);
    }

    void start(UnaryOperator<PoolBuilder> settings) {
        engine.start(builder -> settings.apply(builder.payout(PayoutTerms.of("prop"))
                .payments(new FakeWallet(), PaymentPolicy.defaults())
                .accounts(POLICY)
                .listener(events::add)));
    }

    /** Returns a merge-mined coin without a wallet. */
    static MergedCoin namecoin() {
        return MergedCoin.of(NAMECOIN, new FakeMergedNode(1, FakeNode.HARD_BITS), POOLS_NMC_ADDRESS);
    }

    Accounts accounts() {
        return engine.pool.accounts();
    }

    Account put(Account account) {
        return accounts().put(account).join();
    }

    /** Returns the events of a type that have been delivered so far. Closing the pool delivers all. */
    <E extends PoolEvent> List<E> events(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void close() {
        engine.close();
    }
}
