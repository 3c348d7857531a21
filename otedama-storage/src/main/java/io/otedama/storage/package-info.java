/** Opens all the files of a bare engine in one call. The subpackages have the individual stores. */
@NullMarked
package io.otedama.storage;

import org.jspecify.annotations.NullMarked;
