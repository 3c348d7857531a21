package io.otedama;

import static io.otedama.AccountsRig.NMC;
import static io.otedama.OutcomeRig.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.accounting.Accounting;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolEvent.WorkerResumed;
import io.otedama.event.PoolEvent.WorkerSilent;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.BootRecord;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the workers of named accounts earn, and what ends their logins. */
class AccountLoginsTest {
    private static final Account ALICE = Account.named("alice");
    private static final String FOREIGN = FakeAddresses.of(7);
    private static final MinerAuthenticator ANY_NAME =
            (user, password) -> Admission.admitted(Owner.of(MinerAuthenticator.accountOf(user)));

    private final AccountsRig rig = new AccountsRig();
    private final OutcomeRig engine = rig.engine;

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void aNameEarnsEveryCoinWhateverAddressItsLoginGives() {
        rig.start(builder -> builder.merge(AccountsRig.namecoin()));
        rig.put(ALICE);

        for (FakeMiner miner : List.of(
                new FakeMiner(engine.frontEnd, "Alice.rig", NMC + "=" + FOREIGN),
                new FakeMiner(engine.frontEnd, "alice.rig", NMC + "=not-an-address"),
                engine.miner("alice." + FOREIGN + ".rig"),
                engine.miner("alice.rig." + NMC + "=" + FOREIGN))) {
            assertThat(miner.session.remark())
                    .isEqualTo("merged-mining addresses are ignored: your account earns every coin");
            engine.mine(miner, 1);
        }

        assertThat(engine.miner("alice.rig").session.remark()).isEmpty();
        assertThat(earners(0)).containsExactly("alice");
        assertThat(earners(1)).containsExactly("alice");
        assertThat(engine.pool.snapshot().workers()).singleElement().satisfies(worker -> {
            assertThat(worker.name()).isEqualTo("alice.rig");
            assertThat(worker.onChain(NMC)).containsExactly(worker);
        });
    }

    @Test
    void aVisitOfTheWorkersCombinesTheirLoginsAsASnapshotDoes() {
        rig.start(builder -> builder.merge(AccountsRig.namecoin())
                .accounts(AccountPolicy.defaults().withLogins(Logins.BOTH)));
        rig.accounts().put(ALICE).join();
        String rigName = FakeAddresses.of(7) + ".rig";
        engine.miner("alice.rig");
        engine.miner(rigName);
        assertThat(new FakeMiner(engine.frontEnd, rigName, NMC + "=" + FOREIGN).worker.name())
                .contains(NMC + "=");

        List<String> visited = new ArrayList<>();
        engine.pool.forEachWorker(worker -> visited.add(worker.name()));

        assertThat(visited).containsExactlyInAnyOrder("alice.rig", rigName);
    }

    @Test
    void aPartOfANameIsNeverTakenForAMergedAddress() {
        String longName = "alice-" + "n".repeat(34);
        rig.start(builder -> builder.merge(AccountsRig.namecoin()));
        rig.accounts().putAll(List.of(ALICE, Account.named(longName))).join();

        assertThat(engine.miner(longName + ".rig").worker.account()).isEqualTo(longName);
    }

    @Test
    void aCoinThatIsAddedAfterPruningLearnsTheAccountsAndTheirWorkers() {
        InMemoryLedgerStore store = new InMemoryLedgerStore();
        rig.start(builder -> builder.ledgerStore(store));
        Account alice = rig.put(rig.put(ALICE).withFee(350));
        int workerId = mine("alice.rig");
        long introduced = engine.journal.durableSequence();
        engine.clock.advance(Duration.ofDays(2));
        for (int i = 0; i < 5; i++) {
            engine.nextBlock();
        }
        rig.close();
        engine.journal.first =
                store.snapshots.get(Collections.max(store.snapshots.keySet())).replayFrom();
        assertThat(engine.journal.first).isGreaterThan(introduced);

        for (int start = 0; start < 2; start++) {
            rig.start(builder -> builder.ledgerStore(new InMemoryLedgerStore(store.snapshots))
                    .merge(AccountsRig.namecoin()));

            assertThat(mine("alice.rig")).isEqualTo(workerId);
            assertThat(earners(1)).containsExactly("alice");
            assertThat(coin(1).accounting()
                            .gate()
                            .ask(Accounting::customers)
                            .find("alice")
                            .settings())
                    .isEqualTo(alice);
        }
    }

    @Test
    void anAdoptedNameEarnsMergedCoinsFromItsNextLogin() {
        rig.start(builder -> builder.merge(AccountsRig.namecoin()).authenticator(ANY_NAME));
        int unregisteredId = mine("alice.rig");
        Connection diverting = new Connection("alice.rig." + NMC + "=" + FOREIGN);
        assertThat(earners(1)).isEmpty();

        rig.accounts().adopt(ALICE).join();
        assertThat(diverting.tick()).containsExactly("account alice was registered; log in again");
        rig.start(builder -> builder.merge(AccountsRig.namecoin()).authenticator(ANY_NAME));

        assertThat(mine("alice.rig")).isNotEqualTo(unregisteredId);
        assertThat(earners(1)).containsExactly("alice");
    }

    @Test
    void closingAnAccountRevokesOnlyItsOwnLogins() {
        rig.start();
        Account alice = rig.put(ALICE);
        rig.put(Account.named("bob"));
        Connection hers = new Connection("alice.rig");
        Connection his = new Connection("bob.rig");
        Connection byAddress = new Connection(FOREIGN);
        alice = rig.put(alice.withHeld(true));
        rig.put(Account.named(FOREIGN).withHeld(true));
        assertThat(hers.tick()).isEmpty();

        alice = rig.put(alice.withClosed(true));

        assertThat(hers.tick()).containsExactly("account alice was closed");
        assertThat(his.tick()).isEmpty();
        assertThat(byAddress.tick()).isEmpty();
        assertThat(engine.miner("alice.rig").session.refusal())
                .isEqualTo(engine.miner("carol.rig").session.refusal())
                .isNotEmpty();
        rig.put(alice.withClosed(false));
        assertThat(new Connection("alice.rig").tick()).isEmpty();
    }

    @Test
    void aJournalThatAnOlderClusterNodeMustReadTakesNoAccounts() {
        engine.journal.bootFormat = 6; // The last format without accounts.
        rig.start();

        assertThatThrownBy(() -> rig.put(ALICE)).hasMessageContaining("upgrade every node");
        assertThat(engine.miner("alice.rig").worker).isNull();

        engine.journal.bootFormat = BootRecord.newestFormat();
        rig.start();
        assertThat(rig.put(ALICE).version()).isOne();
    }

    @Test
    @Tag(Tags.SLOW)
    void aSilentWorkerIsReportedWithItsAccountAndResumesAfterARestart() {
        Duration silence = Duration.ofSeconds(1);
        Runnable start = () -> rig.start(builder -> builder.accounts(AccountsRig.POLICY.withWorkerSilence(silence)));
        start.run();
        rig.put(ALICE);
        rig.put(Account.named("bob"));
        mine("alice.rig");
        mine("bob.rig");
        rig.put(rig.accounts().find("bob").orElseThrow().withClosed(true));
        long lastShare = engine.clock.epochMillis();

        engine.clock.advance(silence);
        awaitThat(() -> !rig.events(WorkerSilent.class).isEmpty());
        engine.nextBlock();
        start.run();
        mine("alice.rig");
        awaitThat(() -> !rig.events(WorkerResumed.class).isEmpty());
        rig.close();

        long now = engine.clock.epochMillis();
        assertThat(rig.events(WorkerSilent.class))
                .containsExactly(new WorkerSilent(now, "alice.rig", "alice", lastShare));
        assertThat(rig.events(WorkerResumed.class))
                .containsExactly(new WorkerResumed(now, "alice.rig", "alice", lastShare));
    }

    @Test
    void aWorkerThatStaysAwayAfterAnOutageIsReportedDespiteAQuickRestart() {
        Duration silence = Duration.ofSeconds(1);
        Runnable start = () -> rig.start(builder -> builder.accounts(AccountsRig.POLICY.withWorkerSilence(silence)));
        start.run();
        rig.put(ALICE);
        mine("alice.gone");
        mine("alice.back");
        rig.close();
        engine.clock.advance(silence.multipliedBy(2));
        for (int run = 0; run < 2; run++) {
            start.run();
            engine.nextBlock();
        }

        engine.clock.advance(silence.dividedBy(2));
        mine("alice.back");
        engine.clock.advance(silence.dividedBy(2));
        awaitThat(() -> !rig.events(PoolEvent.WorkerEvent.class).isEmpty());
        rig.close();

        assertThat(rig.events(WorkerSilent.class))
                .extracting(WorkerSilent::worker)
                .containsExactly("alice.gone");
        assertThat(rig.events(WorkerResumed.class)).isEmpty();
    }

    /** Logs in, has one share credited, and returns the worker's id. */
    private int mine(String user) {
        FakeMiner miner = engine.miner(user);
        assertThat(engine.submit(miner, engine.solve(miner))).isEqualTo(ShareVerdict.ACCEPTED);
        return miner.worker.id();
    }

    private PoolCoin coin(int index) {
        return engine.pool.coins().get(index);
    }

    /** Returns the accounts that would share a block of the coin. */
    private Set<String> earners(int coinIndex) {
        return coin(coinIndex).forecast().accounts().keySet();
    }

    /** A logged-in connection that records why the pool ends it. */
    private final class Connection implements MinerConnection {
        private final List<String> revocations = new ArrayList<>();
        private final MinerSession session = engine.frontEnd.lane().connect(this);

        Connection(String user) {
            assertThat(session.authorize(user, "x")).as(session.refusal()).isNotNull();
        }

        List<String> tick() {
            session.onTick();
            return revocations;
        }

        @Override
        public void onLoginRevoked(String reason) {
            revocations.add(reason);
        }

        @Override
        public void onVerdict(long token, ShareVerdict verdict) {}

        @Override
        public void onVerdictsDelivered() {}
    }
}
