package io.otedama.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.ParsedCoinbase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ScriptFormsTest {
    private static final byte[] POOL = Address.parse(
                    "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9", Network.BITCOIN_REGTEST)
            .script();
    private static final byte[] PEG_IN = Hex.decode("5920" + "11".repeat(32));
    private static final byte[] OTHER_PEG_IN = Hex.decode("5920" + "22".repeat(32));
    private static final int HEADER_AND_COUNT = 81;
    private static final long TIMEOUT_MS = 60_000;

    /** The coinbase scripts of each proposed block. */
    private final List<List<String>> proposals = new ArrayList<>();

    private ScriptForms forms(Function<List<String>, Optional<String>> verdict) {
        ScriptForms forms = new ScriptForms(List.of(new ProposalValidator(verdict)), POOL, TIMEOUT_MS);
        forms.onTemplate(new FakeNode(FakeNode.HARD_BITS).template(1, Network.BITCOIN_REGTEST.genesis()));
        return forms;
    }

    private static Optional<String> rejectPegIn(List<String> scripts) {
        return scripts.contains(Hex.encode(PEG_IN)) ? Optional.of("bad-tx-unexpected-pegin") : Optional.empty();
    }

    @Test
    void scriptTypeRejectedByNodeIsCheckedOnceAndNeverPaid() {
        ScriptForms forms = forms(ScriptFormsTest::rejectPegIn);
        assertThat(forms.isPayable(PEG_IN)).isFalse();
        assertThat(forms.isPayable(OTHER_PEG_IN)).isFalse();
        assertThat(proposals).containsExactly(List.of(Hex.encode(POOL), Hex.encode(PEG_IN)), pool());
        assertThat(forms.isPayable(POOL)).isTrue();
        assertThat(forms.isPayable(POOL)).isTrue();
        assertThat(proposals).hasSize(3);
    }

    private static List<String> pool() {
        return List.of(Hex.encode(POOL), Hex.encode(POOL));
    }

    @Test
    void rejectionUnrelatedToScriptIsNotCached() {
        ScriptForms forms = forms(scripts -> proposals.size() < 3 ? Optional.of("inconclusive") : Optional.empty());
        assertThat(forms.isPayable(PEG_IN)).isFalse();
        assertThat(forms.isPayable(PEG_IN)).isTrue();
    }

    @Test
    void failedCheckIsRetried() {
        ScriptForms forms = forms(scripts -> {
            if (proposals.size() == 1) {
                throw new NodeException("silent");
            } else if (proposals.size() == 2) {
                throw new AssertionError("a bug");
            }
            return Optional.empty();
        });
        assertThat(forms.isPayable(PEG_IN)).isFalse();
        assertThat(forms.isPayable(PEG_IN)).isFalse();
        assertThat(forms.isPayable(PEG_IN)).isTrue();
    }

    private final class ProposalValidator implements BlockSubmitter {
        private final Function<List<String>, Optional<String>> verdict;

        private ProposalValidator(Function<List<String>, Optional<String>> verdict) {
            this.verdict = verdict;
        }

        @Override
        public String name() {
            return "judge";
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            throw new IllegalStateException("nobody has mined it");
        }

        @Override
        public Optional<String> refusalOf(byte[] rawBlock) {
            List<String> scripts =
                    new ParsedCoinbase(Arrays.copyOfRange(rawBlock, HEADER_AND_COUNT, rawBlock.length)).scripts;
            proposals.add(scripts);
            return verdict.apply(scripts);
        }
    }
}
