package io.otedama.pool.demo;

import io.otedama.PoolConfig;
import io.otedama.account.Logins;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.BitcoinSettings;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.HttpPort;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.PoolSettingsBuilder;
import io.otedama.pool.settings.ShareDifficulty;
import io.otedama.pool.settings.Sv2Port;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.VardiffConfig;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The parsed options of the {@code demo} command.
 *
 * @param pool the pool's settings; its node and address are placeholders until the demo chain exists
 * @param miners CPU miners with one thread each
 * @param maturity the coinbase maturity in confirmations; null to use that of the chain stored in the data directory
 *     or, for a new chain, that of a real chain
 * @param merged whether a second chain is merge-mined
 * @param blocks the number of blocks after which the demo exits; 0 for never
 * @param poolIndex the index of this pool among the demo's pools, starting at 0; each pool has its own wallet
 */
record DemoSettings(
        PoolSettings pool, int miners, @Nullable Integer maturity, boolean merged, int blocks, int poolIndex) {
    /**
     * The average number of shares per block at the starting difficulty. Rounding the difficulty can make it up to
     * twice as many.
     */
    private static final BigDecimal SHARES_PER_BLOCK = BigDecimal.valueOf(16);

    ProofOfWork algorithm() {
        return Objects.requireNonNull(pool.engine().algorithm());
    }

    /**
     * Returns the settings for one of several pools: ports offset by its index, its own directory, and no block limit,
     * because all pools stop together.
     */
    DemoSettings forPool(int index) {
        PoolSettingsBuilder builder = pool.toBuilder().listen(offsetPort(pool.listen(), index));
        Sv2Port sv2 = pool.sv2();
        if (sv2 != null) {
            builder.sv2(sv2.withListen(offsetPort(sv2.listen(), index)));
        }
        HttpPort http = pool.http();
        if (http != null) {
            builder.http(http.withListen(offsetPort(http.listen(), index)));
        }
        if (pool.data() != null) {
            builder.data(DataDirectory.demoPool(pool.data(), index));
        }
        return new DemoSettings(builder.build(), miners, maturity, merged, 0, index);
    }

    DemoSettings withData(Path data) {
        return new DemoSettings(pool.toBuilder().data(data).build(), miners, maturity, merged, blocks, poolIndex);
    }

    private static InetSocketAddress offsetPort(InetSocketAddress first, int index) {
        return first.getPort() == 0 ? first : new InetSocketAddress(first.getAddress(), first.getPort() + index);
    }

    /** Returns the pool's settings with the node, payout address and wallet of the demo chain filled in. */
    PoolSettingsBuilder withChain(DemoChain chain, DemoChainParameters parameters) {
        int confirmations = parameters.maturity() + 1; // wallets count the block itself
        BitcoinSettings coin = BitcoinSettings.of(List.of(chain.daemon.endpoint()));
        PoolSettingsBuilder builder = pool.toBuilder()
                .coin(pool.payout() == null ? coin : coin.withWallet(chain.daemon.wallet()))
                .engine(engine().withPayoutAddress(chain.address).withMaturity(confirmations));
        if (pool.difficulty().fixed() == null) {
            builder.difficulty(difficulty(parameters.bits()));
        }
        return builder;
    }

    /** Accepts named accounts wherever they can be paid, so that those created on the Operator page can mine. */
    private PoolConfig engine() {
        PayoutTerms payout = pool.payout();
        PoolConfig engine = pool.engine();
        return payout == null || payout.paysFinderInCoinbase()
                ? engine
                : engine.withAccounts(engine.accounts().withLogins(Logins.BOTH));
    }

    private ShareDifficulty difficulty(int bits) {
        Difficulty network =
                Difficulty.ofTarget(Target.ofCompact(bits), algorithm().shareMultiplier());
        Difficulty start =
                network.scaledBy(BigDecimal.ONE.divide(SHARES_PER_BLOCK)).toPowerOfTwo();
        VardiffConfig vardiff = VardiffConfig.defaults()
                .withInterval(VardiffConfig.MIN_INTERVAL)
                .withStartDifficulty(start);
        return ShareDifficulty.of(vardiff, null, Difficulty.MAX);
    }
}
