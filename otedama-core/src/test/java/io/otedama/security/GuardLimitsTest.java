package io.otedama.security;

import static io.otedama.security.GuardedNetwork.ip;
import static io.otedama.security.GuardedNetwork.numberedAddress;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GuardLimitsTest {
    private static final InetAddress ADDRESS = ip("203.0.113.7");
    private static final InetAddress NEIGHBOUR = ip("203.0.113.8");
    private static final InetAddress OTHER_SUBNET = ip("198.51.100.1");

    @ParameterizedTest
    @EnumSource(
            value = GuardedAction.class,
            names = {"CONNECT", "HANDSHAKE", "REQUEST", "CHANNEL"})
    void enforcesPerAddressRateLimit(GuardedAction action) {
        GuardedNetwork net = new GuardedNetwork(config -> config.address(action, new RateLimit(3, 2)));
        for (int i = 0; i < 3; i++) {
            assertThat(isAdmitted(net, action, ADDRESS)).isTrue();
        }
        assertThat(isAdmitted(net, action, ADDRESS)).isFalse();
        assertThat(isAdmitted(net, action, NEIGHBOUR)).isTrue();
        net.advance(Duration.ofNanos(499_999_999));
        assertThat(isAdmitted(net, action, ADDRESS)).isFalse();
        net.advance(Duration.ofNanos(1));
        assertThat(isAdmitted(net, action, ADDRESS)).isTrue();
        assertThat(isAdmitted(net, action, ADDRESS)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(
            value = GuardedAction.class,
            names = {"CONNECT", "HANDSHAKE", "REQUEST", "CHANNEL"})
    void addressesInSubnetShareRateLimit(GuardedAction action) {
        GuardedNetwork net = new GuardedNetwork(config -> config.subnet(action, new RateLimit(2, 1)));
        assertThat(isAdmitted(net, action, ADDRESS)).isTrue();
        assertThat(isAdmitted(net, action, NEIGHBOUR)).isTrue();
        assertThat(isAdmitted(net, action, ip("203.0.113.9"))).isFalse();
        assertThat(isAdmitted(net, action, OTHER_SUBNET)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(
            value = GuardedAction.class,
            names = {"CONNECT", "HANDSHAKE", "REQUEST", "CHANNEL"})
    void globalRateLimitAppliesAcrossSubnets(GuardedAction action) {
        GuardedNetwork net = new GuardedNetwork(config -> config.global(action, new RateLimit(5, 1)));
        for (int i = 0; i < 5; i++) {
            assertThat(isAdmitted(net, action, numberedAddress(i << 8))).isTrue();
        }
        assertThat(isAdmitted(net, action, OTHER_SUBNET)).isFalse();
    }

    @Test
    void abandonedHandshakesCostMoreFromAddressWithoutAcceptedShares() {
        GuardedNetwork net =
                new GuardedNetwork(config -> config.address(GuardedAction.HANDSHAKE, new RateLimit(100, 10)));
        assertThat(abandonHandshakesUntilRejected(net)).isEqualTo(20);
        net.advance(Duration.ofSeconds(1));
        assertThat(abandonHandshakesUntilRejected(net)).isEqualTo(2);
        assertThat(net.guard.admitHandshake(NEIGHBOUR)).isTrue();
        GuardedWorker worker = net.guard.open(ADDRESS).worker("honest");
        worker.onAccepted();
        worker.flush(net.clock.nanoTime());
        net.advance(Duration.ofSeconds(1));
        assertThat(abandonHandshakesUntilRejected(net)).isEqualTo(10);
    }

    /** Abandons handshakes until the guard rejects one, and returns how many were admitted. */
    private static int abandonHandshakesUntilRejected(GuardedNetwork net) {
        int count = 0;
        while (net.guard.admitHandshake(ADDRESS)) {
            net.guard.onMisbehaviour(ADDRESS, null, Misbehaviour.ABANDONED_HANDSHAKE);
            count++;
        }
        return count;
    }

    private static boolean isAdmitted(GuardedNetwork net, GuardedAction action, InetAddress from) {
        return switch (action) {
            case CONNECT -> net.guard.admit(from) == GuardVerdict.ADMITTED;
            case HANDSHAKE -> net.guard.admitHandshake(from);
            case CHANNEL -> net.guard.admitChannel(from);
            default -> net.guard.admitRequest(from);
        };
    }

    @Test
    void rejectionIdentifiesLimitAndIsCounted() {
        GuardedNetwork net = new GuardedNetwork(config -> config.address(GuardedAction.CONNECT, new RateLimit(2, 1))
                .subnet(GuardedAction.CONNECT, new RateLimit(3, 1))
                .global(GuardedAction.CONNECT, new RateLimit(4, 1))
                .deny(List.of(AddressRange.parse("192.0.2.0/24"))));
        net.guard.admit(ADDRESS);
        net.guard.admit(ADDRESS);
        assertThat(net.guard.admit(ADDRESS)).isEqualTo(GuardVerdict.TOO_FAST_ADDRESS);
        net.guard.admit(NEIGHBOUR);
        assertThat(net.guard.admit(NEIGHBOUR)).isEqualTo(GuardVerdict.TOO_FAST_SUBNET);
        net.guard.admit(OTHER_SUBNET);
        assertThat(net.guard.admit(OTHER_SUBNET)).isEqualTo(GuardVerdict.TOO_FAST_GLOBAL);
        assertThat(net.guard.admit(ip("192.0.2.200"))).isEqualTo(GuardVerdict.DENIED);
        for (String reason : List.of("too_fast_address", "too_fast_subnet", "too_fast_global", "denied")) {
            assertThat(net.count("guard.refused." + reason)).as(reason).isEqualTo(1);
        }
    }

    @Test
    void ipv6SubscriberCountsAsOneAddressAndSiteAsOneSubnet() {
        GuardedNetwork net = new GuardedNetwork(config -> config.address(GuardedAction.CONNECT, new RateLimit(1, 1))
                .subnet(GuardedAction.CONNECT, new RateLimit(2, 1)));
        assertThat(net.guard.admit(ip("2001:db8:1:1::1"))).isEqualTo(GuardVerdict.ADMITTED);
        assertThat(net.guard.admit(ip("2001:db8:1:1::2"))).isEqualTo(GuardVerdict.TOO_FAST_ADDRESS);
        assertThat(net.guard.admit(ip("2001:db8:1:2::1"))).isEqualTo(GuardVerdict.ADMITTED);
        assertThat(net.guard.admit(ip("2001:db8:1:3::1"))).isEqualTo(GuardVerdict.TOO_FAST_SUBNET);
        assertThat(net.guard.admit(ip("2001:db8:2:1::1"))).isEqualTo(GuardVerdict.ADMITTED);
    }

    @Test
    void allowedNetworksPassTheDenyListAndAreNeverBanned() {
        GuardedNetwork net = new GuardedNetwork(config -> config.deny(List.of(AddressRange.parse("0.0.0.0/0")))
                .allow(List.of(AddressRange.parse("203.0.113.0/24"))));
        assertThat(net.guard.admit(OTHER_SUBNET)).isEqualTo(GuardVerdict.DENIED);
        for (int i = 0; i < 1_000; i++) {
            assertThat(net.guard.onMisbehaviour(ADDRESS, null, Misbehaviour.OVERSIZED))
                    .isNotEqualTo(GuardStep.BAN);
        }
        assertThat(net.guard.admit(ADDRESS)).isEqualTo(GuardVerdict.ADMITTED);
    }

    @Test
    void sharesAboveRateLimitAreDelayedNotRejected() {
        GuardedNetwork net = new GuardedNetwork(config -> config.workerShares(new RateLimit(128, 64)));
        GuardedConnection connection = net.guard.open(ADDRESS);
        GuardedWorker worker = connection.worker("fast");
        long now = net.clock.nanoTime();
        for (int i = 0; i < 128; i++) {
            worker.onShare(now);
        }
        assertThat(connection.waitNs(now)).isZero();
        for (int i = 0; i < GuardedConnection.BATCH_SHARES; i++) {
            worker.onShare(now);
        }
        assertThat(connection.waitNs(now)).isEqualTo(1_000_000_000L);
        assertThat(connection.waitNs(now + 999_999_999L)).isEqualTo(1);
        assertThat(connection.waitNs(now + 1_000_000_000L)).isZero();
    }

    @Test
    void byteLimitIsSharedByAllConnectionsOfAnAddress() {
        GuardedNetwork net = new GuardedNetwork(
                config -> config.address(GuardedAction.BYTE, new RateLimit(2 * GuardedConnection.BATCH_BYTES, 65_536)));
        GuardedConnection[] connections = {net.guard.open(ADDRESS), net.guard.open(ADDRESS), net.guard.open(ADDRESS)};
        long now = net.clock.nanoTime();
        long[] waits = new long[3];
        for (int i = 0; i < 3; i++) {
            connections[i].onBytes(GuardedConnection.BATCH_BYTES);
            waits[i] = connections[i].waitNs(now);
        }
        assertThat(waits).containsExactly(0, 0, 1_000_000_000L);
        GuardedConnection otherConnection = net.guard.open(OTHER_SUBNET);
        otherConnection.onBytes(GuardedConnection.BATCH_BYTES);
        assertThat(otherConnection.waitNs(now)).isZero();
    }

    @Test
    void throttleDelayIsCappedAtMaxDebt() {
        GuardedNetwork net = new GuardedNetwork(config -> config.address(GuardedAction.BYTE, new RateLimit(1, 1)));
        GuardedConnection connection = net.guard.open(ADDRESS);
        connection.onBytes(1_000_000_000);
        assertThat(connection.waitNs(0)).isEqualTo(RateLimit.MAX_DEBT_NS);
    }

    @Test
    void exemptConnectionsAreNotCounted() {
        GuardedNetwork net = new GuardedNetwork(config -> config.exempt(List.of(AddressRange.parse("203.0.113.7")))
                .address(GuardedAction.BYTE, new RateLimit(1, 1))
                .address(GuardedAction.CONNECT, new RateLimit(1, 1)));
        for (int i = 0; i < 10; i++) {
            assertThat(net.guard.admit(ADDRESS)).isEqualTo(GuardVerdict.ADMITTED);
        }
        GuardedConnection connection = net.guard.open(ADDRESS);
        connection.onBytes(1 << 20);
        assertThat(connection.waitNs(0)).isZero();
        assertThat(connection.worker("any").onMisbehaviour(Misbehaviour.DUPLICATE_SHARE))
                .isEqualTo(GuardStep.NONE);
        connection.close(0);
        assertThat(net.guard.remembered()).isZero();
    }
}
