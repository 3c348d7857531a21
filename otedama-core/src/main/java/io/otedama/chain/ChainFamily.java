package io.otedama.chain;

import java.math.BigInteger;
import java.util.Optional;

/**
 * The data formats of a family of chains that are not derived from Bitcoin. A {@link Network} names its family in {@link
 * ChainRules#family()}; Bitcoin-like chains have none. To add a family, implement {@code io.otedama.family.CoinFamily},
 * which extends this interface. Implementations are thread-safe.
 */
public interface ChainFamily {
    /** Returns the lower-case name that selects the family in settings. */
    String name();

    /** Returns the number of decimal places of a coin: one coin is 10 to this power in base units. */
    int decimals();

    /**
     * Returns the factor that makes the pool's share difficulty equal to the one that the family's miners know: M in
     * target = floor(D1 * M / difficulty), where D1 is {@link Target#DIFFICULTY_1}.
     */
    long shareMultiplier();

    /** Returns the default payout threshold in base units. Unless overridden, it is a hundredth of a coin. */
    default long paymentThreshold() {
        return BigInteger.TEN.pow(Math.max(0, decimals() - 2)).longValueExact();
    }

    /** Returns the default number of confirmations after which a payment is final. */
    default int paymentConfirmations() {
        return 6;
    }

    /** Returns the address format of one of the family's networks. */
    AddressFormat addresses(Network network);

    /** Returns the hash of a serialised block's parent, or empty if the bytes are not a block. */
    Optional<Hash256> parentOf(byte[] block);
}
