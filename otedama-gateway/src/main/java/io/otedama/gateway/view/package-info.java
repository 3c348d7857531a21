/**
 * What clients are shown: plain records that become JSON, and where they come from. Knows nothing of HTTP.
 *
 * <pre>
 *   PoolSource --snapshot, at most once a second--> PoolPicture --> PoolViews, SortedPages --> records
 *             --query--> CoinViews, HistoryViews                                        --> records
 *             --events--> EventTimes (times), EventRing (GET /events, WebSocket)
 * </pre>
 *
 * <p>{@code CoinList} has one {@code CoinViews} for each coin, the pool's own first, so that a route serves them all alike.
 *
 * <p>{@code Cached} keeps what is dear to ask for, so that the number of viewers costs the pool and its store nothing.
 *
 * <p>Worker names, user agents and reasons are somebody else's text: they are handed on as they are, JSON carries them.
 */
@NullMarked
package io.otedama.gateway.view;

import org.jspecify.annotations.NullMarked;
