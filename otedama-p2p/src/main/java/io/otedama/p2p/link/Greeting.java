package io.otedama.p2p.link;

import io.otedama.chain.Network;
import io.otedama.p2p.wire.LinkMessage.Hello;
import io.otedama.p2p.wire.LinkMessage.Remark;
import io.otedama.p2p.wire.LookupMessage.Visit;
import io.otedama.p2p.wire.Packed;
import io.otedama.security.RepeatLog;
import org.jspecify.annotations.Nullable;

/**
 * The parameters exchanged when a link opens; both sides must have the same chain and federation.
 *
 * @param federation the federation's name
 * @param software this pool's software version, for the peer's log
 */
public record Greeting(Network network, String federation, String software) {
    /** The protocol version. Two pools use the lower of their versions. */
    static final int VERSION = 3;

    /** The first protocol version that supports {@link Packed} messages. */
    static final int PACKED_VERSION = 2;

    /**
     * The first protocol version that sends the same nonce on all its links, and accepts a {@link Remark} before the
     * link is open.
     */
    static final int REMARKS_VERSION = 3;

    /** The first protocol version that supports merge-mined chains. */
    static final int MERGED_VERSION = 3;

    Hello hello(long nonce) {
        return new Hello(VERSION, network.id(), nonce, federation, software);
    }

    Visit visit() {
        return new Visit(VERSION, network.id(), federation);
    }

    @Nullable
    String incompatibility(Visit other) {
        return incompatibility(new Hello(other.version(), other.genesis(), 0, other.federation(), ""));
    }

    /** Returns why the other pool is incompatible with this one, or null if it is compatible. */
    @Nullable
    String incompatibility(Hello other) {
        if (!other.genesis().equals(network.id())) {
            return "it does not mine " + network.name();
        }
        if (!other.federation().equals(federation)) {
            return "its federation is named '" + RepeatLog.clean(other.federation()) + "', this one '" + federation
                    + "'";
        }
        return other.version() < 1 ? "it uses the unsupported protocol version " + other.version() : null;
    }
}
