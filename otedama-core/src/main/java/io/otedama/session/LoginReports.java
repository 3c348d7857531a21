package io.otedama.session;

import io.otedama.security.MinerPassword;
import io.otedama.spi.MinerAuthenticator;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells the {@link LoginObserver} which logins of one session may be guesses. An ASIC keeps an idle connection to its backup pool,
 * so an accepted login counts only if its name is new to the pool, and its connection is brief or tries other accounts too. Confined
 * to the session's event loop.
 */
final class LoginReports {
    private static final long BRIEF_NS = TimeUnit.MINUTES.toNanos(1);

    private final SessionTerms terms;
    private String address = "";
    private @Nullable String firstAccount;
    private boolean isFirstPending;
    private long firstLoginNs;

    LoginReports(SessionTerms terms) {
        this.terms = terms;
    }

    void onFailed(String user, String from) {
        address = from;
        report(MinerAuthenticator.accountOf(MinerPassword.hideIn(user)), false);
    }

    void onAdmitted(Worker worker, String from) {
        address = from;
        if (worker.isRegistered() || worker.isJournaled() || worker.account().equals(firstAccount)) {
            return;
        }
        if (firstAccount == null) {
            firstAccount = worker.account();
            firstLoginNs = terms.clock().nanoTime();
            isFirstPending = true;
        } else {
            reportFirst();
            report(worker.account(), true);
        }
    }

    void onFirstShare(Collection<Worker> workers) {
        isFirstPending = false;
        if (!address.isEmpty()) {
            terms.workers().rejectedLogins().onMined(address);
            workers.forEach(worker -> terms.workers().logins().onMined(address, worker.account()));
        }
    }

    void onClosed() {
        if (isFirstPending && terms.clock().nanoTime() - firstLoginNs < BRIEF_NS) {
            reportFirst();
        }
    }

    private void reportFirst() {
        if (isFirstPending && firstAccount != null) {
            isFirstPending = false;
            report(firstAccount, true);
        }
    }

    private void report(String account, boolean isAdmitted) {
        if (!address.isEmpty()) {
            terms.workers().logins().onLogin(address, account, isAdmitted);
        }
    }
}
