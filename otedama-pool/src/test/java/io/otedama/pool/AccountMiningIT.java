package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.chain.Network;
import io.otedama.event.PoolEvent;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Miners of named accounts, over real sockets. */
@Timeout(600)
@Tag(Tags.SLOW)
class AccountMiningIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ProofOfWork SCRYPT = new ScryptProofOfWork();
    private static final int DOGECOIN = 98;

    private final AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());
    private final RegtestChain chain = RegtestChain.builder()
            .network(Network.LITECOIN_REGTEST)
            .proofOfWork(SCRYPT)
            .build();
    private final StratumServer stratum = new StratumServer(StratumConfig.builder()
            .listen(new InetSocketAddress("127.0.0.1", 0))
            .sv2(Sv2Config.of(authority))
            .build());

    private PoolBuilder builder(RegtestServer node) {
        return RegtestPool.builder(node.url(), FakeAddresses.of(0), stratum)
                .payout(PayoutTerms.of("prop"))
                .accounts(AccountPolicy.defaults().withLogins(Logins.NAMES));
    }

    private int port() {
        return stratum.localAddress().getPort();
    }

    @Test
    void minersOfBothProtocolsMineForANameUntilItIsClosed() throws Exception {
        List<PoolEvent.BlockFound> blocks = new CopyOnWriteArrayList<>();
        List<String> disconnected = new CopyOnWriteArrayList<>();
        try (RegtestServer node = RegtestServer.start(chain);
                Pool pool = builder(node)
                        .on(PoolEvent.BlockFound.class, blocks::add)
                        .on(PoolEvent.MinerDisconnected.class, event -> disconnected.add(event.worker()))
                        .build()) {
            pool.start();
            Account alice = pool.accounts().put(Account.named("alice")).join();
            pool.accounts().put(Account.named("bob")).join();

            try (StepMiner v1 = new StepMiner(port(), SCRYPT, "Alice.one", "step/1.0")) {
                v1.mine(1);
                StepMiner.awaitWorkOn(pool, v1.found().get(0));
                try (V2StepMiner v2 = new V2StepMiner(
                                port(), authority.publicKey(), SCRYPT, V2StepMiner.Kind.EXTENDED, "alice.two");
                        StepMiner other = new StepMiner(port(), SCRYPT, "bob.rig", "step/1.0")) {
                    v2.mine(1);
                    await().atMost(TIMEOUT).until(() -> blocks.size() == 2);
                    assertThat(blocks).extracting(PoolEvent.BlockFound::account).containsOnly("alice");

                    pool.accounts().put(alice.withClosed(true)).join();

                    await().atMost(TIMEOUT).until(() -> disconnected.size() == 2);
                    assertThat(pool.snapshot().workers())
                            .anyMatch(worker -> worker.name().equals("bob.rig") && worker.connected());
                    assertThat(other.found()).isEmpty();
                    assertThat(disconnected).containsExactlyInAnyOrder("alice.one", "alice.two");
                }
            }
            assertThatThrownBy(() -> new io.otedama.test.TestMiner(chain, stratum.localAddress(), "alice.one", "x"))
                    .hasMessageContaining("unknown or closed account");
        }
    }

    @Test
    void aForeignMergedAddressInANamesLoginEarnsNothing() throws Exception {
        String hers = FakeAddresses.of(1);
        String foreign = FakeAddresses.of(2);
        try (RegtestServer node = RegtestServer.start(chain);
                MergedChildren children = new MergedChildren(List.of(DOGECOIN));
                Pool pool = children.addTo(builder(node), true).build()) {
            pool.start();
            pool.accounts()
                    .put(Account.named("alice").withPayout("DOGE", Payout.to(hers)))
                    .join();

            try (TestMiner miner = new TestMiner(port(), SCRYPT, "alice.rig", "d=0.001, doge=" + foreign)) {
                miner.start();
                await().atMost(TIMEOUT).until(() -> PaymentAudit.received(children.chain(DOGECOIN), hers) > 0);
            }

            assertThat(pool.coin("DOGE").orElseThrow().balance(foreign)).isEmpty();
            assertThat(PaymentAudit.received(children.chain(DOGECOIN), foreign)).isZero();
            await().atMost(TIMEOUT).untilAsserted(() -> {
                children.chain(DOGECOIN).mineBlock();
                assertThat(pool.coin("DOGE")
                                .orElseThrow()
                                .balance("alice")
                                .orElseThrow()
                                .paid())
                        .isEqualTo(PaymentAudit.received(children.chain(DOGECOIN), hers));
            });
        }
    }
}
