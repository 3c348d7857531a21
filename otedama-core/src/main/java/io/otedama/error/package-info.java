/**
 * The exceptions and error reporting types. This package depends on no other.
 *
 * <p>Exceptions are used off the hot path, for configuration, nodes and storage. A rejected share is never an
 * exception; it is a {@code ShareVerdict}.
 */
@NullMarked
package io.otedama.error;

import org.jspecify.annotations.NullMarked;
