/**
 * The manual's guides, followed word for word with the built jar, its start script and real daemons.
 *
 * <pre>
 *   Page ── Excerpt ──> Substitutions ──> Host ──> Command (bash)
 *              │                           ├── Daemon       bitcoind or litecoind on regtest
 *          Exemption                       └── RunningPool  its HTTP API, and a miner
 * </pre>
 *
 * <p>A guide's test extends {@link io.otedama.examples.guides.GuideRunner} and declares a field for each block of its
 * page. {@code GuideCoverageTest} fails if a line of a block has neither such a field nor an exemption, and the runner
 * fails a test that leaves a field unused. What a guide asks for in prose, its test does in the same notation, with the
 * guide's host names and ports.
 */
package io.otedama.examples.guides;
