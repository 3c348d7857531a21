package io.otedama.account;

import io.otedama.error.ConfigProblem;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.ExplicitValues;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The pool's settings for customer accounts. The accounts themselves are stored in the journal. Immutable.
 *
 * @param logins the user names that miners may use. An application's own authenticator may return a registered name
 *     under any value; with {@link Logins#NAMES} it must
 * @param addressDelay how long a change of an account's payout addresses suspends its payouts in that coin, so that a
 *     change by a thief can be noticed before money moves; at most 90 days
 * @param workerSilence how long a worker may go without an accepted share before the pool publishes {@code
 *     PoolEvent.WorkerSilent}; at most a day, and zero for never. A connected worker whose shares are rare gets longer
 * @param selfService whether an owner's link can change its account. It needs an address delay of at least an hour
 * @param ownerThresholdFactor an owner can choose a threshold from the pool's own for that coin up to this multiple of it
 * @param ownerSchedule the most frequent schedule that an owner can choose
 */
public record AccountPolicy(
        Logins logins,
        Duration addressDelay,
        Duration workerSilence,
        boolean selfService,
        int ownerThresholdFactor,
        Schedule ownerSchedule) {
    /** The longest {@link #addressDelay()}. */
    public static final Duration MAX_ADDRESS_DELAY = Duration.ofDays(90);

    private static final Duration MAX_WORKER_SILENCE = Duration.ofDays(1);

    private static final Duration MIN_SELF_SERVICE_DELAY = Duration.ofHours(1);
    private static final int DEFAULT_THRESHOLD_FACTOR = 100;

    /** Creates a policy without self-service. */
    public AccountPolicy(Logins logins, Duration addressDelay, Duration workerSilence) {
        this(logins, addressDelay, workerSilence, false, DEFAULT_THRESHOLD_FACTOR, Schedule.EVERY_RUN);
    }

    /** Rejects null values. */
    public AccountPolicy {
        Objects.requireNonNull(logins, "logins");
        Objects.requireNonNull(addressDelay, "addressDelay");
        Objects.requireNonNull(workerSilence, "workerSilence");
        Objects.requireNonNull(ownerSchedule, "ownerSchedule");
    }

    /** Returns the defaults: logins by address, an address delay of two days, and a worker silence of ten minutes. */
    public static AccountPolicy defaults() {
        return ExplicitValues.none(new AccountPolicy(Logins.ADDRESSES, Duration.ofDays(2), Duration.ofMinutes(10)));
    }

    /** Returns a copy that accepts other user names. */
    public AccountPolicy withLogins(Logins accepted) {
        return changed(
                "logins",
                new AccountPolicy(
                        accepted, addressDelay, workerSilence, selfService, ownerThresholdFactor, ownerSchedule));
    }

    /** Returns a copy with another address delay. Delays that are already running keep their deadline. */
    public AccountPolicy withAddressDelay(Duration delay) {
        return changed(
                "addressDelay",
                new AccountPolicy(logins, delay, workerSilence, selfService, ownerThresholdFactor, ownerSchedule));
    }

    /** Returns a copy that reports a worker as offline after this long without an accepted share. */
    public AccountPolicy withWorkerSilence(Duration silence) {
        return changed(
                "workerSilence",
                new AccountPolicy(logins, addressDelay, silence, selfService, ownerThresholdFactor, ownerSchedule));
    }

    /** Returns a copy in which owner's links can, or cannot, change their accounts. */
    public AccountPolicy withSelfService(boolean isAllowed) {
        return changed(
                "selfService",
                new AccountPolicy(logins, addressDelay, workerSilence, isAllowed, ownerThresholdFactor, ownerSchedule));
    }

    /** Returns a copy in which an owner's threshold can be up to this multiple of the pool's. */
    public AccountPolicy withOwnerThresholdFactor(int factor) {
        return changed(
                "ownerThresholdFactor",
                new AccountPolicy(logins, addressDelay, workerSilence, selfService, factor, ownerSchedule));
    }

    /** Returns a copy in which an owner can choose this schedule or a less frequent one. */
    public AccountPolicy withOwnerSchedule(Schedule mostFrequent) {
        return changed(
                "ownerSchedule",
                new AccountPolicy(
                        logins, addressDelay, workerSilence, selfService, ownerThresholdFactor, mostFrequent));
    }

    private AccountPolicy changed(String component, AccountPolicy copy) {
        return ExplicitValues.derived(this, copy, List.of(component));
    }

    /** Returns the values that are out of range. */
    public List<ConfigProblem> problems() {
        ConfigChecks checks = new ConfigChecks("accounts.");
        checkRange(checks, "addressDelay", addressDelay, MAX_ADDRESS_DELAY);
        checkRange(checks, "workerSilence", workerSilence, MAX_WORKER_SILENCE);
        checks.require(
                !selfService || addressDelay.compareTo(MIN_SELF_SERVICE_DELAY) >= 0,
                "selfService",
                "is on with an address delay of " + addressDelay.toSeconds()
                        + " seconds, so a stolen link could redirect a payout before anybody notices",
                "Set accounts.addressDelay to at least " + MIN_SELF_SERVICE_DELAY.toSeconds());
        checks.atLeast("ownerThresholdFactor", ownerThresholdFactor, 1);
        return checks.problems();
    }

    private static void checkRange(ConfigChecks checks, String key, Duration value, Duration max) {
        checks.require(
                !value.isNegative() && value.compareTo(max) <= 0,
                key,
                "is " + value.toSeconds() + " seconds",
                "Use 0 to " + max.toSeconds());
    }
}
