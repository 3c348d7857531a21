package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link BlockSubmitter}. */
public abstract class BlockSubmitterContract {
    private Fixture fixture;

    /** Creates the test; JUnit does so for each test method. */
    protected BlockSubmitterContract() {}

    /** A submitter and the node behind it. */
    public interface Fixture extends AutoCloseable {
        /** Returns the submitter under test. */
        BlockSubmitter submitter();

        /** Returns a block that the node accepts as its new tip. */
        byte[] goodBlock();

        /** Returns a well-formed block whose parent the node does not know. */
        byte[] orphanBlock();

        /** Stops the node. */
        void stopNode();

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

    private SubmitResult submit(byte[] block) {
        Hash256 hash = block.length < BlockHeader.BYTES
                ? Hash256.ZERO
                : BlockHeader.parse(block, 0).hash();
        return fixture.submitter().submit(block, hash);
    }

    @Test
    void acceptsValidBlock() {
        byte[] block = fixture.goodBlock();
        byte[] before = block.clone();

        SubmitResult result = submit(block);

        assertThat(result.outcome()).isEqualTo(Outcome.ACCEPTED);
        assertThat(result.isSuccess()).isTrue();
        assertThat(block).as("not modified").isEqualTo(before);
    }

    @Test
    void duplicateSubmissionCountsAsSuccess() {
        byte[] block = fixture.goodBlock();
        submit(block);

        SubmitResult again = submit(block);

        assertThat(again.outcome()).isEqualTo(Outcome.DUPLICATE);
        assertThat(again.isSuccess()).isTrue();
    }

    /**
     * The node may be only briefly behind, and the node that supplied the template may be down, so the caller must
     * retry.
     */
    @Test
    void unknownParentThrowsInsteadOfRejecting() {
        assertThatThrownBy(() -> submit(fixture.orphanBlock())).isInstanceOf(NodeException.class);
    }

    @Test
    void rejectsMalformedBlock() {
        SubmitResult result = submit(new byte[] {0});

        assertThat(result.outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(result.reason()).isNotBlank();
    }

    @Test
    void unreachableNodeThrowsInsteadOfRejecting() {
        byte[] block = fixture.goodBlock();
        fixture.stopNode();

        assertThatThrownBy(() -> submit(block)).isInstanceOf(NodeException.class);
    }

    @Test
    void hasAName() {
        assertThat(fixture.submitter().name()).isNotBlank();
    }
}
