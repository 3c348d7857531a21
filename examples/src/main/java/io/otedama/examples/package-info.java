/** The runnable jar's main classes under the names that existing scripts use. */
@NullMarked
package io.otedama.examples;

import org.jspecify.annotations.NullMarked;
