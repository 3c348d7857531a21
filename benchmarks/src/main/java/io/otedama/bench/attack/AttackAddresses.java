package io.otedama.bench.attack;

import io.otedama.bench.load.SourceAddresses;
import java.net.SocketAddress;

/**
 * Assigns loopback source addresses to honest miners and attackers, in separate ranges and never 127.0.0.1, which
 * servers often trust. Immutable.
 */
final class AttackAddresses {
    private static final int HONEST_NETWORK = 1;
    private static final int FIRST_ATTACK_NETWORK = 64;
    private static final int ATTACK_NETWORKS = 191;
    private static final int BYTE_VALUES = 250;

    private AttackAddresses() {}

    /** Returns an honest miner's address; each is in its own /24 network. */
    static SocketAddress honest(int miner) {
        return SourceAddresses.loopback(HONEST_NETWORK, miner % BYTE_VALUES, 1 + miner / BYTE_VALUES % BYTE_VALUES);
    }

    /**
     * Returns an attacker's address.
     *
     * @param attack the index of the attack; each has its own range, so that bans from one do not affect the next
     * @param number 0 to 62,499; higher numbers wrap around
     */
    static SocketAddress attacker(int attack, int number) {
        int network = FIRST_ATTACK_NETWORK + attack % ATTACK_NETWORKS;
        return SourceAddresses.loopback(network, number % BYTE_VALUES, 1 + number / BYTE_VALUES % BYTE_VALUES);
    }
}
