package io.otedama.simulation.oracle;

/** Records what one server has acknowledged to its miners. */
public interface ShareLog {
    /** Records a share for the pool's own chain, with the value of its job. */
    void share(String miner, long work, JobValue job);

    /** Records that the last share solved a block. */
    void found(ObservedChain chain, String block);
}
