/**
 * The baseline that pools are measured against: a Netty loop that only parses submits, checks their hashes and
 * responds. It has no journal, accounts, duplicate filter, rate limits or timers.
 *
 * <p>{@code BareConnection} splits its input into lines. Submits are parsed by {@code SubmitScanner} and hashed by
 * {@code BareLoop}; other requests are parsed with Jackson. All responses to one socket read are flushed together. A
 * new {@code BareJob} is encoded once into a direct buffer, and one task per event loop writes a view of that buffer
 * to each connection.
 */
@NullMarked
package io.otedama.bench.bare;

import org.jspecify.annotations.NullMarked;
