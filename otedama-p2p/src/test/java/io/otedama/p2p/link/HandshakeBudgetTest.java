package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.p2p.link.Links.HandshakeBudget;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class HandshakeBudgetTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private static InetAddress address(int a, int b, int c, int d) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {(byte) a, (byte) b, (byte) c, (byte) d});
    }

    @Test
    void limitsHandshakesPerSubnetAndOverallWithSeparateBudgetForPeers() throws UnknownHostException {
        HandshakeBudget budget = new HandshakeBudget(0);
        int admitted = 0;
        for (int i = 0; i < 1_000; i++) {
            admitted += budget.admits(address(20, 0, 0, i % 256), 0) ? 1 : 0;
        }
        assertThat(admitted).isEqualTo(HandshakeBudget.SUBNET_BURST);
        for (int i = 0; i < 10_000; i++) {
            admitted += budget.admits(address(21, i / 256, i % 256, 1), 0) ? 1 : 0;
        }
        assertThat(admitted).isEqualTo(HandshakeBudget.BURST);
        InetAddress peer = address(20, 0, 0, 9);
        assertThat(budget.admits(peer, 0)).isFalse();
        budget.trust(peer, 0);
        for (int i = 0; i < HandshakeBudget.BURST; i++) {
            assertThat(budget.admits(peer, 0)).isTrue();
        }
        assertThat(budget.admits(peer, 0)).isFalse();
        assertThat(budget.admits(address(22, 0, 0, 1), SECOND_NS)).isTrue();
    }
}
