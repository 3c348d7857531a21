package io.otedama.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SavedTextTest {
    private static final String TEXT = "key: gr\u00fcn\r\n";

    @Test
    void byteOrderMarkSelectsEncodingAndIsStripped() {
        assertThat(SavedText.decode(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(SavedText.decode(('\ufeff' + TEXT).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(TEXT);
        assertThat(SavedText.decode(('\ufeff' + TEXT).getBytes(StandardCharsets.UTF_16LE)))
                .isEqualTo(TEXT);
        assertThat(SavedText.decode(('\ufeff' + TEXT).getBytes(StandardCharsets.UTF_16BE)))
                .isEqualTo(TEXT);
    }

    @Test
    void otherEncodingsDecodeToVisibleGarbage() {
        assertThat(SavedText.decode(TEXT.getBytes(StandardCharsets.ISO_8859_1))).isEqualTo("key: gr\ufffdn\r\n");
        assertThat(SavedText.decode(TEXT.getBytes(StandardCharsets.UTF_16LE))).contains("\0");
        assertThat(SavedText.decode(new byte[0])).isEmpty();
    }
}
