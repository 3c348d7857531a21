/**
 * Pools to copy from: {@link io.otedama.examples.CompletePool}, with payouts and a dashboard, and the minimal {@link
 * io.otedama.examples.EmbeddedPool}.
 */
package io.otedama.examples;
