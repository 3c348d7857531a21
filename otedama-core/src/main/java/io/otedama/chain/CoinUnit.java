package io.otedama.chain;

import io.otedama.annotation.Internal;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Converts a coin's base units to the whole coins that people read.
 *
 * @param decimals one coin is 10 to this power in base units
 */
@Internal
public record CoinUnit(int decimals) {
    /** The eight decimals of Bitcoin and of every chain derived from it. */
    public static final CoinUnit BITCOIN = new CoinUnit(ChainRules.DEFAULT_DECIMALS);

    public static CoinUnit of(Network chain) {
        return Notation.of(chain).unit();
    }

    /** Returns a chain's unit, or Bitcoin's if the chain is not known. */
    public static CoinUnit of(Optional<Network> chain) {
        return chain.map(CoinUnit::of).orElse(BITCOIN);
    }

    /** Returns the unit of the {@linkplain Network#known known} coin with this ticker, or Bitcoin's if there is none. */
    public static CoinUnit ofTicker(String ticker) {
        return of(chainOf(ticker));
    }

    private static Optional<Network> chainOf(String ticker) {
        return Network.known().stream()
                .filter(chain -> chain.rules().ticker().equals(ticker))
                .findFirst();
    }

    /**
     * Returns what follows an amount in the {@linkplain #ofTicker unit of this ticker}. That is the ticker, unless the coin's
     * wallets count in a smaller unit: 100,000,000 base units of eCash are a million XEC, or {@code 1 MXEC}.
     */
    @Internal
    public static String symbolOf(String ticker) {
        return ofTicker(ticker).symbol(ticker);
    }

    @Internal
    public static String symbolOf(Network chain) {
        return symbolOf(chain.rules().ticker());
    }

    /** Returns a text such as {@code 1 MXEC is 1000000 XEC}, unless the symbol is the ticker. */
    @Internal
    public static Optional<String> legendOf(String ticker) {
        long factor = ofTicker(ticker).walletCoins(ticker);
        return factor == 1 ? Optional.empty() : Optional.of("1 " + symbolOf(ticker) + " is " + factor + " " + ticker);
    }

    private String symbol(String ticker) {
        long factor = walletCoins(ticker);
        if (factor == 1) {
            return ticker;
        }
        return (factor == 1_000_000 ? "M" : "x" + factor + " ") + ticker;
    }

    /** Returns how many coins a wallet shows for one of this unit. */
    private long walletCoins(String ticker) {
        return chainOf(ticker)
                .filter(chain -> of(chain).equals(this))
                .map(chain -> BigDecimal.TEN
                        .pow(Math.max(0, decimals - chain.rules().decimals()))
                        .longValueExact())
                .orElse(1L);
    }

    /** Formats base units as coins with all decimals, such as {@code 50.00000000}. */
    public String format(long baseUnits) {
        return BigDecimal.valueOf(baseUnits, decimals).toPlainString();
    }

    /** Formats base units for a message, such as {@code 12.5 LTC}. */
    @Internal
    public String format(long baseUnits, String ticker) {
        return BigDecimal.valueOf(baseUnits, decimals).stripTrailingZeros().toPlainString() + " " + symbol(ticker);
    }

    /**
     * Converts coins to base units.
     *
     * @throws ArithmeticException if the amount has too many decimals or is too large
     */
    public long toBaseUnits(BigDecimal coins) {
        return coins.movePointRight(decimals).longValueExact();
    }
}
