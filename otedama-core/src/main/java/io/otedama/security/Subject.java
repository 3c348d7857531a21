package io.otedama.security;

import io.otedama.internal.Calls;
import io.otedama.spi.SessionStore;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The target of a ban or reputation lookup, written as {@code NETWORK} or {@code NETWORK WORKER}. Subjects are ordered
 * so that names with one hash code are still found quickly.
 *
 * @param worker one worker at that network, or null for all its traffic
 */
record Subject(AddressRange network, @Nullable String worker) implements Comparable<Subject> {
    private static final Comparator<Subject> ORDER = Comparator.comparing(
                    (Subject subject) -> subject.network.firstAddress(), Arrays::compare)
            .thenComparingInt(subject -> subject.network.prefixBits())
            .thenComparing(subject -> subject.worker == null ? "" : " " + subject.worker);

    /** Parses a subject. Returns null if the text does not start with a network. */
    static @Nullable Subject parse(String text) {
        return Calls.parsed(() -> read(text)).orElse(null);
    }

    /** @throws IllegalArgumentException if the text is malformed, or no connection could match it */
    static Subject toBan(String text) {
        Subject subject = read(text.stripLeading());
        String worker = subject.worker;
        if (worker == null || worker.isBlank()) {
            return new Subject(AddressRange.parse(text), null);
        }
        if (subject.source() == null
                || worker.length() > SessionStore.MAX_NAME_CHARS
                || !worker.matches("[!-~][ -~]*")) {
            throw new IllegalArgumentException(
                    "to ban a worker, give one IP address, a space and its user name, as in 203.0.113.7 alice.rig1");
        }
        return subject;
    }

    private static Subject read(String text) {
        int space = text.indexOf(' ');
        if (space < 0) {
            return new Subject(AddressRange.parse(text), null);
        }
        AddressRange network = AddressRange.parse(text.substring(0, space));
        String worker = text.substring(space + 1);
        // Workers are tracked by IPv6 /64, not by address.
        return network.prefixBits() > Long.SIZE
                ? Source.of(network.firstAddress()).subject(worker)
                : new Subject(network, worker);
    }

    /** Returns the source that equals this network, or null if the network is not a single IPv4 address or IPv6 /64. */
    @Nullable
    Source source() {
        return network.prefixBits() == (network.isIpv6() ? Long.SIZE : Integer.SIZE)
                ? Source.of(network.firstAddress())
                : null;
    }

    @Override
    public int compareTo(Subject other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return worker == null ? network.toString() : network + " " + worker;
    }
}
