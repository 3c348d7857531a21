package io.otedama.host;

import io.otedama.account.AccountDirectory;
import io.otedama.health.HealthCode;
import io.otedama.operation.Reload;
import io.otedama.spi.Admission;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The authenticator of a pool whose {@code accounts.logins} accepts only addresses. If a miner tries the name of a
 * registered account, it names that setting to the miner and in the pool's health. Thread-safe.
 */
public final class AddressOnlyLogins implements MinerAuthenticator {
    /** A rejected miner retries far more often than this, so the issue lasts as long as one is trying. */
    private static final Duration REPORTED_FOR = Duration.ofHours(1);

    private static final String REMEDY = "Set accounts.logins to both or names and " + Reload.advice()
            + ", or let that miner log in with an address.";

    private record Attempt(String account, long nanos) {}

    private final MinerAuthenticator addresses;
    private final AccountDirectory accounts;
    private final PoolClock clock;
    private volatile @Nullable Attempt latest;

    public AddressOnlyLogins(MinerAuthenticator addresses, AccountDirectory accounts, PoolClock clock) {
        this.addresses = addresses;
        this.accounts = accounts;
        this.clock = clock;
    }

    @Override
    public Admission admit(String user, String password) {
        Admission admission = addresses.admit(user, password);
        if (admission instanceof Admission.Admitted) {
            return admission;
        }
        String name = MinerAuthenticator.accountOf(user.strip()).toLowerCase(Locale.ROOT);
        if (!accounts.isOpenName(name)) {
            return admission;
        }
        latest = new Attempt(name, clock.nanoTime());
        return Admission.refused(
                "this pool accepts only addresses as user names; its operator must set accounts.logins to both or names");
    }

    @Override
    public int maxNameChars() {
        return addresses.maxNameChars();
    }

    /** Returns the health issue, or null if no open account was rejected lately. */
    public @Nullable ComponentHealth health() {
        Attempt attempt = latest;
        if (attempt == null
                || clock.nanoTime() - attempt.nanos > REPORTED_FOR.toNanos()
                || !accounts.isOpenName(attempt.account)) {
            return null;
        }
        return ComponentHealth.degraded(
                        "logins",
                        "a miner of the account " + attempt.account
                                + " was rejected, because accounts.logins is addresses")
                .dueTo(HealthCode.NAME_LOGINS_DISABLED, REMEDY);
    }
}
