package io.otedama.spi;

/** The former name of {@link io.otedama.contract.WalletContract}, which new tests should use. */
public abstract class WalletContract extends io.otedama.contract.WalletContract {
    /** Declared again, because an import cannot name an inherited type. */
    public interface Fixture extends io.otedama.contract.WalletContract.Fixture {}

    @Override
    protected abstract Fixture open() throws Exception;
}
