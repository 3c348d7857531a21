/** What the stores of this module share. It is no API, and may change at any time. */
@NullMarked
package io.otedama.storage.internal;

import org.jspecify.annotations.NullMarked;
