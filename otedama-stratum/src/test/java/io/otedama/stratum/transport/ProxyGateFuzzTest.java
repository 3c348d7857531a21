package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Arrays;

/**
 * For arbitrary bytes in chunks of any size, either the client address is reported exactly once or the connection is
 * rejected exactly once. Bytes after the header pass through unchanged.
 */
class ProxyGateFuzzTest {
    @FuzzTest
    void arbitraryInputHasExactlyOneOutcome(byte[] input) {
        if (input.length == 0) {
            return;
        }
        int chunkSize = (input[0] & 0xff) + 1;
        byte[] bytes = Arrays.copyOfRange(input, 1, input.length);
        ProxyRig rig = new ProxyRig(1);
        rig.feed(bytes, chunkSize);
        assertThat(rig.clientAddresses.size() + rig.rejectedCount()).isLessThanOrEqualTo(1);
        byte[] forwarded = rig.forwarded.toByteArray();
        if (!rig.clientAddresses.isEmpty()) {
            assertThat(Arrays.copyOfRange(bytes, bytes.length - forwarded.length, bytes.length))
                    .isEqualTo(forwarded);
        } else {
            assertThat(forwarded).isEmpty();
        }
        rig.advanceMillis(1_100);
        assertThat(rig.clientAddresses.size() + rig.rejectedCount()).isEqualTo(1);
        rig.close();
        assertThat(rig.gate.waiting()).isZero();
    }
}
