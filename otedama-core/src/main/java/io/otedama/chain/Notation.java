package io.otedama.chain;

/** How a network writes addresses and amounts, which depends on its coin family. Immutable. */
sealed interface Notation {
    static Notation of(Network network) {
        ChainFamily family = network.rules().family();
        return family == null ? new Bitcoin(network) : new Plugin(network, family);
    }

    CoinUnit unit();

    AddressFormat addresses();

    /** Returns the end of the message about an invalid address, which says what to use instead. */
    String addressAdvice(String rejected);

    /** Returns whether this network's reason for rejecting the text would help someone who mines an unknown coin. */
    boolean canExplain(String text);

    /** The notation of Bitcoin and of every chain derived from it. */
    record Bitcoin(Network network) implements Notation {
        @Override
        public CoinUnit unit() {
            return CoinUnit.BITCOIN;
        }

        @Override
        public BitcoinAddresses addresses() {
            return new BitcoinAddresses(network);
        }

        @Override
        public String addressAdvice(String rejected) {
            String prefix = addresses().usualPrefix();
            return rejected.startsWith(prefix)
                    ? "; this pool mines " + network.name()
                    : ", this pool mines " + network.name() + ": use an address that starts with " + prefix + "…";
        }

        @Override
        public boolean canExplain(String text) {
            return true;
        }
    }

    /** The notation that a coin family plug-in defines. */
    record Plugin(Network network, ChainFamily family) implements Notation {
        @Override
        public CoinUnit unit() {
            return new CoinUnit(family.decimals());
        }

        @Override
        public AddressFormat addresses() {
            return family.addresses(network);
        }

        @Override
        public String addressAdvice(String rejected) {
            return "; this pool mines " + network.name();
        }

        @Override
        public boolean canExplain(String text) {
            return addresses().resembles(text);
        }
    }
}
