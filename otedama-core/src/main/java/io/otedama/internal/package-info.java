/**
 * Utilities shared by Otedama's own modules. This package is not part of the API and is not exported to applications.
 */
@NullMarked
package io.otedama.internal;

import org.jspecify.annotations.NullMarked;
