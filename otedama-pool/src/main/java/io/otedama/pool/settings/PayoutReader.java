package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ExplicitValues;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.Section;
import org.jspecify.annotations.Nullable;

/** Reads {@code payout}, which an application may have set as an object over the text in its settings file. */
final class PayoutReader {
    private static final String KEY = "payout";
    private static final String FEE = "feeBasisPoints";

    private PayoutReader() {}

    /** Returns null if no scheme is set, or after noting what is wrong with it. */
    static @Nullable PayoutTerms read(Section root) {
        PayoutTerms object = root.overlay(KEY, PayoutTerms.class);
        if (object != null && ExplicitValues.isSet(object, "parameters")) {
            return object; // parsed or constructed, and so complete
        }
        String text = root.text(KEY);
        if (text == null || PayoutText.isNone(text)) {
            return object;
        }
        try {
            PayoutTerms written = PayoutText.parse(text);
            return object == null ? written : merge(root, object, written);
        } catch (ConfigurationException e) {
            root.problems().addAll(e, key -> key);
            return object;
        }
    }

    private static PayoutTerms merge(Section root, PayoutTerms object, PayoutTerms written) {
        boolean setsFee = ExplicitValues.isSet(object, FEE);
        if (object.scheme().equals(written.scheme())) {
            return setsFee ? written.withFee(object.feeBasisPoints()) : written;
        }
        // A fee that was meant for one scheme is neither charged under another nor dropped without a word.
        if ((written.feeBasisPoints() > 0 && !setsFee) || written.donationBasisPoints() > 0) {
            root.wrong(
                    KEY,
                    "has a fee or donation for " + written.scheme() + ", but the application selects " + object.scheme()
                            + " without setting it",
                    "Remove payout from the settings, or pass all terms as text, such as payout(\"" + object.scheme()
                            + ":fee=1%\")");
        }
        return object;
    }
}
