package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;

/** Makes a new job known: journal, table, front ends, in that order. Called on the job thread. */
@FunctionalInterface
@Internal
public interface JobPublisher {
    void publish(Job job);

    /** The next job will have this number and be made of this template: told before anybody is asked whom its coinbases pay. */
    default void prepare(long number, BlockTemplate template) {}
}
