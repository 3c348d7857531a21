/** Code shared by this module's stores. It is not API and may change at any time. */
@NullMarked
package io.otedama.storage.internal;

import org.jspecify.annotations.NullMarked;
