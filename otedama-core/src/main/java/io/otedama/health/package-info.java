/** The catalogue of health issues, from which every interface takes what a code means. */
@NullMarked
package io.otedama.health;

import org.jspecify.annotations.NullMarked;
