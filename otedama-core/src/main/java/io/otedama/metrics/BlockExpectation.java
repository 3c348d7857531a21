package io.otedama.metrics;

/**
 * The number of blocks that some credited work was expected to find, and the number it found. It uses floating point,
 * so it is for statistics only.
 *
 * @param work expected hashes of all credited shares
 * @param expectedBlocks how many blocks that work should have contained, each share by the network target of its own
 *     job
 * @param blocks how many it did contain
 */
public record BlockExpectation(double work, double expectedBlocks, long blocks) {}
