package io.otedama.pool.data.payout;

import io.otedama.chain.CoinUnit;
import io.otedama.error.ConfigurationException;
import io.otedama.payment.Charge;
import io.otedama.pool.data.amounts.WrittenAmounts;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the value of {@code payout book --charge}. */
final class ChargeOption {
    /** An address may contain a colon, and so does the name of the pool's account. */
    private static final Pattern CHARGE =
            Pattern.compile("([^=]+)=(" + Charge.POOL + "|[^=:]+)(?::([0-9]*\\.?[0-9]+)\\h*([A-Za-z]+)?)?");

    private ChargeOption() {}

    /** @throws ConfigurationException if the text is malformed */
    static Charge parse(String text, String ticker) {
        Matcher charge = CHARGE.matcher(text.strip());
        if (!charge.matches()) {
            throw invalid(text, "is not ADDRESS=NAME or ADDRESS=NAME:AMOUNT");
        }
        if (charge.group(3) == null) {
            return new Charge(charge.group(1), charge.group(2));
        }
        if (charge.group(4) != null && !charge.group(4).equalsIgnoreCase(CoinUnit.symbolOf(ticker))) {
            throw invalid(text, "has no amount of " + CoinUnit.symbolOf(ticker));
        }
        long units = new WrittenAmounts(ticker).baseUnits(charge.group(3), false);
        if (units <= 0) {
            throw invalid(text, "has an amount that is zero, too large or has too many decimals");
        }
        return new Charge(charge.group(1), charge.group(2), units);
    }

    private static ConfigurationException invalid(String text, String problem) {
        return new ConfigurationException(
                "--charge", "'" + text + "' " + problem, "Write it like ADDRESS=alice:0.25, with the amount in coins");
    }
}
