/**
 * A Stratum V1 client, the base classes that it shares with the Stratum V2 client in {@code .sv2}, and a CPU miner for
 * either. Intended for tests, load generators, proxies and pools that mine at an upstream pool.
 *
 * <p>Callers use {@code StratumClient} from their own threads. Its I/O runs on one event loop, which thousands of
 * clients may share, and it reports to {@code ClientListener} and {@code SubmitListener}. Each TCP connection is a
 * {@code ClientConnection}, which handles the handshake, difficulty, extranonce, version mask and jobs. It writes with
 * {@code RequestEncoder} and {@code SubmitEncoder}, and reads with {@code AcceptScanner} or Jackson.
 *
 * <p>Both protocols share {@code ReconnectingClient} and {@code ReceivedJob} as base classes, {@code ClientLink} for
 * one TCP connection, {@code ClientLife} for reconnecting (with {@code ReconnectPolicy}, {@code Backoff} and
 * {@code Redirect}), {@code PendingSubmits} for matching responses to shares in any order, and {@code ListenerFan} for
 * events.
 *
 * <p>{@code CpuMiner} sees either client through {@code MiningSource}, {@code MinerJob} and {@code WorkListener}. Each
 * mining thread loads the job into its own {@code WorkUnit}, the 80 header bytes that a {@code PowHasher} hashes.
 *
 * <p>The client does not trust the server: line lengths, JSON nesting, field sizes, redirects, pending submits and
 * reconnects are all bounded.
 */
@NullMarked
package io.otedama.stratum.client;

import org.jspecify.annotations.NullMarked;
