/**
 * Stratum V1 and V2 connections to upstream pools, which supply a pool with work. {@link
 * io.otedama.stratum.upstream.StratumUpstream} describes one and creates its {@link io.otedama.spi.UpstreamPool}.
 */
@NullMarked
package io.otedama.stratum.upstream;

import org.jspecify.annotations.NullMarked;
