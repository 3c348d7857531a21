package io.otedama.security;

import io.otedama.internal.Calls;
import org.jspecify.annotations.Nullable;

/**
 * The target of a ban or reputation lookup, written as {@code NETWORK} or {@code NETWORK WORKER}.
 *
 * @param worker one worker at that network, or null for all its traffic
 */
record Subject(AddressRange network, @Nullable String worker) {
    /** Parses a subject. Returns null if the text does not start with a network. */
    static @Nullable Subject parse(String text) {
        int space = text.indexOf(' ');
        String network = space < 0 ? text : text.substring(0, space);
        String worker = space < 0 ? null : text.substring(space + 1);
        return Calls.parsed(() -> new Subject(AddressRange.parse(network), worker))
                .orElse(null);
    }

    /** Returns the source that equals this network, or null if the network is not a single IPv4 address or IPv6 /64. */
    @Nullable
    Source source() {
        return network.prefixBits() == (network.isIpv6() ? Long.SIZE : Integer.SIZE)
                ? Source.of(network.firstAddress())
                : null;
    }

    @Override
    public String toString() {
        return worker == null ? network.toString() : network + " " + worker;
    }
}
