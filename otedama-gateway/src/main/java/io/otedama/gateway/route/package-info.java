/**
 * What the gateway answers: a class for each family of routes.
 *
 * <pre>
 *   ApiRequest --&gt; a route --&gt; CoinViews: the coin that the request names --&gt; a record of gateway.view, or a Reply
 * </pre>
 *
 * <p>{@code openapi.json} describes each route, and a test holds the two together.
 */
@NullMarked
package io.otedama.gateway.route;

import org.jspecify.annotations.NullMarked;
