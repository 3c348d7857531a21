package io.otedama.bench.jmh;

import io.otedama.account.Account;
import io.otedama.account.AccountDirectory;
import io.otedama.account.Logins;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.host.NameAuthenticator;
import io.otedama.internal.LittleEndian;
import io.otedama.jmh.ShortRuns;
import io.otedama.security.MergedAuthenticator;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.SessionTerms;
import io.otedama.session.StaticVardiff;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BootRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures a login by account name beside one by SegWit address, in a pool that accepts both. An operation opens a
 * session, authorizes a new worker and closes the session, without a socket. Each operation takes another customer, in
 * random order, so that a large directory does not stay in the CPU's caches. Two more logins have a password as long as a line
 * allows.
 */
public class LoginBenchmark extends ShortRuns {
    private static final Network CHAIN = Network.BITCOIN_REGTEST;
    private static final MinerConnection CONNECTION = new NoConnection();
    private static final String MANY_WORDS = "abcdefghijkmnopqrstuvwxyz,".repeat(620);
    private static final String LONG_WORD = "a".repeat(16_000);

    @Param({"1000", "100000"})
    private int customers;

    private final List<String> names = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();
    private Accounting ledger;
    private SessionTerms terms;
    private int next;

    @Setup
    public void setUp() {
        ledger = new Accounting(new InMemoryJournal());
        apply(new BootRecord()
                .encode(LittleEndian.bytes(256), 1, 1, CHAIN.genesis(), "benchmark")
                .withNewestRules());
        for (int number = 0; number < customers; number++) {
            register(number);
        }
        Collections.shuffle(names, new Random(7));
        terms = sessionTerms(ledger.customers());
    }

    private void register(int number) {
        String address = SampleAccounts.address(number);
        Account account = SampleAccounts.account("customer" + number, address);
        apply(SampleAccounts.record(account));
        names.add(account.name() + ".rig");
        addresses.add(address + ".rig");
    }

    private void apply(RecordView record) {
        record.assignSequence(ledger.lastSequence() + 1);
        ledger.apply(record);
    }

    private static SessionTerms sessionTerms(AccountDirectory accounts) {
        WorkerTable workers = new WorkerTable(1_000);
        workers.useAccounts(accounts);
        return new SessionTerms(
                new StaticVardiff(Difficulty.ONE),
                1,
                Difficulty.MIN,
                Difficulty.MAX,
                SessionTerms.BIP320_MASK,
                4,
                8,
                new MergedAuthenticator(new NameAuthenticator(accounts, CHAIN, Logins.BOTH), Map.of(), true, accounts),
                workers,
                PoolClock.system(),
                () -> {});
    }

    @TearDown
    public void tearDown() {
        ledger.close();
    }

    @Benchmark
    public Worker byName() {
        return logInNextOf(names, "x");
    }

    @Benchmark
    public Worker baselineAddress() {
        return logInNextOf(addresses, "x");
    }

    @Benchmark
    public Worker passwordOfManyWords() {
        return logInNextOf(addresses, MANY_WORDS);
    }

    @Benchmark
    public Worker passwordOfOneLongWord() {
        return logInNextOf(addresses, LONG_WORD);
    }

    private Worker logInNextOf(List<String> users, String password) {
        next = (next + 1) % users.size();
        MinerSession session = new MinerSession(CONNECTION, next, terms);
        Worker worker = session.authorize(users.get(next), password);
        if (worker == null) {
            throw new IllegalStateException("the login was rejected: " + session.refusal());
        }
        session.close();
        return worker;
    }

    private static final class NoConnection implements MinerConnection {
        @Override
        public void onVerdict(long token, ShareVerdict verdict) {
            // No share is submitted.
        }

        @Override
        public void onVerdictsDelivered() {
            // There is no socket to flush.
        }
    }
}
