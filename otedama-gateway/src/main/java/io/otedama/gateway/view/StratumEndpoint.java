package io.otedama.gateway.view;

import org.jspecify.annotations.Nullable;

/**
 * A port that miners connect to, as the dashboard's Connect panel shows it.
 *
 * @param host the public host name; null to show the host that the dashboard was loaded from
 * @param tls whether the port requires TLS
 * @param difficulty the port's fixed difficulty or, under vardiff, its starting difficulty, as a decimal string
 * @param authorityKey the Stratum V2 authority public key; null for a Stratum V1 port
 */
public record StratumEndpoint(
        @Nullable String host,
        int port,
        boolean tls,
        String difficulty,
        boolean vardiff,
        @Nullable String authorityKey) {}
