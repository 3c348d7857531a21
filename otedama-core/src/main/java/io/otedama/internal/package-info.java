/** Small tools that our own modules and the runnable pool share. They are no API: other applications do not see them. Knows exceptions alone. */
@NullMarked
package io.otedama.internal;

import org.jspecify.annotations.NullMarked;
