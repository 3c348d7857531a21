/**
 * Block templates from a Stratum V2 Template Provider, such as sv2-tp, with a coin node as the fallback. Start with
 * {@link io.otedama.stratum.template.TemplateProviderNode}.
 *
 * <pre>
 *   Template Provider                                              the wrapped CoinNode (network, chain, submitters)
 *      |  ^                                                                |                          |
 *      |  | SubmitSolution                                                 | templates                | submitters
 *      v  |                                                                v                          |
 *   ProviderConnection (Noise or plain) ---------+                  TemplateRelay ---&gt; listeners      |
 *      ^  one after the other                    |                    ^   either one or the other     |
 *      |                                         v                    |                               |
 *   TemplateProviderClient (ClientLife)      TemplateIntake ----------+                               |
 *      ^                                      AnnouncedTemplate + RawTransaction... = BlockTemplate    |
 *      |                                         |                                                    |
 *   SolutionSubmitter &lt;--- AnnouncedTable &lt;------+                                                    |
 *      ^                                                                                              |
 *      +------------------------------------ raw block ---------------------------------------------&gt;-+
 * </pre>
 *
 * <p>One event loop does everything but submitting. Whatever can be recomputed is verified rather than trusted:
 * transaction ids, the merkle path, the witness commitment, the height's encoding.
 */
@NullMarked
package io.otedama.stratum.template;

import org.jspecify.annotations.NullMarked;
