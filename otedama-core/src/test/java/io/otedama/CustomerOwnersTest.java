package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.account.Account;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.MiningJob;
import io.otedama.spi.Owner;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.ParsedCoinbase;
import io.otedama.testkit.PlainPool;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's authenticator names a customer by address, or by name and script. Every coinbase scheme pays both. */
class CustomerOwnersTest {
    private static final String ADDRESS = "2MxFajLApXpYk4VodBSZSt7rw8y4ryABkfA";
    private static final String SCRIPT = "a91436e9f191e0b75036a77f65e2eaa4752443233fbe87";
    private static final String OTHER_SCRIPT = "0014" + "ab".repeat(20);
    private static final String POOL_SCRIPT =
            Hex.encode(Address.parse(PlainPool.ADDRESS, Network.BITCOIN_REGTEST).script());
    private static final int HEADER_AND_COUNT = 81;

    /** A job pays only the pool if the ledger or the node is slow to respond, as on a busy host. */
    private static final int MAX_JOBS = 20;

    private final InMemoryJournal journal = new InMemoryJournal();
    private FakeFrontEnd frontEnd;
    private FakeNode node;
    private volatile Owner owner;
    private int height = 10;
    private Pool pool;

    @AfterEach
    void close() {
        pool.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"solo", "tides"})
    void coinbasePaysOwnerIdentifiedByAddress(String scheme) throws Exception {
        start(scheme);

        assertPaid(logIn(Owner.of(ADDRESS)), SCRIPT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"solo", "tides"})
    void namedOwnerIsPaidToScriptOfLatestLogin(String scheme) throws Exception {
        start(scheme);

        assertPaid(logIn(Owner.of("alice", Hex.decode(SCRIPT))), SCRIPT);
        assertPaid(logIn(Owner.of("alice", Hex.decode(OTHER_SCRIPT))), OTHER_SCRIPT);
    }

    @Test
    void namedOwnerOfflineAfterRestartIsStillPaid() throws Exception {
        start("tides:window=100");
        assertPaid(logIn(Owner.of("alice", Hex.decode(SCRIPT))), SCRIPT);
        assertPaid(logIn(Owner.of("alice", Hex.decode(OTHER_SCRIPT))), OTHER_SCRIPT);
        pool.close();

        start("tides:window=100");
        owner = Owner.of(ADDRESS);
        FakeMiner other = new FakeMiner(frontEnd, "bob.rig", "x");
        List<String> payees = payees(other);
        for (int job = 1; job < MAX_JOBS && !payees.contains(OTHER_SCRIPT); job++) {
            payees = payees(other);
        }

        assertThat(payees).contains(OTHER_SCRIPT);
    }

    @Test
    void registeredNameHasAPartButNoOutputAlthoughItHasAScript() throws Exception {
        start("tides");
        pool.accounts().put(Account.named("alice")).join();
        FakeMiner alice = logIn(Owner.of("alice", Hex.decode(SCRIPT)));

        for (int job = 0; job < 4; job++) {
            assertThat(payees(alice)).containsExactly(POOL_SCRIPT);
        }
        assertThat(pool.coins().get(0).forecast().accounts()).containsKey("alice");
    }

    @Test
    void registeredNameCannotMineSoloInTheCoinbase() {
        start("solo");
        pool.accounts().put(Account.named("alice")).join();
        owner = Owner.of("alice", Hex.decode(SCRIPT));

        assertThat(new FakeMiner(frontEnd, "alice.rig", "x").session.refusal()).contains("log in with an address");
    }

    @Test
    void oneByteScriptDoesNotStopJobs() throws Exception {
        start("tides");
        FakeMiner miner = logIn(Owner.of("alice", new byte[] {0x51}));

        assertThat(payees(miner)).containsExactly(POOL_SCRIPT);
        assertThat(payees(miner)).containsExactly(POOL_SCRIPT);
    }

    private void start(String scheme) {
        frontEnd = new FakeFrontEnd();
        node = new FakeNode(FakeNode.EASY_BITS);
        pool = PlainPool.builder(node, frontEnd)
                .journal(journal)
                .fixedDifficulty(Difficulty.of("0.000001"))
                .payout(PayoutTerms.parse(scheme))
                .authenticator((user, password) -> Admission.admitted(owner, user))
                .build();
        pool.start();
    }

    private FakeMiner logIn(Owner loginOwner) {
        owner = loginOwner;
        FakeMiner miner = new FakeMiner(frontEnd, "alice.rig", "x");
        assertThat(miner.session.refusal()).isEmpty();
        return miner;
    }

    private void assertPaid(FakeMiner miner, String script) throws Exception {
        List<String> payees = payees(miner);
        for (int job = 1; job < MAX_JOBS && payees.equals(List.of(POOL_SCRIPT)); job++) {
            payees = payees(miner);
        }
        assertThat(payees).containsExactly(script);
    }

    /** Mines a block on a new tip, and returns the scripts that its coinbase pays. */
    private List<String> payees(FakeMiner miner) throws Exception {
        Hash256 previous = node.pushBlock(++height, 1).previousBlock();
        await().until(() -> frontEnd.ingress().currentJob().previousBlock().equals(previous));
        MiningJob job = frontEnd.ingress().currentJob();
        int submittedBefore = node.submitted.size();
        miner.session.assign(job);
        assertThat(miner.submit(miner.solve(job, 1, job.networkTarget(), null))).isEqualTo(ShareVerdict.ACCEPTED);
        await().until(() -> node.submitted.size() > submittedBefore);
        byte[] raw = node.submitted.get(submittedBefore);
        return new ParsedCoinbase(Arrays.copyOfRange(raw, HEADER_AND_COUNT, raw.length)).scripts;
    }
}
