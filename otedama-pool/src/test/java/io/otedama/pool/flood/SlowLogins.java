package io.otedama.pool.flood;

import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.security.AddressAuthenticator;
import io.otedama.spi.MinerAuthenticator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Admits every address, but is as slow as a distant database for one password. */
public final class SlowLogins implements LoginPlugin {
    static final String NAME = "slow-logins";
    static final String SLOW_PASSWORD = "slow";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Opener configure(PluginParameters parameters) {
        return chain -> {
            MinerAuthenticator addresses = new AddressAuthenticator(chain);
            return (user, password) -> {
                if (password.equals(SLOW_PASSWORD)) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                }
                return addresses.admit(user, password);
            };
        };
    }
}
