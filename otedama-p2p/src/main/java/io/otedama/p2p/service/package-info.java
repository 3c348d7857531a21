/**
 * Fallback offers: where a pool's miners can go while it is down. Offers are only displayed; no miner is ever
 * redirected.
 *
 * <p>{@code OwnOffer} signs this pool's offer again whenever it changes, and every two minutes. {@code OfferBook}
 * keeps the latest offer of each peer pool for the dashboard and the API.
 */
@NullMarked
package io.otedama.p2p.service;

import org.jspecify.annotations.NullMarked;
