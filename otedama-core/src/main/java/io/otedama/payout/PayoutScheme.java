package io.otedama.payout;

/**
 * A rule for dividing the pool's rewards among miners, passed to a builder or found through {@link
 * java.util.ServiceLoader}. An implementation is stateless; the state is in the {@link PayoutBook} that it opens.
 *
 * <pre>{@code
 * PayoutScheme lastHour = new PayoutScheme() {
 *     public String name() {
 *         return "last-hour";
 *     }
 *
 *     public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
 *         parameters.finish();
 *         return SlidingWindow.byTime(context, Duration.ofHours(1));
 *     }
 * };
 * Otedama.builder().payoutScheme(lastHour).payout(PayoutTerms.of("last-hour").withFeePercent(1));
 * }</pre>
 */
public interface PayoutScheme {
    /**
     * Returns the name used in the settings and stored in the journal: lower-case letters, digits and hyphens. It must
     * never change.
     */
    String name();

    /**
     * Returns a new, empty state for this scheme.
     *
     * @param parameters read every parameter that the scheme supports, then call {@link SchemeParameters#finish()}
     * @throws io.otedama.error.ConfigurationException listing every error in the parameters
     */
    PayoutBook open(SchemeParameters parameters, SchemeContext context);
}
