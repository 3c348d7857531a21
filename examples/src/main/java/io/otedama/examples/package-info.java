/** Main classes of the runnable jar under the names that scripts know. */
@NullMarked
package io.otedama.examples;

import org.jspecify.annotations.NullMarked;
