/**
 * The activity log: who made which administrative change, and when. Not exported to applications.
 *
 * <p>A change is recorded where it enters, and only there:
 *
 * <pre>
 *   HTTP        the gateway wraps every route that is not a GET, and names the key
 *   command     ActivityLog.attributing names the user; the engine's entry points below then describe the change
 *   Java API    OperatorLedger, PayoutRun and LiveControl, which name the calling method
 * </pre>
 */
@NullMarked
package io.otedama.activity;

import org.jspecify.annotations.NullMarked;
