package io.otedama.stratum.v2.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.otedama.chain.Hex;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests number encoding, length limits and unfinished frames. */
class FrameWriterTest {
    private final FrameWriter writer = new FrameWriter();

    @Test
    void numbersAreLittleEndian() {
        writer.begin(0, 1, true)
                .putBool(true)
                .putU8(0xfe)
                .putU16(0x0102)
                .putU32(0xfffffffeL)
                .putU64(-2)
                .putF32(1)
                .putOption(FrameWriter.ABSENT)
                .putOption(7)
                .putString255("é")
                .end();
        assertThat(Hex.encode(writer.toBytes()))
                .isEqualTo("008001" + "1d0000" + "01" + "fe" + "0201" + "feffffff" + "feffffffffffffff" + "0000803f"
                        + "00" + "0107000000" + "02c3a9");
    }

    @Test
    void writesEmptyAndMaximumLengthFields() {
        writer.begin(0, 1, false)
                .putBytes(new byte[32], 32)
                .putBytes(new byte[255], 255)
                .putString255("x".repeat(255))
                .putBytes(new byte[65_535], 0xffff)
                .putTransactions(List.of(new byte[70_000], new byte[0]))
                .putBytes(new byte[0], 32)
                .putBytes(new byte[0], 255)
                .putString255("")
                .putBytes(new byte[0], 0xffff)
                .end();
        assertThat(writer.length())
                .isEqualTo(FrameHeader.BYTES + 2 * (1 + 1 + 1 + 2 + 3) + 2 + 32 + 255 + 255 + 65_535 + 70_000);
    }

    @Test
    void rejectsValuesJustOutsideTheirRange() {
        writer.begin(0, 1, false);
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putBytes(new byte[33], 32));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putBytes(new byte[256], 255));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putString255("x".repeat(256)));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putString255("é".repeat(128)));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putBytes(new byte[65_536], 0xffff));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putTransactions(List.of(new byte[1 << 24])));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putU8(256));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putU16(65_536));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.putU16(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.begin(0x8000, 1, false));
        assertThatIllegalArgumentException().isThrownBy(() -> writer.begin(0, 256, false));
    }

    @Test
    void controlCharactersAreNotSent() {
        writer.begin(0, 1, false);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> writer.putString255("a\nb"))
                .withMessageContaining("at index 1");
    }

    @Test
    void decodingSanitizesUntrustedTextForLogging() {
        byte[] text = {'a', '\n', 'b', 0x7f, (byte) 0xff, 'c'};
        assertThat(Text.decode(text, 0, text.length)).isEqualTo("a\uFFFDb\uFFFD\uFFFDc");
    }

    @Test
    void aFrameThatWasNotFinishedIsDropped() {
        writer.begin(0, 1, false).putU8(5).end();
        byte[] first = writer.toBytes();
        writer.begin(0, 2, false).putU32(1);
        assertThat(writer.toBytes()).isEqualTo(first);

        writer.begin(0, 3, false).putU8(6).end();

        assertThat(Hex.encode(writer.toBytes())).isEqualTo(Hex.encode(first) + "000003010000" + "06");
        assertThatIllegalStateException().isThrownBy(writer::end);
        writer.reset();
        assertThat(writer.length()).isZero();
    }

    @Test
    void payloadIsLimitedByTheLengthField() {
        byte[] maxPayload = new byte[FrameHeader.MAX_PAYLOAD_BYTES];
        writer.begin(0, 1, false).putRaw(maxPayload, 0, maxPayload.length).end();
        assertThat(writer.length()).isEqualTo(FrameHeader.BYTES + maxPayload.length);
        writer.reset();
        writer.begin(0, 1, false).putRaw(maxPayload, 0, maxPayload.length).putU8(1);
        assertThatIllegalArgumentException().isThrownBy(writer::end);
    }
}
