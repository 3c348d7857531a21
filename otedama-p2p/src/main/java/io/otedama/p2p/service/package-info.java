/**
 * Fallback offers: where a pool's miners can go while it is down. Offers are only displayed; no miner is ever
 * redirected.
 *
 * <pre>
 *   OwnOffer    this pool's offer, signed again when it changes and every two minutes
 *   OfferBook   the latest offer of each peer -&gt; the dashboard and the API
 * </pre>
 */
@NullMarked
package io.otedama.p2p.service;

import org.jspecify.annotations.NullMarked;
