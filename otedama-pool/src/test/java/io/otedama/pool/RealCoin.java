package io.otedama.pool;

import io.otedama.chain.Network;
import java.util.List;
import java.util.Locale;

/** The coins whose daemons {@link RealDaemonsIT} knows, and what their regtests need. */
enum RealCoin {
    BITCOIN,
    LITECOIN,
    NAMECOIN,
    DOGECOIN,
    PEPECOIN,
    BELLS,
    LUCKYCOIN,
    JUNKCOIN,
    DIGIBYTE,

    /** From the day of the next upgrade on, a daemon that is too old for it refuses what its own wallet signs. */
    ECASH("-enableminerfund=1 -avalanchestakingrewards=1 -fallbackfee=10"
            + " -avalanchepreconsensusmining=0 -replayprotectionactivationtime=4000000000"),

    /** With the coinbase's payload and the platform's part of the reward, as on the main network. */
    DASH("-dip3params=2:2 -testactivationheight=bip147@1 -testactivationheight=dip0001@1"
            + " -testactivationheight=dip0008@2 -testactivationheight=dip0024@2 -testactivationheight=v19@2"
            + " -testactivationheight=v20@3 -testactivationheight=mn_rr@3");

    private final String options;

    RealCoin(String options) {
        this.options = options;
    }

    RealCoin() {
        this("");
    }

    /** Of its daemon, beside the usual ones. */
    List<String> options() {
        return options.isEmpty() ? List.of() : List.of(options.split(" "));
    }

    /** DigiByte's takes scrypt alone at first. */
    Network regtest() {
        Network chain = Network.named(this + "-regtest").orElseThrow();
        return this == DIGIBYTE ? chain.minedWith("scrypt") : chain;
    }

    boolean needsPeer() {
        return !List.of(BITCOIN, NAMECOIN, BELLS, DASH, JUNKCOIN).contains(this);
    }

    /** A block of its regtest takes a million scrypt hashes, and a reward matures after dozens of them. */
    boolean isHard() {
        return this == LUCKYCOIN || this == JUNKCOIN;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
