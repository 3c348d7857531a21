package io.otedama.node.notify;

import io.otedama.chain.Hash256;
import java.util.function.UnaryOperator;

/**
 * What to wait for, and where.
 *
 * @param node name of the node, without secrets
 * @param tip the best block that is known
 * @param call blocks until the node has another one than it is given, and returns that; throws NodeException when the
 *     node fails or does not wait
 * @param cancel makes {@code call} throw soon; any thread
 */
public record LongPollTarget(String node, Hash256 tip, UnaryOperator<Hash256> call, Runnable cancel) {}
