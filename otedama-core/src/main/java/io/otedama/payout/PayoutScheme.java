package io.otedama.payout;

/**
 * A way to share out what the pool earns; found by {@link java.util.ServiceLoader} under its name. Stateless: what it knows of
 * shares is in the books it opens.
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
 * }</pre>
 */
public interface PayoutScheme {
    /** Lower-case letters, digits and hyphens; what operators write and the journal remembers. Never changes. */
    String name();

    /**
     * A new, empty book.
     *
     * @param parameters read every one that the scheme knows, then call {@link SchemeParameters#finish()}
     * @throws io.otedama.error.ConfigurationException with every mistake in the parameters
     */
    PayoutBook open(SchemeParameters parameters, SchemeContext context);
}
