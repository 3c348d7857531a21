/**
 * Fallback offers: where a pool's miners can go while it is down. Offers are only displayed; no miner is ever
 * redirected.
 *
 * <pre>
 *   OwnOffer    what this pool says of itself, signed anew when it changes and every two minutes
 *   OfferBook   the latest offer of each member -&gt; the page and the API
 * </pre>
 */
@NullMarked
package io.otedama.p2p.service;

import org.jspecify.annotations.NullMarked;
