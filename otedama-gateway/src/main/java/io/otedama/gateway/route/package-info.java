/**
 * The API's request handlers, one class per family of routes.
 *
 * <p>A handler receives an {@code ApiRequest}, reads its data from the {@code CoinViews} of the coin that the request
 * names, and returns either a record of the {@code gateway.view} package or a complete {@code Reply}.
 *
 * <p>The OpenAPI document is generated from the routes' declarations, and a test validates their responses against it.
 */
@NullMarked
package io.otedama.gateway.route;

import org.jspecify.annotations.NullMarked;
