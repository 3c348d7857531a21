package io.otedama.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.account.Account;
import io.otedama.chain.Network;
import io.otedama.error.BackupPendingException;
import io.otedama.error.ErrorHandler;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.pool.embed.ConfiguredPool;
import io.otedama.pool.embed.Otedama;
import io.otedama.spi.Admission;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.Wallet;
import io.otedama.test.TestMiner;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;

/** A Spring Boot 3 application without a web server. examples/spring-boot tests Boot 4 with a web server. */
class StarterTest {
    private static final String MINER = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    private final RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
    private final RegtestServer node = RegtestServer.start(chain);

    @AfterEach
    void closeNode() {
        node.close();
    }

    @ImportAutoConfiguration({OtedamaAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class})
    static class Application {
        final List<String> received = new CopyOnWriteArrayList<>();

        @Bean
        @Order(1)
        PoolListener broken() {
            return event -> {
                throw new IllegalStateException("harms nobody");
            };
        }

        /** This listener depends on the pool that it listens to. */
        @Bean
        @Order(2)
        PoolListener blocks(Pool pool) {
            return event -> received.add(
                    event instanceof PoolEvent.StateChanged changed
                            ? changed.state()
                            : event.getClass().getSimpleName() + " " + pool.state());
        }

        @Bean
        MinerAuthenticator login(Otedama pool) {
            return (user, password) ->
                    user.equals("alice") ? Admission.admitted(Owner.of(user)) : Admission.refused("only alice");
        }

        @Bean
        MeterRegistry registry() {
            return new SimpleMeterRegistry();
        }
    }

    private ConfigurableApplicationContext start(String... arguments) {
        return builder(Application.class).run(arguments);
    }

    private SpringApplicationBuilder builder(Class<?>... sources) {
        return new SpringApplicationBuilder(sources)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties(
                        "otedama.nodes=" + node.url(),
                        "otedama.address=bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
                        "otedama.listen=127.0.0.1:0",
                        "otedama.http=off");
    }

    private static List<String> health(ConfigurableApplicationContext context) {
        return List.of(
                context.getBean(HealthIndicator.class).health().getStatus().getCode(),
                context.getBean(org.springframework.boot.health.contributor.HealthIndicator.class)
                        .health()
                        .getStatus()
                        .getCode());
    }

    private static Stream<Thread> nonDaemonPoolThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && thread.getName().startsWith("otedama"));
    }

    @Test
    @Tag(Tags.SLOW)
    void poolFollowsApplicationLifecycleAndUsesItsBeans() {
        Otedama pool;
        List<String> received;
        try (ConfigurableApplicationContext context = start()) {
            pool = context.getBean(Otedama.class);
            received = context.getBean(Application.class).received;
            assertThatThrownBy(() -> new TestMiner(chain, pool.stratumAddress(), "bob", "x"))
                    .hasMessageContaining("only alice");
            try (TestMiner miner = new TestMiner(chain, pool.stratumAddress(), "alice", "x")) {
                miner.mineBlock();
            }
            await().until(() -> received.contains("BlockFound RUNNING"));
            assertThat(health(context)).containsExactly("UP", "UP");
            assertThat(context.getBean(MeterRegistry.class)
                            .get("otedama.job.height")
                            .gauge()
                            .value())
                    .isEqualTo(2);
            assertThat(context.getBean(MeterRegistry.class)
                            .get("otedama.pool.health")
                            .tag("probe", "ready")
                            .gauge()
                            .value())
                    .isOne();
            assertThat(nonDaemonPoolThreads()).isNotEmpty();

            pool.close();
            assertThat(health(context)).containsExactly("DOWN", "DOWN");
            assertThat(context.getBean(ApplicationAvailability.class).getLivenessState())
                    .isEqualTo(LivenessState.CORRECT);
        }
        assertThat(received).startsWith("STARTING").endsWith("STOPPED");
        await().until(() -> nonDaemonPoolThreads().findAny().isEmpty());
    }

    @Test
    @Tag(Tags.SLOW)
    void backupPropertiesMakeAccountChangesWaitForTheTarget(@TempDir Path directory) throws IOException {
        Path target = Files.createDirectory(directory.resolve("backup"));
        String data = "--otedama.data=" + directory.resolve("data");
        String payout = "--otedama.payout=pplns";
        try (ConfigurableApplicationContext context = start(
                data,
                payout,
                "--otedama.backup.to=" + target,
                "--otedama.backup.interval=1m",
                "--otedama.backup.key=${backup.key}",
                "--backup.key=" + "01".repeat(32))) {
            Otedama pool = context.getBean(Otedama.class);
            pool.accounts().put(Account.named("alice")).join();
            assertThat(target.resolve("log")).isNotEmptyDirectory();

            Files.move(target, directory.resolve("unmounted"));
            assertThatThrownBy(() -> pool.accounts().put(Account.named("bob")).join())
                    .hasCauseInstanceOf(BackupPendingException.class);
        }

        assertThatThrownBy(() -> start(data, payout)).hasStackTraceContaining("this ledger is backed up to " + target);
        start(data, payout, "--otedama.backup=none").close();
    }

    @Test
    void backupToS3NamesTheMissingDependency(@TempDir Path data) {
        assertThatThrownBy(() -> start(
                        "--otedama.data=" + data,
                        "--otedama.backup.to=s3://pool-backups/main",
                        "--otedama.backup.endpoint=http://127.0.0.1:" + node.port(),
                        "--otedama.backup.access-key=id",
                        "--otedama.backup.secret-key=secret",
                        "--otedama.backup.key=" + "01".repeat(32)))
                .rootCause()
                .hasMessageContaining("io.otedama:otedama-s3")
                .hasMessageNotContaining("is not a setting");
    }

    /** A scheme without a {@code META-INF/services} entry. */
    record BeanScheme() implements PayoutScheme {
        @Override
        public String name() {
            return "from-bean";
        }

        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            parameters.finish();
            return new PayoutBook() {
                @Override
                public void onShare(CreditedShare share) {}

                @Override
                public BlockWeights weigh(int finder) {
                    return BlockWeights.single(finder);
                }

                @Override
                public void write(StateWriter out) {}

                @Override
                public void read(StateReader in) {}
            };
        }
    }

    @ImportAutoConfiguration({OtedamaAutoConfiguration.class, JacksonAutoConfiguration.class})
    static class SpringHabits {
        final List<PoolEvent.BlockFound> found = new CopyOnWriteArrayList<>();
        final List<Throwable> errors = new CopyOnWriteArrayList<>();

        @EventListener
        void onBlock(PoolEvent.BlockFound block) {
            found.add(block);
            throw new IllegalStateException("from a listener");
        }

        @Bean
        ErrorHandler errorHandler(Otedama pool) {
            return (where, error, fatal) -> errors.add(error);
        }

        @Bean
        PayoutScheme scheme() {
            return new BeanScheme();
        }

        @Bean
        OtedamaCustomizer stratumV2() {
            return builder -> builder.sv2("127.0.0.1:0");
        }

        @Bean(destroyMethod = "")
        @PoolPart
        Wallet wallet(@Value("${otedama.nodes}") String url) {
            return CoreWallet.builder()
                    .endpoint(url)
                    .network(Network.BITCOIN_REGTEST)
                    .build();
        }

        @Bean
        @PoolPart
        InMemoryMetrics used() {
            return new InMemoryMetrics();
        }

        @Bean
        InMemoryMetrics unused() {
            return new InMemoryMetrics();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void supportsEventListenersCustomizersAndPoolPartBeans(@TempDir Path data) throws IOException {
        try (ConfigurableApplicationContext context = builder(SpringHabits.class)
                .run(
                        "--otedama.payout=from-bean",
                        "--otedama.data=" + data + "/${random.uuid}",
                        "--otedama.start-timeout=2m",
                        "--otedama.accounts.logins=both",
                        "--otedama.accounts.address-delay=12h",
                        "--otedama.payments.interval=1h")) {
            Otedama pool = context.getBean(Otedama.class);
            SpringHabits beans = context.getBean(SpringHabits.class);
            try (TestMiner miner = new TestMiner(chain, pool.stratumAddress(), MINER, "x")) {
                miner.mineBlock();
            }
            String hash = "\"" + chain.tip().hash() + "\"";

            await().until(() -> !beans.errors.isEmpty()
                    && !pool.query().blocks(PoolQuery.NEWEST, 1).isEmpty());
            assertThat(beans.errors)
                    .singleElement()
                    .extracting(Throwable::getMessage)
                    .isEqualTo("from a listener");
            ObjectMapper json = context.getBean(ObjectMapper.class);
            assertThat(json.writeValueAsString(beans.found.get(0))).contains(hash, "\"BlockFound\"");
            assertThat(json.writeValueAsString(pool.query().blocks(PoolQuery.NEWEST, 1)))
                    .contains(hash);
            assertThat(json.writeValueAsString(pool.snapshot())).contains(hash);

            assertThat(pool.pool().outlooks().get(0).scheme()).isEqualTo("from-bean");
            assertThat(pool.payouts().next().atMillis() % Duration.ofHours(1).toMillis())
                    .isZero();
            assertThat(context.getBean("used", InMemoryMetrics.class).snapshot().counters())
                    .containsEntry("shares.accepted", 1L);
            assertThat(context.getBean("unused", InMemoryMetrics.class)
                            .snapshot()
                            .counters())
                    .isEmpty();

            Account alice =
                    pool.accounts().put(Account.named("alice").withFee(350)).join();
            assertThat(json.readValue(json.writeValueAsString(alice), Account.class))
                    .isEqualTo(alice);
            assertThat(pool.accounts().policy().logins().acceptsNames()).isTrue();
            assertThat(pool.accounts().policy().addressDelay()).hasHours(12);

            Info.Builder info = new Info.Builder();
            context.getBean(InfoContributor.class).contribute(info);
            assertThat(json.writeValueAsString(info.build()))
                    .contains(pool.sv2PublicKey().orElseThrow());
        }
    }

    static class OwnJournal {
        @Bean(destroyMethod = "")
        @PoolPart
        InMemoryJournal journal() {
            return new InMemoryJournal();
        }
    }

    @Test
    void journalBeanReplacesTheBuiltInJournal(@TempDir Path data) {
        try (ConfigurableApplicationContext context =
                builder(OtedamaAutoConfiguration.class, OwnJournal.class).run("--otedama.data=" + data)) {
            assertThat(context.getBean(InMemoryJournal.class).durableSequence()).isPositive();
            assertThat(data.resolve("journal")).doesNotExist();
        }
    }

    static class WrongPart {
        @Bean
        @PoolPart
        String greeting() {
            return "hello";
        }
    }

    static class TwoStores {
        @Bean
        @PoolPart
        QueryStore first() {
            return new InMemoryQueryStore();
        }

        @Bean
        @PoolPart
        QueryStore second() {
            return new InMemoryQueryStore();
        }
    }

    @Test
    void reportsUnusableOrAmbiguousPoolPart() {
        assertThatThrownBy(builder(OtedamaAutoConfiguration.class, WrongPart.class)::run)
                .rootCause()
                .hasMessageContainingAll("greeting", "@PoolPart");
        assertThatThrownBy(builder(OtedamaAutoConfiguration.class, TwoStores.class)::run)
                .rootCause()
                .hasMessageContainingAll("QueryStore", "first", "second");
    }

    /** Applications refer to these names in qualifiers, exclusions and properties. */
    @Test
    @Tag(Tags.SLOW)
    @SuppressWarnings("deprecation")
    void releasedNamesAreUnchanged() {
        assertThat(ImportCandidates.load(AutoConfiguration.class, null))
                .contains("io.otedama.spring.OtedamaAutoConfiguration");
        assertThat(OtedamaAutoConfiguration.class).isPublic();
        try (ConfigurableApplicationContext context =
                builder(OtedamaAutoConfiguration.class).run("--otedama.enabled=true")) {
            assertThat(context.getBean("otedamaLifecycle")).isInstanceOf(SmartLifecycle.class);
            assertThat(context.getBean("otedamaPool", ConfiguredPool.class).otedama())
                    .isSameAs(context.getBean(Otedama.class));
            assertThat(context.getBean("otedamaEngine")).isSameAs(context.getBean(Pool.class));
            assertThat(context.getBean("otedamaHealthIndicator")).isInstanceOf(HealthIndicator.class);
            assertThat(context.getBean("otedamaHealthContributor"))
                    .isInstanceOf(org.springframework.boot.health.contributor.HealthIndicator.class);
        }
        try (ConfigurableApplicationContext context =
                builder(OtedamaAutoConfiguration.class).run("--management.health.otedama.enabled=false")) {
            assertThat(context.getBeanDefinitionNames())
                    .contains("otedamaPool")
                    .doesNotContain("otedamaHealthIndicator", "otedamaHealthContributor");
        }
    }

    /** The manual's other snippets are compiled by a test that has no Spring on its class path. */
    @Test
    void theGuideQuotesTheSample() throws IOException {
        StringBuilder sample = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("../examples/spring-boot/src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sample.append(Files.readString(file));
            }
        }
        assertThat(Pattern.compile("(?s)```java\\R(.*?)```")
                        .matcher(Files.readString(Path.of("../docs/library/spring-boot.md")))
                        .results())
                .isNotEmpty()
                .allSatisfy(block -> assertThat(sample).containsIgnoringWhitespaces(block.group(1)));
    }

    @Test
    @Tag(Tags.SLOW)
    void poolFailureBreaksApplicationLiveness(@TempDir Path data) {
        try (ConfigurableApplicationContext context = start("--otedama.payout=breaks", "--otedama.data=" + data)) {
            Otedama pool = context.getBean(Otedama.class);
            try (TestMiner miner = new TestMiner(chain, pool.stratumAddress(), "alice", "x")) {
                assertThatThrownBy(miner::mineBlock).isNotNull();
            }
            await().until(() ->
                    context.getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN);
            assertThat(pool.termination()).isCompletedWithValue(PoolState.FAILED);
            assertThat(health(context)).containsExactly("DOWN", "DOWN");
        }
    }

    @Test
    void everyErrorIsReportedByPropertyName() {
        assertThatThrownBy(() -> start(
                        "--otedama.limits.max-connections=many",
                        "--otedama.lisen=x",
                        "--otedama.payout=breaks:at=open",
                        "--otedama.wallet-passphrase=${NOT_SET_ANYWHERE}"))
                .rootCause()
                .hasMessageContainingAll(
                        "otedama.limits.maxConnections: is not a whole number",
                        "otedama.lisen: is not a setting",
                        "otedama.payout: " + BreakingScheme.class.getName() + " in ",
                        "otedama.walletPassphrase: ");
    }

    @Test
    @Tag(Tags.SLOW)
    void signerSettingsAreRead(@TempDir Path data) {
        assertThatThrownBy(
                        () -> start("--otedama.wallet=signer://", "--otedama.wallet-key=" + data.resolve("wallet.key")))
                .rootCause()
                .hasMessageContainingAll(
                        "otedama.wallet: is not signer://HOST:PORT", "otedama.walletKey: ", "does not exist");
    }

    @Test
    void starterCanBeDisabled() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(OtedamaAutoConfiguration.class)
                .bannerMode(Banner.Mode.OFF)
                .run("--otedama.enabled=false")) {
            assertThat(context.getBeansOfType(Otedama.class)).isEmpty();
        }
    }

    @Test
    void reportsUnresolvedPlaceholder() {
        assertThatThrownBy(() -> start("--otedama.nodes=${no-such.url}"))
                .rootCause()
                .hasMessageContaining("${NOSUCH_URL} is not set");
    }

    /** Rejects every login, with its {@code url} parameter as the reason. */
    public static final class Echo implements LoginPlugin {
        @Override
        public String name() {
            return "echo";
        }

        @Override
        public Opener configure(PluginParameters parameters) {
            String url = parameters.text("url");
            return chain -> (user, password) -> Admission.refused(url);
        }
    }

    private void assertLoginRejected(ConfigurableApplicationContext context, String reason) {
        assertThatThrownBy(() ->
                        new TestMiner(chain, context.getBean(Otedama.class).stratumAddress(), "bob", "x").close())
                .hasMessageEndingWith(reason);
    }

    @Test
    void aPlaceholderInAParameterKeepsItsCommas() {
        try (ConfigurableApplicationContext context = builder(OtedamaAutoConfiguration.class)
                .run(
                        "--otedama.login=${kind}:url=db://${db.hosts}/${none:x}",
                        "--kind=echo",
                        "--db.hosts=a:1,${second}",
                        "--second=b=2")) {
            assertLoginRejected(context, "db://a:1,b=2/x");
        }
    }

    @Test
    void usesAuthenticatorOfParentContext() {
        try (GenericApplicationContext parent = new GenericApplicationContext()) {
            parent.registerBean(MinerAuthenticator.class, () -> (user, password) -> Admission.refused("nobody"));
            parent.refresh();
            try (ConfigurableApplicationContext context =
                    builder(OtedamaAutoConfiguration.class).parent(parent).run()) {
                assertLoginRejected(context, "nobody");
            }
        }
    }

    static class HiddenLogin {
        @Bean
        Object customers(Otedama pool) {
            return MinerAuthenticator.everybody();
        }
    }

    @Test
    void authenticatorDiscoveredTooLateFailsStartup() {
        assertThatThrownBy(() -> builder(OtedamaAutoConfiguration.class, HiddenLogin.class)
                        .run()
                        .close())
                .rootCause()
                .hasMessageContaining("Declare it as MinerAuthenticator");
    }
}
