package io.otedama.bench.attack;

import io.otedama.bench.miner.ShareKind;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The simulated attacks, in the order in which they run. */
@SuppressWarnings("ImmutableEnumChecker") // The functions are stateless.
enum Attack {
    CONNECT_FLOOD("connections that are opened and closed at once", Attacks::connectAndClose),
    CONNECTION_HOARD("idle connections held open from one address", wire -> () -> {}, Origin.ONE_ADDRESS),
    SLOW_HANDSHAKES("a V1 line, Noise key or TLS hello sent at one byte per second", Attacks::trickle),
    GIANT_LINES("unterminated lines, and lines at the length limit", Attacks::giantLines),
    SHARE_FLOOD(
            "well-formed shares that miss the target, from authorized workers",
            wire -> Attacks.flood(wire, ShareKind.RANDOM)),
    BAD_NEIGHBOUR(
            "shares that miss the target, from the addresses of the honest miners",
            wire -> Attacks.flood(wire, ShareKind.RANDOM),
            Origin.HONEST_ADDRESS),
    DUPLICATE_STORM(
            "one valid share per worker, resubmitted repeatedly", wire -> Attacks.flood(wire, ShareKind.DUPLICATE)),
    SLOW_READERS("workers that keep sending requests and never read a response", Attacks::slowReader),
    GARBAGE_NOISE("random Noise keys, followed by garbage instead of frames", Attacks.NoiseAttacker::new),
    MALFORMED_JSON("lines that are invalid JSON or invalid requests", Attacks::malformed),
    JOB_PROBING("guessed job IDs, wrong extranonce sizes, and attempts to resume other sessions", Attacks::probe),
    LOGIN_ENUMERATION("many different user names on each connection", Attacks::enumerateLogins),
    BAN_EVASION("malformed lines, from a new address after each disconnect", Attacks::malformed, Origin.NEW_ADDRESS),
    HTTP_SLOWLORIS("requests whose headers or bodies never end", Attacks::slowRequest),
    HTTP_HEADER_BOMBS("unlimited numbers and lengths of headers, and unterminated request lines", Attacks::headers),
    HTTP_FLOOD("requests for every page at full speed, some with guessed API keys", Attacks::requests);

    /** The attacks that target the HTTP port instead of the Stratum port. */
    static final Set<Attack> OVER_HTTP = Set.of(HTTP_SLOWLORIS, HTTP_HEADER_BOMBS, HTTP_FLOOD);

    /** Where the connections of an attack come from. */
    enum Origin {
        /** Each connection slot keeps its own address. */
        OWN_ADDRESS,
        /** All connections come from one address. */
        ONE_ADDRESS,
        /** Each connection uses a new address. */
        NEW_ADDRESS,
        /** Connections use the honest miners' addresses, as if behind the same router. */
        HONEST_ADDRESS
    }

    /** A one-line description of the attack. */
    final String description;

    /** Creates the behavior of one connection. Called only on the event loop. */
    final Function<AttackConnection, Attacker> attacker;

    final Origin origin;

    Attack(String description, Function<AttackConnection, Attacker> attacker) {
        this(description, attacker, Origin.OWN_ADDRESS);
    }

    Attack(String description, Function<AttackConnection, Attacker> attacker, Origin origin) {
        this.description = description;
        this.attacker = attacker;
        this.origin = origin;
    }

    /**
     * Returns the attacks with the given names.
     *
     * @param names empty for all attacks
     * @throws IllegalArgumentException if a name is unknown
     */
    static List<Attack> named(List<String> names) {
        List<String> validNames = Stream.of(values()).map(Attack::toString).toList();
        for (String name : names) {
            if (!validNames.contains(name)) {
                throw new IllegalArgumentException("'" + name + "' is none of " + String.join(", ", validNames));
            }
        }
        return Stream.of(values())
                .filter(attack -> names.isEmpty() || names.contains(attack.toString()))
                .toList();
    }

    /** Returns the name used on the command line and in the result table. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
