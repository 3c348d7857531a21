package io.otedama.pool.init;

import io.otedama.error.ConfigurationException;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.PayoutText;
import java.math.BigDecimal;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The payout scheme of a new pool, without its fee.
 *
 * @param parameters as in {@code payout}; empty for none
 */
record SchemeChoice(String name, String parameters) {
    private static final String OPTION = "--scheme";

    /** Parses {@code NAME[:key=value,…]}. */
    static SchemeChoice parse(String text) {
        PayoutTerms terms = InitCommand.asOption(OPTION, () -> PayoutText.parse(text));
        if (terms.paysFinderInCoinbase()) {
            throw new ConfigurationException(OPTION, "does not share blocks", "Use --mode solo instead");
        }
        String parameters =
                text.replaceFirst("^[^:]*:?", "").replaceFirst(",\\s*$", "").strip();
        if (parameters.matches("(?i)(.*,)?\\s*fee\\s*=.*")) {
            throw new ConfigurationException(OPTION, "has a fee", "Give that with --fee");
        }
        // The default of pplns would keep most of a new pool's first blocks in the reserve.
        boolean needsScaling =
                terms.scheme().equals("pplns") && !terms.parameters().containsKey("underfull");
        return new SchemeChoice(terms.scheme(), needsScaling ? join(parameters, "underfull=scale") : parameters);
    }

    /** Returns the value of {@code payout}, with a fee in percent. */
    String payout(BigDecimal fee) {
        String all = join(fee.signum() == 0 ? "" : "fee=" + fee.toPlainString() + "%", parameters);
        return all.isEmpty() ? name : name + ":" + all;
    }

    boolean paysInCoinbase() {
        return PayoutText.parse(payout(BigDecimal.ZERO)).paysInCoinbase();
    }

    private static String join(String... parameters) {
        return Stream.of(parameters).filter(part -> !part.isEmpty()).collect(Collectors.joining(","));
    }
}
