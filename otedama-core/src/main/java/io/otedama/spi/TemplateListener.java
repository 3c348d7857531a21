package io.otedama.spi;

/** Receives new block templates from a {@link TemplateSource}, on the source's thread. */
@FunctionalInterface
public interface TemplateListener {
    void onTemplate(TemplateUpdate update);
}
