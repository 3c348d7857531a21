package io.otedama.spi;

/** The former name of {@link io.otedama.contract.BlockSubmitterContract}, which new tests should use. */
public abstract class BlockSubmitterContract extends io.otedama.contract.BlockSubmitterContract {
    /** Declared again, because an import cannot name an inherited type. */
    public interface Fixture extends io.otedama.contract.BlockSubmitterContract.Fixture {}

    @Override
    protected abstract Fixture open() throws Exception;
}
