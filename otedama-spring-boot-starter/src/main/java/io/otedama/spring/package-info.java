/**
 * A pool in a Spring Boot application.
 *
 * <pre>
 *   property sources --SpringSettings--&gt; ConfiguredPool &lt;--starts, stops, hands beans to-- PoolLifecycle
 * </pre>
 */
@NullMarked
package io.otedama.spring;

import org.jspecify.annotations.NullMarked;
