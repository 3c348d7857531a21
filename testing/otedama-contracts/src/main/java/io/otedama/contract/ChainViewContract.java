package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.error.NodeException;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.BlockPosition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link ChainView}. */
public abstract class ChainViewContract {
    private Fixture fixture;

    /** Creates the test; JUnit does so for each test method. */
    protected ChainViewContract() {}

    /** A view and the chain behind it. */
    public interface Fixture extends AutoCloseable {
        /** Returns the view under test. */
        ChainView view();

        /** Returns the hash of the current best block. */
        Hash256 tip();

        /** Adds one block to the best chain. */
        void newTip();

        /** Replaces the current tip with a longer branch. */
        void replaceTip();

        /** Stops all nodes. */
        void stopNodes();

        /** Releases everything that the fixture has opened. Called after each test. */
        @Override
        void close();
    }

    /** Opens a new fixture. Called before each test. */
    protected abstract Fixture open() throws Exception;

    @BeforeEach
    void openFixture() throws Exception {
        fixture = open();
    }

    @AfterEach
    void closeFixture() {
        fixture.close();
    }

    @Test
    void theTipHasOneConfirmation() {
        assertThat(fixture.view().find(fixture.tip())).isEqualTo(BlockPosition.inChain(1));
    }

    @Test
    void eachLaterBlockAddsAConfirmation() {
        Hash256 block = fixture.tip();

        fixture.newTip();
        fixture.newTip();

        assertThat(fixture.view().find(block)).isEqualTo(BlockPosition.inChain(3));
    }

    @Test
    void aReplacedBlockIsStale() {
        fixture.newTip();
        Hash256 replaced = fixture.tip();

        fixture.replaceTip();

        assertThat(fixture.view().find(replaced)).isEqualTo(BlockPosition.STALE);
    }

    @Test
    void unseenBlockIsUnknown() {
        Hash256 unknownHash = Sha256d.of(new byte[] {1, 2, 3});

        assertThat(fixture.view().find(unknownHash)).isEqualTo(BlockPosition.UNKNOWN);
    }

    @Test
    void throwsWhenNoNodeIsReachable() {
        Hash256 tip = fixture.tip();
        fixture.stopNodes();

        assertThatThrownBy(() -> fixture.view().find(tip)).isInstanceOf(NodeException.class);
    }
}
