/**
 * Lets gateways on other hosts serve a pool through its database alone, without access to its miners or daemons.
 *
 * <pre>
 *   Pool --each second--> PoolReporter --PoolReport--> ReportStore --> ReportedPool --> Gateway, any number of them
 *     |                                                                    ^
 *     +--StoreProjector--> QueryStore --------------> PoolQuery -----------+
 * </pre>
 */
@NullMarked
package io.otedama.gateway.remote;

import org.jspecify.annotations.NullMarked;
