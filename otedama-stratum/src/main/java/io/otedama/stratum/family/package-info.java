/**
 * Hosts a coin family's {@link io.otedama.session.LineProtocol} in place of Stratum V1, with the same sockets, TLS,
 * limits and guard. Internal.
 */
@NullMarked
package io.otedama.stratum.family;

import org.jspecify.annotations.NullMarked;
