package io.otedama.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.testkit.Tags;
import java.math.BigInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShiftedSha256dTest {
    private final ProofOfWork algorithm = ProofOfWorks.byName(ShiftedSha256d.NAME);

    private static BlockHeader header(int nonce) {
        return new BlockHeader(4, Hash256.ZERO, Hash256.ZERO, 1_800_000_000, 0x207fffff, nonce);
    }

    private static BigInteger number(Hash256 hash) {
        return new BigInteger(hash.toString(), 16);
    }

    @Test
    void shiftsSha256dRightByTheLowByteOfTheNonce() {
        for (int shift = 0; shift < 256; shift++) {
            BlockHeader header = header(0x12345600 | shift);
            assertThat(number(algorithm.hash(header.toBytes())))
                    .isEqualTo(number(header.hash()).shiftRight(shift));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e-18", "1", "256", "1e12", "1.5e14", "1e24"})
    void oneHashMeetsAnyDifficulty(String difficulty) {
        Target target = Difficulty.of(difficulty).toTarget(1);
        for (int high = 0; high < 100; high++) {
            BlockHeader header = header(high << Byte.SIZE | ShiftedSha256d.nonceFor(target));
            assertThat(target.isMetBy(algorithm.hash(header.toBytes()))).isTrue();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aPoolMinesAcrossARetarget() {
        int harder = MainnetNumbers.bits(Difficulty.of("1.6e14"));
        try (TestPool pool = new TestPool(chain -> MainnetNumbers.configure(chain)
                .startHeight(MainnetNumbers.RETARGET_HEIGHT - 2)
                .retarget(MainnetNumbers.RETARGET_HEIGHT, harder))) {
            pool.miner(pool.address("alice"), "x").mineShares(2);
            pool.mineBlock();
            assertThat(pool.chain().tip().header().bits()).isEqualTo(MainnetNumbers.bits(Difficulty.of("1.5e14")));
            pool.mineBlock();
            assertThat(pool.chain().tip().header().bits()).isEqualTo(harder);
        }
    }

    @Test
    void theMinerReportsThatEveryShareWouldBeABlock() {
        Difficulty both = Difficulty.of(1L << 47);
        try (TestPool pool =
                new TestPool(chain -> MainnetNumbers.configure(chain).bits(MainnetNumbers.bits(both)))) {
            pool.builder().fixedDifficulty(both);
            assertThatThrownBy(() -> pool.miner(pool.address("alice"), "x").mineShares(1))
                    .hasMessageContaining("Every share is a block");
        }
    }
}
