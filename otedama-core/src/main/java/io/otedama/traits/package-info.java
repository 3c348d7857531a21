/**
 * What the engine does differently for each coin family. {@link io.otedama.traits.FamilyTraits#of} resolves a chain's
 * family, and Bitcoin is one of its results, so callers ask for what they need and never for the family itself. The
 * package is not exported to applications.
 */
@NullMarked
package io.otedama.traits;

import org.jspecify.annotations.NullMarked;
