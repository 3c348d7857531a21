/**
 * Authentication and scopes: API keys, signed tokens, and throttling of guessed credentials. Independent of HTTP.
 *
 * <pre>
 *   "otk_ID_SECRET" --> ApiKeys    SHA-256 of the secret, compared in constant time    gateway-keys.json
 *   "eyJ…"          --> Tokens     ES256 of this pool's own key, issuer, audience,     gateway-token-key.json
 *                                  times within 60 s, not in RevokedTokens             gateway-revoked.json
 *        \-> Caller (subject, scopes, until when)
 *   invalid --> FailureThrottle       an address that keeps guessing waits
 * </pre>
 *
 * <p>A key's secret is 256 random bits, so it cannot be brute-forced and a fast hash protects it as well as a slow one
 * would. There are no passwords. Secrets never appear in a log, an error or a {@code toString}.
 */
@NullMarked
package io.otedama.gateway.auth;

import org.jspecify.annotations.NullMarked;
