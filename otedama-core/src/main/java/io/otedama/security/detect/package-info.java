/**
 * Statistical attack detection. It raises alarms for the operator and bans nobody. It uses no clock, randomness or I/O;
 * time is passed in.
 *
 * <pre>
 * every few seconds, on one thread
 * WorkerSample of each worker -> AttackDetectors -+-> WorkerWatch        the state of one worker
 *                                                 |     WithholdingTest  blocks found against blocks expected
 *                                                 |     StormTest        stale, duplicate, weak or malformed shares
 *                                                 |     HashrateJump     hashrate against the worker's history
 *                                                 |     ShareFlood       shares per connection
 *                                                 +-> WithholdingTest of each account
 * on each login, on any thread -> LoginEnumeration    accounts tried from one address that never mine
 * all findings -> AlarmLog: the newest 1,000, at most one per subject, kind and hour
 * </pre>
 *
 * <p>Windows are exponential: a count S becomes S * exp(-dt / T) + n. For Poisson events of rate r, S obeys the Poisson
 * tail bound for mean r * T (see {@link io.otedama.security.detect.PoissonTail}), so one double serves as a sliding
 * window. Floating point is acceptable here because the result is only an alarm.
 */
@NullMarked
package io.otedama.security.detect;

import org.jspecify.annotations.NullMarked;
