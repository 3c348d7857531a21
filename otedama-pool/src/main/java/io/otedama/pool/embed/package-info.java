/** The whole pool of {@code pool.yaml} inside an application. The only package of this module that is promised. */
@NullMarked
package io.otedama.pool.embed;

import org.jspecify.annotations.NullMarked;
