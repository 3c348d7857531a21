package io.otedama.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import org.junit.jupiter.api.Test;

class ShareRecordTest {
    private static ShareRecord of(Difficulty difficulty) {
        return new ShareRecord()
                .encode(
                        LittleEndian.bytes(ShareRecord.BYTES),
                        1,
                        1,
                        1,
                        0,
                        Hash256.ZERO.toBytes(),
                        ShareTarget.of(difficulty, 1),
                        0x1d00ffff);
    }

    @Test
    void cachedDifficultyIsReusedOnlyIfEqual() {
        Difficulty cached = Difficulty.of("1024.5");
        ShareRecord share = of(Difficulty.of("1024.5"));
        assertThat(share.difficulty(cached)).isSameAs(cached);
        assertThat(share.difficulty(null)).isEqualTo(cached);
        assertThat(share.difficulty(Difficulty.of("10245"))).isEqualTo(cached);
        assertThat(of(Difficulty.of("2048")).difficulty(cached)).isEqualTo(Difficulty.of("2048"));
    }
}
