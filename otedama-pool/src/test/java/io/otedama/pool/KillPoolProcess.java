package io.otedama.pool;

import io.otedama.Pool;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.ledger.BlockBook;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.PoolClock;
import io.otedama.spi.Wallet;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.WatchedDisk;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.PlainPool;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the pool, chain and payments in one process that the test kills. The arguments are the directory, the payout
 * scheme, the wallet (0, 1 or {@code all}), the hours by which the pool's clock is ahead, the {@link Logins}, and then either the kill
 * point and the hit on which to stop, or {@code settle}, which mines empty blocks until all balances are paid.
 */
final class KillPoolProcess {
    static final Network NETWORK = Network.BITCOIN_REGTEST;
    static final int MATURITY = 3;
    static final long THRESHOLD = 100_000;

    /** One hash in 4,096, or about every tenth share, is a block, so even a short run finds some. */
    private static final int BITS = 0x1f0fffff;

    private static final long PAUSE_NS = 50_000_000;
    private static final PaymentPolicy POLICY = PaymentPolicy.defaults()
            .withThreshold(THRESHOLD)
            .withSchedule(Duration.ZERO, Duration.ofMillis(20))
            .withConfirmations(MATURITY + 1); // No reorganisation in this test is that deep.

    private KillPoolProcess() {}

    public static void main(String[] args) throws Exception {
        Path data = Path.of(args[0]);
        boolean hasNames = Logins.valueOf(args[4]) == Logins.NAMES;
        boolean isSettling = args[5].equals("settle");
        KillTrap trap = new KillTrap(args[5], isSettling ? 0 : Integer.parseInt(args[6]), hasNames);
        RegtestChain chain = chain(data);
        RegtestServer node = RegtestServer.start(chain);
        CompletableFuture<Void> download = KillNetwork.catchUp(data, node);
        StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom())))
                .build());
        Pool pool = pool(data, node, stratum, trap, args);
        pool.start();
        if (hasNames && pool.accounts().find(KillRig.NAMES.get(0).name()).isEmpty()) {
            pool.accounts().putAll(KillRig.NAMES).join();
        }
        System.out.println(
                "stratum: listening on 127.0.0.1:" + stratum.localAddress().getPort());
        if (isSettling) {
            download.join();
            settle(chain, pool);
            pool.close();
            node.close();
            chain.close();
            System.out.println("settled");
        } else {
            PayoutRun payouts = pool.payouts().orElseThrow();
            // A manual payment to a shared address cannot be booked without naming the accounts to charge.
            boolean mayPayManually = args[2].equals("all") && !hasNames;
            new KillOperator(payouts, trap, wallet(node), rpc(node), chain, mayPayManually).workUntilKilled(download);
        }
    }

    static CoreWallet wallet(RegtestServer node) {
        return CoreWallet.builder().endpoint(node.url()).network(NETWORK).build();
    }

    static LitecoinRpc rpc(RegtestServer node) {
        return new LitecoinRpc(node.endpoint(), node.user(), node.password());
    }

    private static Pool pool(Path data, RegtestServer node, StratumServer stratum, KillTrap trap, String[] args)
            throws Exception {
        LitecoinRpc rpc = rpc(node);
        FileJournal journal =
                WatchedDisk.openJournal(DataDirectory.JOURNAL.in(data), JournalConfig.defaults(), trap::at);
        Wallet wallet =
                args[2].equals("all") ? wallet(node) : new SplitWallet(wallet(node), rpc, Integer.parseInt(args[2]));
        return PlainPool.builder(
                        SaveFirstNode.of(
                                CoreNode.builder().endpoint(node.url()).build(), DataDirectory.BLOCKS.in(data)),
                        stratum)
                .payoutAddress(rpc.call("getnewaddress").textValue())
                .clock(clockAheadBy(Duration.ofHours(Integer.parseInt(args[3]))))
                .fixedDifficulty(Difficulty.of("0.0000001"))
                .maturity(MATURITY + 1)
                .accounts(AccountPolicy.defaults().withLogins(Logins.valueOf(args[4])))
                .dataDirectory(data)
                .journal(trap.watch(journal))
                .payout(PayoutTerms.parse(args[1]))
                .payments(trap.watch(wallet), POLICY)
                .build();
    }

    private static PoolClock clockAheadBy(Duration time) {
        return new PoolClock() {
            @Override
            public long nanoTime() {
                return PoolClock.system().nanoTime();
            }

            @Override
            public long epochMillis() {
                return PoolClock.system().epochMillis() + time.toMillis();
            }
        };
    }

    static RegtestChain chain(Path data) {
        return RegtestChain.builder()
                .network(NETWORK)
                .bits(BITS)
                .coinbaseMaturity(MATURITY)
                .replacesTransactions(true)
                .directory(DataDirectory.CHAIN.in(data))
                .build();
    }

    /** Mines blocks that pay no miner until all immature balances have matured and all payments are final. */
    private static void settle(RegtestChain chain, Pool pool) {
        PayoutRun payouts = pool.payouts().orElseThrow();
        boolean settled = false;
        while (!settled) {
            chain.mineBlock();
            LockSupport.parkNanos(PAUSE_NS);
            boolean unused = KillOperator.followInstructions(payouts);
            boolean paid = KillOperator.recordUnknownSends(payouts)
                    && payouts.runNow().join().openPayments() == 0
                    && payouts.plan().isEmpty();
            settled = paid && pool.snapshot().blocks().stream().allMatch(block -> isFinal(chain, block));
        }
    }

    /** Returns whether the block's status is final. A block that was never seen in the chain may remain FOUND. */
    private static boolean isFinal(RegtestChain chain, BlockBook.Entry block) {
        boolean inChain = chain.blockAt(block.height())
                .filter(atHeight -> atHeight.hash().equals(block.hash()))
                .isPresent();
        return inChain ? block.status() == Status.MATURE : block.status() != Status.IN_CHAIN;
    }
}
