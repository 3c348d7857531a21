/**
 * A Stratum V1 client, the base classes that it shares with the Stratum V2 client in {@code .sv2}, and a CPU miner for
 * either. Intended for tests, load generators, proxies and pools that mine at an upstream pool.
 *
 * <pre>
 *              caller's threads                         one event loop per client (may be shared by thousands)
 *
 *   CpuMiner --submit--> StratumClient --ClientLife--> ClientConnection (a ClientLink, replaced on reconnect)
 *      ^                      |                            |  bytes out: RequestEncoder, SubmitEncoder
 *      |                      |                            |  lines in:  AcceptScanner | Jackson
 *      |                      |                            v
 *      |                      |                        handshake, difficulty, extranonce, mask, jobs
 *      |                      |                        PendingSubmits (bounded, responses by id in any order)
 *      |                   Backoff, Redirect
 *      +---- ClientListener, SubmitListener ---+
 *
 *   StratumJob (value) --load--> WorkUnit (per thread: 80 header bytes) --> PowHasher
 *
 *   for a client of any protocol   MiningSource, MinerJob, WorkListener: what a miner sees of it
 *                                  ReconnectingClient, ReceivedJob: the code that both clients share
 *                                  ClientLife: connection after connection     ClientLink: one TCP connection
 *                                  PendingSubmits, ReconnectPolicy, Redirect, ListenerFan
 * </pre>
 *
 * <p>The client does not trust the server: line lengths, JSON nesting, field sizes, redirects, pending submits and
 * reconnects are all bounded.
 */
@NullMarked
package io.otedama.stratum.client;

import org.jspecify.annotations.NullMarked;
