package io.otedama.plugin;

import io.otedama.event.PoolListener;
import java.util.concurrent.Callable;

/**
 * A plug-in that supplies a listener for pool events, selected with {@code listeners: NAME:key=value} in the settings.
 * It is opened before the pool starts; if that throws, the pool does not start.
 *
 * <pre>{@code
 * public Callable<PoolListener> configure(PluginParameters parameters) {
 *     Path file = Path.of(parameters.text("file"));
 *     return () -> new BlockLog(file); // a PoolListener
 * }
 * }</pre>
 */
public interface ListenerPlugin extends Plugin<Callable<PoolListener>> {}
