/**
 * The JSON models of the API, and the classes that build them from the pool and its query store. Independent of HTTP.
 *
 * <pre>
 *   PoolSource --snapshot, at most once a second--> PoolPicture --> PoolViews, SortedPages --> records
 *             --query--> CoinViews, HistoryViews                                        --> records
 *             --events--> EventTimes (times), EventRing (GET /events, WebSocket)
 * </pre>
 *
 * <p>{@code CoinList} holds one {@code CoinViews} per coin, the pool's own first, so that routes treat all coins alike. {@code
 * Cached} holds expensive results, so that the load on the pool and its store does not grow with the number of visitors.
 *
 * <p>Worker names, user agents and reasons are untrusted text. They are passed on unchanged, and clients must escape them.
 */
@NullMarked
package io.otedama.gateway.view;

import org.jspecify.annotations.NullMarked;
