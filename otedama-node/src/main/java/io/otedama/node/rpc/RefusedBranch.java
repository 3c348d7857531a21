package io.otedama.node.rpc;

import io.otedama.chain.Hash256;

/** A branch that a daemon considers invalid although it has more work than the daemon's own chain. */
public record RefusedBranch(Hash256 tip, int height) {}
