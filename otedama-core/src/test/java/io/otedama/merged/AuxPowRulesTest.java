package io.otedama.merged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.chain.Vectors;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWorks;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Validates proofs that real daemons accepted or rejected. The verdict and the reason must match theirs. */
class AuxPowRulesTest {
    private static final Target EASY = Target.ofCompact(0x207fffff);

    private final PowHasher scrypt = ProofOfWorks.byName("scrypt").newHasher();

    private String fault(byte[] proof, byte[] block, int chainId) {
        return AuxPowRules.fault(proof, Hash256.ofInternal(block), chainId, EASY, scrypt);
    }

    @ParameterizedTest
    @ValueSource(ints = {63, 98})
    void oneParentSolvesBlocksOfTwoChains(int chainId) {
        Vectors v = Vectors.of("merged_two_children.txt");
        assertThat(fault(v.bytes(chainId + ".auxpow"), v.bytes(chainId + ".hash"), chainId))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 32})
    void acceptsLargerMerkleTrees(int size) {
        Vectors v = Vectors.of("merged_trees.txt");
        assertThat(fault(v.bytes(size + ".auxpow"), v.bytes(size + ".hash"), 63))
                .isEmpty();
    }

    @Test
    void mainnetProofMeetsOnlyItsOwnTarget() {
        Vectors v = Vectors.of("dogecoin_371337_auxpow.txt");
        BlockHeader header = BlockHeader.parse(v.bytes("child_header"), 0);
        byte[] proof = v.bytes("auxpow");

        assertThat(AuxPowRules.fault(proof, header.hash(), 98, header.target(), scrypt))
                .isEmpty();
        assertThat(AuxPowRules.fault(proof, header.hash(), 98, Target.ofCompact(0x1a00ffff), scrypt))
                .isEqualTo("AUX proof of work failed");
    }

    @Test
    void computesProofLengthInsideWholeBlock() {
        Vectors v = Vectors.of("merged_block.txt");
        byte[] proof = v.bytes("auxpow");
        assertThat(fault(proof, v.bytes("hash"), 63)).isEmpty();
        assertThat(AuxPowRules.length(v.bytes("block"), BlockHeader.BYTES)).isEqualTo(proof.length);
    }

    @ParameterizedTest
    @CsvSource({
        "0, Aux POW wrong index",
        "1, Aux POW missing chain merkle root in parent coinbase",
        "2, Aux POW missing chain merkle root in parent coinbase",
        "3, Multiple merged mining headers in coinbase",
        "4, Aux POW merkle root incorrect",
        "5, Aux POW parent has our chain ID",
        "6, Aux POW merkle branch size does not match parent coinbase",
        "7, AUX proof of work failed",
        "8, Aux POW missing chain merkle root in parent coinbase"
    })
    void rejectsSameProofsAsDaemonWithSameReason(int number, String reason) {
        Vectors v = Vectors.of("merged_refusals.txt");
        assertThat(fault(v.bytes("bad" + number), v.bytes("hash"), 98)).isEqualTo(reason);
        assertThat(fault(v.bytes("good"), v.bytes("hash"), 98)).isEmpty();
    }

    @Test
    void rejectsTruncatedProof() {
        Vectors v = Vectors.of("merged_refusals.txt");
        byte[] good = v.bytes("good");
        for (int length = 0; length < good.length; length += 7) {
            byte[] truncated = Arrays.copyOf(good, length);
            assertThatThrownBy(() -> fault(truncated, v.bytes("hash"), 98))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("AuxPoW");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8, 77})
    void reportsParentCoinbaseWithoutInputs(int flag) {
        byte[] proof = new byte[200];
        proof[5] = (byte) flag;
        assertThatThrownBy(() -> AuxPowRules.length(proof, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("parent coinbase");
    }
}
