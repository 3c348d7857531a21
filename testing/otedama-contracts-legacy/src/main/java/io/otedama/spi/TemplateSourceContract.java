package io.otedama.spi;

/** The former name of {@link io.otedama.contract.TemplateSourceContract}, which new tests should use. */
public abstract class TemplateSourceContract extends io.otedama.contract.TemplateSourceContract {
    /** Declared again, because an import cannot name an inherited type. */
    public interface Fixture extends io.otedama.contract.TemplateSourceContract.Fixture {}

    @Override
    protected abstract Fixture open() throws Exception;
}
