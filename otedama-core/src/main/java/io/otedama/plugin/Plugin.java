package io.otedama.plugin;

/**
 * What {@link LoginPlugin}, {@link ListenerPlugin} and {@link MetricsPlugin} have in common. A plug-in has a public constructor without
 * arguments, and its jar names the class in {@code META-INF/services}, in a file that is called as its kind.
 *
 * <p>A part must be open within {@code startTimeout}. The thread that opens it is interrupted then, and a part that comes later is closed.
 *
 * <p>The part is closed after the pool has ended, if it is {@link AutoCloseable}; the pool waits ten seconds for that. If it is
 * a {@link io.otedama.spi.PoolComponent}, it is started too, and its health is part of the pool's. A machine of a group opens it each time
 * it begins to lead. {@code check}, {@code run --replace} and a machine that follows open and close it on trial, perhaps beside a pool
 * that has it open.
 *
 * @param <O> what opens the part
 */
public interface Plugin<O> {
    /** By which settings choose it: lower-case letters, digits and hyphens. */
    String name();

    /**
     * Asks for every parameter that it knows, and opens nothing: it is called whenever a pool's settings are read. When a parameter is wrong,
     * the result is dropped.
     */
    O configure(PluginParameters parameters);
}
