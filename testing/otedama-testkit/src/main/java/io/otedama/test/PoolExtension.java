package io.otedama.test;

import io.otedama.node.regtest.RegtestChainBuilder;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that injects a new {@link TestPool} into each test and closes it afterwards. The test's {@code BeforeEach} and {@code AfterEach} methods get
 * the same pool. One that is injected into a constructor or a {@code BeforeAll} method lives as long as the test class.
 *
 * <pre>
 * &#64;ExtendWith(PoolExtension.class)
 * class MyListenerTest {
 *     &#64;Test
 *     void receivesBlockFoundEvent(TestPool pool) {
 *         List&lt;PoolEvent&gt; events = new CopyOnWriteArrayList&lt;&gt;();
 *         pool.use(Otedama.builder()).listener(events::add);
 *         pool.mineBlock();
 *         assertThat(events).anyMatch(PoolEvent.BlockFound.class::isInstance);
 *     }
 * }
 * </pre>
 */
public final class PoolExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace POOLS = ExtensionContext.Namespace.create(PoolExtension.class);

    private final Consumer<RegtestChainBuilder> chainSettings;

    /** Creates pools on Bitcoin's regtest chain. */
    public PoolExtension() {
        this(chain -> {});
    }

    /** Creates pools on a customised regtest chain; use it with {@code RegisterExtension}. */
    public PoolExtension(Consumer<RegtestChainBuilder> chainSettings) {
        this.chainSettings = chainSettings;
    }

    /** Returns whether the parameter is a {@link TestPool}. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestPool.class;
    }

    /** Returns the pool of this test or its class, and creates one if there is none. */
    @Override
    public TestPool resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(POOLS)
                .getOrComputeIfAbsent(TestPool.class, key -> new TestPool(chainSettings), TestPool.class);
    }

    /** Closes the pool that was created for this test, if any. */
    @Override
    public void afterEach(ExtensionContext context) {
        close(context);
    }

    /** Closes the pool that was created for the test class, if any. */
    @Override
    public void afterAll(ExtensionContext context) {
        close(context);
    }

    /** JUnit closes stored values only from version 5.13 on, and only if it is configured to. */
    private static void close(ExtensionContext context) {
        TestPool pool = context.getStore(POOLS).remove(TestPool.class, TestPool.class);
        if (pool != null) {
            pool.close();
        }
    }
}
