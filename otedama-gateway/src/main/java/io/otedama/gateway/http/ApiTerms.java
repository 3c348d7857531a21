package io.otedama.gateway.http;

import io.otedama.gateway.auth.Authenticator;

/**
 * What every request goes by.
 *
 * @param addresses of those who ask
 */
public record ApiTerms(
        AccessRule access,
        Authenticator authenticator,
        CredentialCheck credentials,
        RequestLimit limit,
        OriginRule origins,
        Addresses addresses,
        RequestPools pools) {}
