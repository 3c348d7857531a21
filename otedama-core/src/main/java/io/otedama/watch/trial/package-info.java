/**
 * Trial blocks, which show before a block is found that the nodes would accept it. A share that solves no block is
 * assembled like one that does, and proposed to each node (BIP 23), which validates everything but the proof of work.
 * A trial block is never submitted, journaled, relayed or credited. Not exported to applications.
 *
 * <pre>
 *   shares -&gt; SampleSelector -&gt; TrialBlocks --+-&gt; each node     would it accept the block?
 *                   ^                         +-&gt; OutputAudit   does the coinbase pay what the ledger would book?
 *                   |                                  |
 *                   +-- what was tried, and rejected --+-&gt; TrialResults -&gt; health, status, TrialFiles
 *                                                      +-&gt; SourceChoice -&gt; the node that supplies templates
 * </pre>
 */
@NullMarked
package io.otedama.watch.trial;

import org.jspecify.annotations.NullMarked;
