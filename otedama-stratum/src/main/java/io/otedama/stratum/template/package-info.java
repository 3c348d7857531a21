/**
 * Block templates from a Stratum V2 Template Provider, such as sv2-tp, with a coin node as the fallback. Start with
 * {@link io.otedama.stratum.template.TemplateProviderNode}.
 *
 * <p>{@code TemplateProviderClient} keeps a {@code ProviderConnection} open, with or without Noise encryption.
 * {@code TemplateIntake} combines each {@code AnnouncedTemplate} with its transactions into a {@code BlockTemplate}.
 * {@code TemplateRelay} forwards either those templates or the wrapped node's to the listeners.
 *
 * <p>When a block is found, {@code SolutionSubmitter} looks up its template in {@code AnnouncedTable} and sends
 * SubmitSolution to the provider. The wrapped {@code CoinNode} also submits the block, and supplies the network and
 * the view of the chain.
 *
 * <p>One event loop does everything but submitting. Whatever can be recomputed is verified rather than trusted:
 * transaction ids, the merkle path, the witness commitment, the height's encoding.
 */
@NullMarked
package io.otedama.stratum.template;

import org.jspecify.annotations.NullMarked;
