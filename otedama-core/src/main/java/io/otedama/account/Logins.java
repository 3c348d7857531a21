package io.otedama.account;

/** The user names with which miners may log in. */
public enum Logins {
    /** {@code ADDRESS.WORKER}, with any address of the mined chain. */
    ADDRESSES,
    /** {@code NAME.WORKER}, with the name of a registered account. */
    NAMES,
    /** Either form. */
    BOTH;

    /** Returns whether a miner may log in with the name of a registered account. */
    public boolean acceptsNames() {
        return this != ADDRESSES;
    }

    /** Returns whether a miner may log in with an address. */
    public boolean acceptsAddresses() {
        return this != NAMES;
    }
}
