/** Tells the engine's own parts from what applications and plug-ins may use. */
@NullMarked
package io.otedama.annotation;

import org.jspecify.annotations.NullMarked;
