package io.otedama.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.LittleEndian;
import io.otedama.spi.LedgerSnapshot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class StateBytesTest {
    private static final int ROWS = 10_000;
    private static final byte[] LARGE = new byte[150_000];

    private final byte[] expected = expected();

    private static void write(StateWriter out) {
        for (int i = 0; i < ROWS; i++) {
            out.putBoolean(true).putLong(-i).putInt(i);
        }
        out.putBytes(LARGE).putInt(-1);
    }

    private static byte[] expected() {
        ByteBuffer bytes = LittleEndian.bytes(13 * ROWS + LARGE.length + 8);
        for (int i = 0; i < ROWS; i++) {
            bytes.put((byte) 1).putLong(-i).putInt(i);
        }
        return bytes.putInt(LARGE.length).put(LARGE).putInt(-1).array();
    }

    @Test
    void aStateOfManyPartsHasTheSameBytesHoweverItIsWritten() {
        StateWriter out = new StateWriter();
        write(out);

        assertThat(out.toBytes()).isEqualTo(expected);
        assertThat(StateBytes.of(StateBytesTest::write)).isEqualTo(expected);
        assertThat(StateBytes.digest(StateBytesTest::write)).isEqualTo(LedgerSnapshot.digest(expected));
        assertThat(StateBytes.mismatch(StateBytesTest::write, expected)).isEqualTo(-1);
    }

    @Test
    void findsTheFirstDifferenceInContentOrLength() {
        for (int length : new int[] {0, 4_096, expected.length - 1, expected.length + 1}) {
            assertThat(StateBytes.mismatch(StateBytesTest::write, Arrays.copyOf(expected, length)))
                    .isEqualTo(Math.min(length, expected.length));
        }
        for (int index : new int[] {expected.length - 1, 100_000, 0}) {
            expected[index]++;
            assertThat(StateBytes.mismatch(StateBytesTest::write, expected)).isEqualTo(index);
        }
    }
}
