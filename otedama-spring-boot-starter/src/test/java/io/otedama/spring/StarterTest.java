package io.otedama.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.otedama.Pool;
import io.otedama.PoolState;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.pool.embed.ConfiguredPool;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.test.TestMiner;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;

/** An application without a web server. The sample in examples/spring-boot has one, and Actuator. */
class StarterTest {
    private final RegtestChain chain = RegtestChain.builder().bits(0x2000ffff).build();
    private final RegtestServer node = RegtestServer.start(chain);

    @AfterEach
    void closeNode() {
        node.close();
    }

    @ImportAutoConfiguration({OtedamaAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class})
    static class Application {
        final List<String> heard = new CopyOnWriteArrayList<>();

        @Bean
        @Order(1)
        PoolListener broken() {
            return event -> {
                throw new IllegalStateException("harms nobody");
            };
        }

        /** With the pool that it listens to. */
        @Bean
        @Order(2)
        PoolListener blocks(Pool pool) {
            return event -> heard.add(
                    event instanceof PoolEvent.StateChanged now
                            ? now.state()
                            : event.getClass().getSimpleName() + " " + pool.state());
        }

        @Bean
        MinerAuthenticator login(ConfiguredPool pool) {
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

    private static Stream<Thread> keepingAlive() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && thread.getName().startsWith("otedama"));
    }

    @Test
    void thePoolLivesWithTheApplicationAndUsesItsBeans() {
        ConfiguredPool pool;
        List<String> heard;
        try (ConfigurableApplicationContext context = start()) {
            pool = context.getBean(ConfiguredPool.class);
            heard = context.getBean(Application.class).heard;
            assertThatThrownBy(() -> new TestMiner(chain, pool.stratumAddress(), "bob", "x"))
                    .hasMessageContaining("only alice");
            try (TestMiner miner = new TestMiner(chain, pool.stratumAddress(), "alice", "x")) {
                miner.mineBlock();
            }
            await().until(() -> heard.contains("BlockFound RUNNING"));
            assertThat(health(context)).containsExactly("UP", "UP");
            assertThat(context.getBean(MeterRegistry.class)
                            .get("otedama.job.height")
                            .gauge()
                            .value())
                    .isEqualTo(2);
            assertThat(keepingAlive()).isNotEmpty();

            pool.close();
            assertThat(health(context)).containsExactly("DOWN", "DOWN");
            assertThat(context.getBean(ApplicationAvailability.class).getLivenessState())
                    .isEqualTo(LivenessState.CORRECT);
        }
        assertThat(heard).startsWith("STARTING").endsWith("STOPPED");
        await().until(() -> keepingAlive().findAny().isEmpty());
    }

    @Test
    void aPoolThatStopsItselfBreaksTheApplicationsLiveness(@TempDir Path data) {
        try (ConfigurableApplicationContext context = start("--otedama.payout=breaks", "--otedama.data=" + data)) {
            ConfiguredPool pool = context.getBean(ConfiguredPool.class);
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
    void everyMistakeIsNamedByItsProperty() {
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
    void itCanBeSwitchedOff() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(OtedamaAutoConfiguration.class)
                .bannerMode(Banner.Mode.OFF)
                .run("--otedama.enabled=false")) {
            assertThat(context.getBeansOfType(ConfiguredPool.class)).isEmpty();
        }
    }

    @Test
    void aPlaceholderWithoutAValueIsNamed() {
        assertThatThrownBy(() -> start("--otedama.nodes=${no-such.url}"))
                .rootCause()
                .hasMessageContaining("${NOSUCH_URL} is not set");
    }

    /** Refuses everybody with its parameter. */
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

    private void assertRefuses(ConfigurableApplicationContext context, String reason) {
        assertThatThrownBy(() -> new TestMiner(
                                chain, context.getBean(ConfiguredPool.class).stratumAddress(), "bob", "x")
                        .close())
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
            assertRefuses(context, "db://a:1,b=2/x");
        }
    }

    @Test
    void theLoginOfAParentContextCounts() {
        try (GenericApplicationContext parent = new GenericApplicationContext()) {
            parent.registerBean(MinerAuthenticator.class, () -> (user, password) -> Admission.refused("nobody"));
            parent.refresh();
            try (ConfigurableApplicationContext context =
                    builder(OtedamaAutoConfiguration.class).parent(parent).run()) {
                assertRefuses(context, "nobody");
            }
        }
    }

    static class HiddenLogin {
        @Bean
        Object customers(ConfiguredPool pool) {
            return MinerAuthenticator.everybody();
        }
    }

    @Test
    void aLoginThatIsSeenTooLateStopsTheStart() {
        assertThatThrownBy(() -> builder(OtedamaAutoConfiguration.class, HiddenLogin.class)
                        .run()
                        .close())
                .rootCause()
                .hasMessageContaining("Declare it as MinerAuthenticator");
    }
}
