/**
 * The API's request handlers, one class per family of routes.
 *
 * <p>A handler receives an {@code ApiRequest}, reads its data from the {@code CoinViews} of the coin that the request
 * names, and returns either a record of the {@code gateway.view} package or a complete {@code Reply}.
 *
 * <p>{@code openapi.json} describes every route, and a test keeps the two consistent.
 */
@NullMarked
package io.otedama.gateway.route;

import org.jspecify.annotations.NullMarked;
