package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.otedama.chain.Hash256;
import io.otedama.contract.internal.SampleEvents;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.plugin.ListenerPlugin;
import io.otedama.spi.Owner;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Contract tests for a {@link ListenerPlugin} and the listener that it opens. */
public abstract class ListenerPluginContract extends PluginContract<Callable<PoolListener>, PoolListener> {
    /** Creates the test; JUnit does so for each test method. */
    protected ListenerPluginContract() {
        super(ListenerPlugin.class);
    }

    /** Returns whether your system has received this block. Called after the listener was closed. */
    protected abstract boolean hasArrived(PoolEvent.BlockFound block) throws Exception;

    @Override
    final PoolListener open(Callable<PoolListener> opener) throws Exception {
        return opener.call();
    }

    /** Events can contain any text, because miners choose their worker names. */
    @Test
    void acceptsEveryEventTypeWithArbitraryText() throws ReflectiveOperationException {
        for (String text :
                List.of("", "alice.rig1", "'); \"%s {0} ${x} \\ <b>,", "w".repeat(Owner.MAX_ACCOUNT_CHARS))) {
            for (PoolEvent event : SampleEvents.with(text)) {
                assertThatCode(() -> part().onEvent(event)).as("%s", event).doesNotThrowAnyException();
            }
        }
    }

    @Test
    void blockFoundJustBeforeShutdownIsDelivered() throws Exception {
        PoolEvent.BlockFound block = new PoolEvent.BlockFound(
                1_700_000_000_000L, 7, Hash256.ofDisplay("cd".repeat(32)), "alice.rig1", 312_500_000);
        part().onEvent(block);
        closeParts();
        assertThat(hasArrived(block))
                .as("%s has arrived when close() returns", block)
                .isTrue();
    }
}
