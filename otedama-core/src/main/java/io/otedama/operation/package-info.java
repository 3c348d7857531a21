/** The list of what an operator can do, from which every interface takes its names. Not exported to applications. */
@NullMarked
package io.otedama.operation;

import org.jspecify.annotations.NullMarked;
