/** What the contracts share with Otedama's own tests. It is not API, and may change at any time. */
@NullMarked
package io.otedama.contract.internal;

import org.jspecify.annotations.NullMarked;
