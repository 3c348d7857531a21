package io.otedama.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.MinerAuthenticatorContract;
import io.otedama.spi.Owner;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pool relies on in a {@link LoginPlugin}, and in the login that it opens. */
public abstract class LoginPluginContract extends PluginContract<LoginPlugin.Opener, MinerAuthenticator> {
    /** How the flight recorder calls the ways to wait. */
    private static final List<String> WAITS = List.of(
            "jdk.SocketRead",
            "jdk.SocketWrite",
            "jdk.FileRead",
            "jdk.FileWrite",
            "jdk.ThreadSleep",
            "jdk.ThreadPark",
            "jdk.JavaMonitorWait");

    protected LoginPluginContract() {
        super(LoginPlugin.class);
    }

    /** Spellings of one account, each admitted; with and without a worker's name. */
    protected abstract List<String> spellingsOfOneAccount();

    /** A user name that is admitted for another account. */
    protected abstract String anotherAccount();

    /** With which this user is admitted; {@code x} where passwords do not count. */
    protected abstract String password(String user);

    /** That is mined. */
    protected Network chain() {
        return Network.BITCOIN_REGTEST;
    }

    @Override
    final MinerAuthenticator open(LoginPlugin.Opener opener) throws Exception {
        return opener.open(chain());
    }

    /** Else two spellings of one address are two accounts, or a coinbase pays somebody else than the books say. */
    @Test
    void anAccountThatIsAnAddressHasItsOneSpellingAndItsScript() {
        for (String user : List.of(spellingsOfOneAccount().get(0), anotherAccount())) {
            Admission answer = part().admit(user, password(user));
            assertThat(answer).isInstanceOf(Admission.Admitted.class);
            Owner owner = ((Admission.Admitted) answer).owner();
            if (Address.isValid(owner.account(), chain())) {
                Address address = Address.parse(owner.account(), chain());
                assertThat(owner)
                        .as("owner of %s: answer Owner.of(address.canonical(), address.script())", user)
                        .isEqualTo(Owner.of(address.canonical(), address.script()));
            }
        }
    }

    /** Thousands of miners share the thread that asks. Sees sockets, files and waiting threads, but not what native code does. */
    @Test
    void aLoginWaitsForNothing(@TempDir Path directory) throws Exception {
        MinerAuthenticator login = part();
        String known = anotherAccount();
        String password = password(known);
        askInEveryWay(login, known, password, "first"); // loads its classes, which reads files
        Path file = directory.resolve("waits.jfr");
        try (Recording recording = new Recording()) {
            WAITS.forEach(kind -> recording.enable(kind).withoutThreshold().withoutStackTrace());
            recording.start();
            Thread asking = new Thread(() -> askInEveryWay(login, known, password, "second"), "asks for logins");
            asking.start();
            asking.join();
            recording.stop();
            recording.dump(file);
            assertThat(RecordingFile.readAllEvents(file).stream()
                            .filter(event -> event.getThread() != null
                                    && event.getThread().getJavaThreadId() == asking.getId())
                            .map(event -> event.getEventType().getLabel()))
                    .as("what admit() has waited for; answer from memory, and fill that on a thread of your own")
                    .isEmpty();
        }
    }

    private static void askInEveryWay(MinerAuthenticator login, String known, String password, String stranger) {
        login.admit(known, password);
        login.admit(known, stranger);
        login.admit(stranger, stranger);
    }

    @Nested
    class AsAnAuthenticator extends MinerAuthenticatorContract {
        @Override
        protected MinerAuthenticator authenticator() {
            return part();
        }

        @Override
        protected List<String> spellingsOfOneAccount() {
            return LoginPluginContract.this.spellingsOfOneAccount();
        }

        @Override
        protected String anotherAccount() {
            return LoginPluginContract.this.anotherAccount();
        }

        @Override
        protected String password(String user) {
            return LoginPluginContract.this.password(user);
        }
    }
}
