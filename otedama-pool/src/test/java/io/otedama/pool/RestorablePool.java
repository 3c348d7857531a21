package io.otedama.pool;

import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.account.AccountPolicy;
import io.otedama.chain.Network;
import io.otedama.node.CoreNode;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;

/** A complete pool on a real daemon that a test can stop, start, back up and restore. It pays only on request. */
final class RestorablePool implements AutoCloseable {
    /** Confirmations after which a found block is credited. The wallet has older coins to pay with. */
    static final int MATURITY = 5;

    private final LitecoinNode node;
    private final String wallet;
    private final String address;
    private final PayoutTerms terms;
    private final Path directory;
    private Path data;
    private StratumServer stratum;
    private Pool pool;

    RestorablePool(LitecoinNode node, String wallet, String address, PayoutTerms terms, Path directory)
            throws IOException {
        this.node = node;
        this.wallet = wallet;
        this.address = address;
        this.terms = terms;
        this.directory = directory;
        this.data = Files.createTempDirectory(directory, "data");
    }

    void start(PaymentPolicy policy) {
        String url = "http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                + node.rpcUrl().getAuthority();
        stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
        pool = Pool.builder()
                .node(CoreNode.builder()
                        .endpoint(url)
                        .pollInterval(Duration.ofMillis(50))
                        .build())
                .payoutAddress(address)
                .frontEnd(stratum)
                .journal(FileJournal.open(data.resolve("journal"), JournalConfig.defaults()))
                .payout(terms)
                .maturity(MATURITY)
                .accounts(AccountPolicy.defaults().withAddressDelay(Duration.ZERO))
                .payments(
                        CoreWallet.builder()
                                .endpoint(NodeEndpoint.parse(url).forWallet(wallet))
                                .network(Network.LITECOIN_REGTEST)
                                .lockNotes(data.resolve("locks"))
                                .changeAddressFile(data.resolve("change"))
                                .build(),
                        policy.withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofHours(1)))
                .build();
        pool.start();
        awaitTip();
        payouts().refresh().join();
    }

    Pool pool() {
        return pool;
    }

    Path data() {
        return data;
    }

    PayoutRun payouts() {
        return pool.payouts().orElseThrow();
    }

    /** Submits one share, which is a block, and returns the block's hash. */
    String mine(String miner) throws Exception {
        try (StepMiner rig =
                new StepMiner(stratum.localAddress().getPort(), new ScryptProofOfWork(), miner + ".rig", "step/1.0")) {
            rig.mine(1);
            String block = rig.found().get(0).toString();
            until(() -> node.tip().equals(block));
            awaitTip();
            return block;
        }
    }

    /** Waits until the pool mines on the daemon's tip. */
    void awaitTip() {
        String tip = node.tip();
        until(() -> Objects.requireNonNull(pool.snapshot().job())
                .previousBlock()
                .toString()
                .equals(tip));
    }

    static void until(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(2))
                .until(condition);
    }

    /** Copies the data directory of the stopped pool. */
    Path backup() throws IOException {
        return copy(data);
    }

    void restore(Path backup) throws IOException {
        data = copy(backup);
    }

    private Path copy(Path from) throws IOException {
        Path to = Files.createTempDirectory(directory, "copy").resolve("data");
        PayingDirectory.copy(from, to);
        return to;
    }

    @Override
    public void close() {
        stop();
    }

    /** Stops the pool; it can be started again. */
    void stop() {
        if (pool != null) {
            pool.close();
        }
    }
}
