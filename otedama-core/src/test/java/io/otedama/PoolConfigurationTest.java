package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.internal.RecordCopy;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.session.SessionTerms;
import io.otedama.spi.GuardStore;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.QueryStore;
import io.otedama.spi.SessionStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.OwnThreads;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An invalid configuration is reported before anything runs, and leaves nothing running. */
class PoolConfigurationTest {
    private static final String REGTEST = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String MAINNET = "bc1qvyq0cc6rahyvsazfdje0twl7ez82ndmuac2lhv";

    private final FakeNode node = new FakeNode(FakeNode.HARD_BITS);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final OwnThreads threads = new OwnThreads();

    private PoolBuilder builder() {
        return Pool.builder()
                .node(node)
                .payoutAddress(REGTEST)
                .frontEnd(frontEnd)
                .startTimeout(Duration.ofMillis(200));
    }

    @Test
    void reportsAllConfigurationErrorsAtOnce() {
        ConfigurationException e = catchThrowableOfType(
                ConfigurationException.class,
                () -> Pool.builder()
                        .difficultyBounds(Difficulty.of(5), Difficulty.of(4))
                        .startTimeout(Duration.ZERO)
                        .maxWorkers(0)
                        .maturity(0)
                        .versionMask(0x20000000)
                        .coinbaseTag("\u00fc")
                        .build());
        assertThat(e.problems())
                .extracting(ConfigProblem::key)
                .containsExactlyInAnyOrder(
                        "node",
                        "payoutAddress",
                        "frontEnd",
                        "difficultyBounds",
                        "startTimeout",
                        "maxWorkers",
                        "maturity",
                        "versionMask",
                        "coinbaseTag");
        assertThat(e.problems()).allSatisfy(p -> assertThat(e.getMessage()).contains(p.key(), p.remedy()));
    }

    @Test
    void rejectsNullForRequiredSettingsByName() throws ReflectiveOperationException {
        List<String> rejected = new ArrayList<>();
        for (Method setter : PoolBuilder.class.getMethods()) {
            if (setter.getReturnType() == PoolBuilder.class
                    && setter.getParameterCount() == 1
                    && !setter.getParameterTypes()[0].isPrimitive()) {
                try {
                    setter.invoke(builder(), new Object[1]);
                } catch (InvocationTargetException e) {
                    assertThat(e.getCause())
                            .isInstanceOf(NullPointerException.class)
                            .hasMessage(setter.getName());
                    rejected.add(setter.getName());
                }
            }
        }
        assertThat(rejected)
                .contains("clock", "frontEnd", "listener", "merge", "vardiff", "name", "coinbaseTag")
                .contains("startTimeout", "journal", "pipeline", "guard", "metrics")
                .doesNotContain("network", "algorithm", "payout", "dataDirectory", "store", "authenticator", "relay");
    }

    @Test
    void poolTerminatesWhenClockThrows() {
        PoolClock broken = (PoolClock) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PoolClock.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("no time");
                });
        Pool pool = builder().clock(broken).build();
        assertThatThrownBy(pool::start).hasMessageContaining("no time");
        pool.close();
        assertThat(pool.termination()).isCompletedWithValue(PoolState.FAILED);
        assertThat(node.closed).isTrue();
    }

    @Test
    void startListsEverySettingThatDoesNotMatchChain() {
        try (Pool pool = builder()
                .payoutAddress(MAINNET)
                .payout(PayoutTerms.parse("prop:donation=5,donation-to=" + MAINNET))
                .build()) {
            assertThat(catchThrowableOfType(ConfigurationException.class, pool::start)
                            .problems())
                    .extracting(ConfigProblem::key)
                    .containsExactly("payoutAddress", "payout.prop.donation-to");
        }
    }

    @Test
    void strictModeRejectsAlgorithmOfAnotherChain() {
        PoolConfig lenient = RecordCopy.with(
                PoolConfig.defaults(), Map.of("payoutAddress", MAINNET, "algorithm", new ScryptProofOfWork()));
        PoolConfig strict = RecordCopy.with(lenient, Map.of("strictAlgorithm", true));
        assertThat(lenient.problems(Network.BITCOIN, false, List.of())).isEmpty();
        assertThat(strict.problems(Network.BITCOIN, false, List.of()))
                .singleElement()
                .asString()
                .contains("algorithm: scrypt", "bitcoin", "use sha256d");
        assertThat(strict.problems(Network.BITCOIN_REGTEST, false, List.of()))
                .extracting(ConfigProblem::key)
                .containsExactly("payoutAddress");
    }

    @Test
    void perChainPolicyIsValidatedBeforeWalletIsOpened() {
        List<Network> requestedChains = new ArrayList<>();
        PoolBuilder late = builder()
                .payout(PayoutTerms.of("prop"))
                .paymentsByChain(
                        chain -> {
                            throw new AssertionError("opened");
                        },
                        chain -> {
                            requestedChains.add(chain);
                            return PaymentPolicy.defaults(chain).withConfirmations(0);
                        });
        assertStartFails(late, ConfigurationException.class, "payments.confirmations");
        assertThat(requestedChains).containsExactly(Network.BITCOIN_REGTEST);
    }

    @Test
    void acceptsCoinbaseTagsUpToLengthLimit() {
        builder().coinbaseTag("x".repeat(40)).build().close();
        assertThatThrownBy(() -> builder().coinbaseTag("x".repeat(41)).build())
                .isInstanceOf(ConfigurationException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 0x1fffe000, 0x1fffffe0, 0x18000000, 0x00002000})
    void rule01_acceptsContiguousVersionMasks(int mask) {
        assertThat(SessionTerms.isUsableMask(mask)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0x14000000, 0x20000000, 0xffffffff, 0x0000001f, 0x1fffe010, 0x10000020})
    void rule01_rejectsVersionMasksWithGapsOrNetworkBits(int mask) {
        assertThat(SessionTerms.isUsableMask(mask)).isFalse();
        assertThatThrownBy(() -> builder().versionMask(mask).build()).hasMessageContaining("versionMask");
    }

    @Test
    void buildRejectsAddressOfAnotherNetworkWhenNetworkIsSet() {
        assertThatThrownBy(() -> builder()
                        .payoutAddress(MAINNET)
                        .network(Network.BITCOIN_REGTEST)
                        .build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("payoutAddress");
    }

    @Test
    void wrongNetworkAddressDetectedAtStartLeavesNothingRunning() {
        assertStartFails(builder().payoutAddress(MAINNET), ConfigurationException.class, "payoutAddress");
    }

    @Test
    void startFailsAfterTimeoutWhenNodeIsUnreachable() {
        node.unreachable = true;
        assertStartFails(builder(), NodeException.class, "unreachable");
    }

    @Test
    void startFailsAfterTimeoutWhenNodeHasNoTemplate() {
        node.noInitialTemplate = true;
        assertStartFails(builder(), NodeException.class, "no block template");
        assertThat(node.closed).isTrue();
    }

    @Test
    void startFailsWhenJournalRejectsBootRecord() {
        FaultyJournal journal = new FaultyJournal();
        journal.failAppend = n -> true;
        assertStartFails(builder().journal(journal), PoolException.class, "boot record");
    }

    private void assertStartFails(PoolBuilder settings, Class<? extends Exception> type, String text) {
        threads.run(() -> {
            Pool pool = settings.errorHandler((where, error, fatal) -> {}).build();
            assertThatThrownBy(pool::start).isInstanceOf(type).hasMessageContaining(text);
            assertThat(pool.state()).isEqualTo(PoolState.FAILED);
            assertThat(pool.termination()).isCompletedWithValue(PoolState.FAILED);
            assertThatThrownBy(pool::start).isInstanceOf(IllegalStateException.class);
            pool.close();
        });
        assertThat(frontEnd.closed).isTrue();
        assertThat(node.closed).isTrue();
        await().untilAsserted(() -> assertThat(threads.alive()).isEmpty());
    }

    @Test
    void unstartedPoolClosesSuppliedComponents() {
        List<Class<?>> closed = new ArrayList<>();
        Pool pool = builder()
                .journal(closeOnlyStub(ShareJournal.class, closed))
                .store(closeOnlyStub(QueryStore.class, closed))
                .sessionStore(closeOnlyStub(SessionStore.class, closed))
                .guardStore(closeOnlyStub(GuardStore.class, closed))
                .ledgerStore(closeOnlyStub(LedgerStore.class, closed))
                .payout(PayoutTerms.parse("pplns"))
                .payments(closeOnlyStub(Wallet.class, closed), PaymentPolicy.defaults())
                .build();
        pool.close();
        assertThat(frontEnd.closed).isTrue();
        assertThat(node.closed).isTrue();
        assertThat(closed)
                .containsExactlyInAnyOrder(
                        ShareJournal.class,
                        QueryStore.class,
                        SessionStore.class,
                        GuardStore.class,
                        LedgerStore.class,
                        Wallet.class);
        assertThat(pool.state()).isEqualTo(PoolState.STOPPED);
        assertThatThrownBy(pool::snapshot).isInstanceOf(IllegalStateException.class);
    }

    /** Returns a stub that supports only {@code close()}, and records that call. */
    private static <T> T closeOnlyStub(Class<T> port, List<Class<?>> closed) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port, AutoCloseable.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("close");
                    closed.add(port);
                    return null;
                }));
    }

    @Test
    void setterCalledAfterBuildHasNoEffect() {
        FakeFrontEnd late = new FakeFrontEnd();
        PoolBuilder builder = builder().startTimeout(Duration.ofMinutes(1));
        try (Pool pool = builder.build()) {
            builder.payoutAddress("nonsense")
                    .maxWorkers(0)
                    .frontEnd(late)
                    .node(new FakeNode(FakeNode.EASY_BITS))
                    .journal(new FaultyJournal());
            pool.start();
            assertThat(pool.state()).isEqualTo(PoolState.RUNNING);
        }
        assertThat(node.closed).isTrue();
        assertThat(late.closed).as("is not this pool's").isFalse();
    }

    @Test
    void builderBuildsOnlyOnePool() {
        PoolBuilder builder = builder().maturity(0);
        assertThatThrownBy(builder::build).isInstanceOf(ConfigurationException.class);
        try (Pool pool = builder.maturity(1).build()) {
            assertThat(pool.state()).isEqualTo(PoolState.NEW);
            assertThatThrownBy(builder::build)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("Pool.builder()");
        }
    }

    @Test
    void warnsWhenPrimaryChainIsListedAsMerged() {
        Network dogecoin = Network.named("dogecoin-regtest").orElseThrow();
        List<PoolConfig.Merged> merged = List.of(new PoolConfig.Merged("merged[0]", dogecoin, "", false));

        assertThat(PoolConfig.defaults().warnings(dogecoin, merged))
                .extracting(warning -> warning.key())
                .containsExactly("merged[0]");
        assertThat(PoolConfig.defaults().warnings(Network.LITECOIN_REGTEST, merged))
                .isEmpty();
    }
}
