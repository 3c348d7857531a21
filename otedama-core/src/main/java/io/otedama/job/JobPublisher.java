package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;

/** Publishes a new job to the journal, the job table and the front ends, in that order. Called on the job thread. */
@FunctionalInterface
@Internal
public interface JobPublisher {
    void publish(Job job);

    /** Announces the next job's number and template before its coinbase outputs are requested. */
    default void prepare(long number, BlockTemplate template) {}
}
