package io.otedama.spi;

/** The former name of {@link io.otedama.contract.ChainViewContract}, which new tests should use. */
public abstract class ChainViewContract extends io.otedama.contract.ChainViewContract {
    /** Declared again, because an import cannot name an inherited type. */
    public interface Fixture extends io.otedama.contract.ChainViewContract.Fixture {}

    @Override
    protected abstract Fixture open() throws Exception;
}
