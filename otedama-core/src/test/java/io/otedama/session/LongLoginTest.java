package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.security.AddressAuthenticator;
import io.otedama.security.MergedAuthenticator;
import io.otedama.security.MinerPassword;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.testkit.Allocation;
import io.otedama.testkit.VirtualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A login as long as a line allows keeps its meaning, and costs little more than reading it. */
class LongLoginTest {
    private static final String USER = "ltc1qw508d6qejxtdg4y5r3zarvary0c5xw7kgmn4n9.rig";
    private static final String DOGE = "DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr";
    private static final String TOKEN = "eyJhbGciOiJIUzI1NiJ9.".repeat(200);
    private static final String LIMIT = "after the first 1024 characters of the password are ignored";
    private static final int LINE_CHARS = 16_000;

    /** An exception for each word and network would take fifty times as much. */
    private static final int MAX_BYTES = 600_000;

    private static final Map<String, Network> CHAINS = Map.of(
            "DOGE",
            Network.named("dogecoin").orElseThrow(),
            "PEP",
            Network.named("pepecoin").orElseThrow());

    private final MinerAuthenticator merged =
            new MergedAuthenticator(new AddressAuthenticator(Network.LITECOIN), CHAINS, true);

    private static MinerSession session(MinerAuthenticator authenticator) {
        MinerConnection connection = new MinerConnection() {
            @Override
            public void onVerdict(long token, ShareVerdict verdict) {}

            @Override
            public void onVerdictsDelivered() {}
        };
        return new MinerSession(
                connection,
                1,
                new SessionTerms(
                        new StaticVardiff(Difficulty.ONE),
                        1,
                        Difficulty.MIN,
                        Difficulty.MAX,
                        SessionTerms.BIP320_MASK,
                        4,
                        8,
                        authenticator,
                        new WorkerTable(10),
                        new VirtualClock(1_700_000_000),
                        () -> {}));
    }

    private static String line(String part) {
        return part.repeat(LINE_CHARS / part.length());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "a ",
                "a=1;",
                "d=0,",
                "d=.,",
                "\u0130=",
                "abcdefghijkmnopqrstuvwxyz,",
                "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2,",
                "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsy,",
                "qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6q,"
            })
    void longPasswordIsAcceptedCheaply(String part) {
        MinerAuthenticator authenticator = MinerPassword.of("horse").protect(merged);
        String password = "horse," + line(part);

        double bytes = Allocation.bytesPerCall(1, 1, () -> {
            MinerSession session = session(authenticator);
            assertThat(session.authorize(USER, password)).isNotNull();
            assertThat(session.remark()).hasSizeLessThan(1_024);
        });

        assertThat(bytes).isLessThan(MAX_BYTES);
    }

    @Test
    void longUserNameIsRejectedCheaply() {
        String user = "a." + line("\u00e9");
        MinerSession session = session(merged);

        assertThat(Allocation.bytesPerCall(1, 1, () -> session.authorize(user, "x")))
                .isLessThan(4 * LINE_CHARS);
        assertThat(session.refusal()).startsWith("user name must be 1 to 255");
    }

    @Test
    void longUserAgentIsMatchedCheaply() {
        String userAgent = "NerdMiner/" + line("\u0130");
        List<MinerSession> sessions = new ArrayList<>(List.of(session(merged), session(merged)));

        assertThat(Allocation.bytesPerCall(1, 1, () -> sessions.remove(0).identify(userAgent)))
                .isLessThan(LINE_CHARS);
    }

    @Test
    void optionsAndAddressesMayFollowALongToken() {
        String options = TOKEN + ",d=1024,DOGE=" + DOGE;
        MinerAuthenticator plugin = (user, password) ->
                password.equals("," + options) ? Admission.admitted(Owner.of("alice")) : Admission.refused("wrong");
        MinerSession session = session(MinerPassword.of("horse").protect(new MergedAuthenticator(plugin, CHAINS)));

        assertThat(session.authorize("alice.rig", "horse," + options).name()).isEqualTo("alice.rig.DOGE=" + DOGE);
        assertThat(session.remark()).doesNotContain(LIMIT);
        assertThat(PasswordOptions.parse("alice.rig", options).fixed()).isEqualTo(Difficulty.of(1_024));
    }

    @Test
    void minerIsToldOfAnAddressBeyondTheLimit() {
        String option = "DOGE=" + DOGE;
        String fitting = ",".repeat(1_024 - option.length()) + option;
        MinerSession within = session(merged);
        MinerSession beyond = session(merged);

        assertThat(within.authorize(USER, fitting + ", ").name()).isEqualTo(USER + "." + option);
        assertThat(within.remark()).doesNotContain(LIMIT);
        assertThat(beyond.authorize(USER, "," + fitting).name()).isEqualTo(USER);
        assertThat(beyond.remark()).contains(LIMIT, "you have no address for ");
    }

    @Test
    void poolPasswordIsRemovedEvenBeyondTheLimit() {
        List<String> passedOn = new ArrayList<>();
        MinerAuthenticator plugin = (user, password) -> {
            passedOn.add(password);
            return Admission.admitted(Owner.of("alice"));
        };

        MinerPassword.of("horse").protect(plugin).admit("alice", "horse " + line("x ") + "horses,PassWord=horse");

        assertThat(passedOn).containsExactly(" " + line("x ") + "horses,");
    }
}
