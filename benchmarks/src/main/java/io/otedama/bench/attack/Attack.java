package io.otedama.bench.attack;

import java.util.function.Function;

/**
 * One way to hurt a pool. Immutable.
 *
 * @param name for the command line and the table
 * @param description what is done, in a line
 *
 * @param attacker makes what one connection does; event loop only
 */
record Attack(String name, String description, Door door, Origin origin, Function<AttackWire, Attacker> attacker) {

    /** Where an attack connects. */
    enum Door {
        STRATUM,
        HTTP
    }

    /** Where its connections come from. */
    enum Origin {
        /** Each seat keeps an address of its own. */
        OWN_ADDRESS,
        /** All come from one address. */
        ONE_ADDRESS,
        /** Each connection has an address that none had before. */
        NEW_ADDRESS,
        /** The addresses of the honest miners: they share a router. */
        HONEST_ADDRESS
    }

    /** On miners' port, from addresses of its own. */
    Attack(String name, String description, Function<AttackWire, Attacker> attacker) {
        this(name, description, Door.STRATUM, Origin.OWN_ADDRESS, attacker);
    }

    Attack from(Origin other) {
        return new Attack(name, description, door, other, attacker);
    }

    Attack overHttp() {
        return new Attack(name, description, Door.HTTP, origin, attacker);
    }
}
