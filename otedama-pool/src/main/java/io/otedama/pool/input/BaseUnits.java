package io.otedama.pool.input;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.family.CoinFamilies;
import java.math.BigDecimal;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an option in base units, and explains their size to someone who has written an amount in coins. */
public final class BaseUnits implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        Long number = WrittenNumber.parseInteger(text);
        if (number == null) {
            throw new TypeConversionException(
                    "'" + text + "' is not a whole number. Write base units in digits alone. " + describeScale());
        }
        return number;
    }

    /**
     * Returns whether a text that is not a whole number looks like an amount in coins, such as {@code 0,5} or {@code 1
     * XMR}.
     */
    static boolean looksLikeCoins(String text) {
        return text.chars().anyMatch(Character::isDigit);
    }

    /**
     * Explains how many base units make one coin. It lists every coin whose unit differs from Bitcoin's, because the
     * pool's chain may be known only once a node has responded.
     */
    static String describeScale() {
        CoinFamilies.load();
        return "One coin is " + oneCoin(CoinUnit.BITCOIN) + " base units"
                + Network.known().stream()
                        .filter(chain -> !CoinUnit.of(chain).equals(CoinUnit.BITCOIN))
                        .map(chain -> "; one " + chain.rules().ticker() + " is " + oneCoin(CoinUnit.of(chain)))
                        .distinct()
                        .collect(Collectors.joining());
    }

    private static long oneCoin(CoinUnit unit) {
        return unit.toBaseUnits(BigDecimal.ONE);
    }
}
