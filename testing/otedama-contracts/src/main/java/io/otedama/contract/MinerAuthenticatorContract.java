package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.contract.internal.Seeds;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.Admission.Refused;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link MinerAuthenticator}. */
public abstract class MinerAuthenticatorContract {
    private static final int NAMES = 2_000;

    /** Ends the random names early, because an authenticator may hash a password for each. */
    private static final Duration TIME_FOR_NAMES = Duration.ofSeconds(5);

    private static final int THREADS = 16;
    private static final String ANY_PASSWORD = "x";

    /** Creates the test; JUnit does so for each test method. */
    protected MinerAuthenticatorContract() {}

    /** Returns the authenticator under test. */
    protected abstract MinerAuthenticator authenticator();

    /** Returns different spellings of one account, with and without a worker name. Each must be admitted. */
    protected abstract List<String> spellingsOfOneAccount();

    /** Returns a user name that is admitted for another account. */
    protected abstract String anotherAccount();

    /** Returns the password that admits this user. */
    protected String password(String user) {
        return ANY_PASSWORD;
    }

    private Owner owner(String user) {
        Admission admission = authenticator().admit(user, password(user));
        if (admission instanceof Refused rejection) {
            throw new AssertionError(
                    user + " is refused: " + rejection.reason() + ". If it needs a password, override password(user)");
        }
        return ((Admitted) admission).owner();
    }

    /** Overriding {@link #password} declares that the authenticator checks passwords. */
    @Test
    void rejectsWrongPasswordIfPasswordsAreChecked() {
        String user = spellingsOfOneAccount().get(0);
        String correctPassword = password(user);
        boolean checksPasswords = !correctPassword.equals(ANY_PASSWORD);
        for (String wrong : List.of("", ANY_PASSWORD, correctPassword + "0", password(anotherAccount()))) {
            if (checksPasswords && !wrong.equals(correctPassword)) {
                assertThat(authenticator().admit(user, wrong))
                        .as("%s with a wrong password", user)
                        .isInstanceOfSatisfying(
                                Refused.class,
                                rejection -> assertThat(rejection.loginFailed())
                                        .as("is a failed login")
                                        .isTrue());
            }
        }
        assertThat(owner(user)).as("after wrong passwords").isNotNull();
    }

    @Test
    void everySpellingOfAnAccountHasTheSameOwner() {
        assertThat(spellingsOfOneAccount()).hasSizeGreaterThan(1);
        assertThat(spellingsOfOneAccount().stream().map(this::owner).distinct()).hasSize(1);
    }

    @Test
    void anotherAccountHasAnotherOwner() {
        assertThat(owner(anotherAccount()))
                .isNotEqualTo(owner(spellingsOfOneAccount().get(0)));
    }

    /** The pool calls it on several threads, which must not share a statement or a message digest. */
    @Test
    void simultaneousLoginsGetTheirOwnOwners() throws Exception {
        MinerAuthenticator shared = authenticator();
        CyclicBarrier start = new CyclicBarrier(THREADS);
        List<Callable<Object>> logins = new ArrayList<>();
        for (String user : List.of(spellingsOfOneAccount().get(0), anotherAccount())) {
            String password = password(user);
            Owner expected = owner(user);
            logins.addAll(Collections.nCopies(THREADS / 2, () -> {
                start.await();
                return assertThat(shared.admit(user, password))
                        .as("%s, during other logins", user)
                        .isInstanceOfSatisfying(
                                Admitted.class,
                                admitted -> assertThat(admitted.owner()).isEqualTo(expected));
            }));
        }
        ExecutorService threads = new ThreadPoolExecutor(0, THREADS, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
        try {
            for (Future<Object> login : threads.invokeAll(logins)) {
                login.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void anyNameAndPasswordYieldsRepeatableResult() {
        Random random = new Random(Seeds.of(getClass()));
        long endNs = System.nanoTime() + TIME_FOR_NAMES.toNanos();
        for (int i = 0; i < NAMES && System.nanoTime() - endNs < 0; i++) {
            StringBuilder name = new StringBuilder();
            for (int left = 1 + random.nextInt(Owner.MAX_ACCOUNT_CHARS); left > 0; left--) {
                name.append((char) (' ' + random.nextInt('~' - ' ' + 1)));
            }
            Admission admission = authenticator().admit(name.toString(), i % 2 == 0 ? "" : "p".repeat(i));
            assertThat(authenticator().admit(name.toString(), i % 2 == 0 ? "" : "p".repeat(i)))
                    .as(name.toString())
                    .isEqualTo(admission);
            if (admission instanceof Refused rejection) {
                assertThat(rejection.reason()).isNotBlank();
            }
        }
    }
}
