/**
 * Authentication and scopes: API keys, signed tokens, and throttling of guessed credentials. Independent of HTTP.
 *
 * <ul>
 * <li>{@code ApiKeys} verifies a key of the form {@code otk_ID_SECRET} by comparing the SHA-256 hash of its secret, in
 *     constant time, with the hash in {@code gateway-keys.json}.
 * <li>{@code Tokens} verifies a JSON Web Token: its ES256 signature by this pool's key ({@code
 *     gateway-token-key.json}), its issuer and audience, its validity period with a tolerance of 60 seconds, and that
 *     it is not listed in {@code gateway-revoked.json}.
 * <li>A valid credential yields a {@code Caller}, which holds its subject, scopes and expiry time.
 * <li>{@code FailureThrottle} makes an IP address wait after too many invalid credentials.
 * </ul>
 *
 * <p>A key's secret is 256 random bits, so it cannot be brute-forced and a fast hash protects it as well as a slow one
 * would. There are no passwords. Secrets never appear in a log, an error or a {@code toString}.
 */
@NullMarked
package io.otedama.gateway.auth;

import org.jspecify.annotations.NullMarked;
