package io.otedama.spi;

/** The source of block templates, which notifies a listener of each new tip or updated template. */
public interface TemplateSource {
    /**
     * Registers the listener, before the component starts. From then on the source calls it from one thread at a time
     * whenever there is a new tip or a template worth working on. The listener does not block for long.
     */
    void subscribe(TemplateListener listener);

    /** Requests a fresh template soon, for example after a block was found. Thread-safe; never blocks. */
    void refresh();
}
