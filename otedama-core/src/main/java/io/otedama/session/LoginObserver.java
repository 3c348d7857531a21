package io.otedama.session;

import io.otedama.annotation.Internal;

/** Observes which IP addresses log in to which accounts. Called on event loops; must not block. */
@Internal
public interface LoginObserver {
    /** An observer that does nothing. */
    LoginObserver NONE = new LoginObserver() {
        @Override
        public void onLogin(String address, String account, boolean admitted) {}

        @Override
        public void onMined(String address, String account) {}
    };

    /**
     * Reports a login attempt that may be a guess.
     *
     * @param address as returned by {@link MinerConnection#remoteAddress()}
     */
    void onLogin(String address, String account, boolean admitted);

    /** Reports that the first share since a login was credited on a connection that mines for this account. */
    void onMined(String address, String account);
}
