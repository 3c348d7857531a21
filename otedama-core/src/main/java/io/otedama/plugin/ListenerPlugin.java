package io.otedama.plugin;

import io.otedama.event.PoolListener;
import java.util.concurrent.Callable;

/**
 * Hears what happens in a pool, as {@code listeners: NAME:key=value} in the settings says. It is opened before the pool starts; when that
 * throws, the pool does not start.
 *
 * <pre>{@code
 * public Callable<PoolListener> configure(PluginParameters parameters) {
 *     Path file = Path.of(parameters.text("file"));
 *     return () -> new BlockLog(file); // a PoolListener
 * }
 * }</pre>
 */
public interface ListenerPlugin extends Plugin<Callable<PoolListener>> {}
