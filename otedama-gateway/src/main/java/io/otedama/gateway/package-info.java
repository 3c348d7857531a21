/**
 * The HTTP gateway of a pool: dashboard, REST API, WebSocket updates, Prometheus metrics and health probes. Start with
 * {@link io.otedama.gateway.Gateway}.
 *
 * <p>A gateway either starts its own Vert.x server, whose connections {@code ConnectionWatch} limits, or is mounted on
 * the router of the application's server. In both cases {@code GatewayAssembly} connects the subpackages: {@code http}
 * (request processing), {@code route} (handlers), {@code ws} (WebSocket updates), {@code view} (JSON models) and
 * {@code auth} (credentials). It also runs a periodic task once a second on the pool's timer.
 */
@NullMarked
package io.otedama.gateway;

import org.jspecify.annotations.NullMarked;
