/** Annotations that distinguish the engine's internals from the API for applications and plug-ins. */
@NullMarked
package io.otedama.annotation;

import org.jspecify.annotations.NullMarked;
