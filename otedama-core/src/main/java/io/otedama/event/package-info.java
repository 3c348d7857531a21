/**
 * Pool events and their listeners, for the embedding application. Events are infrequent; there is none per share.
 *
 * <p>Listeners are called in order on a dedicated thread, so a slow listener delays only other listeners.
 */
@NullMarked
package io.otedama.event;

import org.jspecify.annotations.NullMarked;
