package io.otedama.pool;

import io.otedama.chain.Network;
import java.util.List;
import java.util.Locale;

/** The coins that {@link RealDaemonsIT} can test, and the options that their regtest daemons need. */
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

    /** From the date of the next network upgrade, an outdated daemon rejects transactions signed by its own wallet. */
    ECASH("-enableminerfund=1 -avalanchestakingrewards=1 -fallbackfee=10"
            + " -avalanchepreconsensusmining=0 -replayprotectionactivationtime=4000000000"),

    /** Activates the coinbase payload and the platform's share of the reward, as on mainnet. */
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

    /** Returns the daemon's additional command-line options. */
    List<String> options() {
        return options.isEmpty() ? List.of() : List.of(options.split(" "));
    }

    /** Returns the coin's regtest network. DigiByte's initially accepts only scrypt. */
    Network regtest() {
        Network chain = Network.named(this + "-regtest").orElseThrow();
        return this == DIGIBYTE ? chain.minedWith("scrypt") : chain;
    }

    boolean needsPeer() {
        return !List.of(BITCOIN, NAMECOIN, BELLS, DASH, JUNKCOIN).contains(this);
    }

    /**
     * Returns whether its regtest is too slow to mine: a block takes a million scrypt hashes, and a reward matures only
     * after dozens of blocks.
     */
    boolean isSlowToMine() {
        return this == LUCKYCOIN || this == JUNKCOIN;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
