package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Network;
import io.otedama.chain.Puzzle;
import io.otedama.family.CoinFamilies;
import io.otedama.family.CoinFamily;
import io.otedama.session.LineDialog;
import io.otedama.session.MinerLink;
import io.otedama.share.ShareVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract that the engine relies on in every {@link CoinFamily}. Extend it and supply one sample of each kind. */
public abstract class CoinFamilyContract {
    private static final long EXTRANONCE = 0xfedc_ba98L;

    /** Creates the test; JUnit does so for each test method. */
    protected CoinFamilyContract() {}

    /** Returns the family, which must also be registered for {@link java.util.ServiceLoader}. */
    protected abstract CoinFamily family();

    /** Returns a valid address, in its canonical form, of the family's first network. */
    protected abstract String address();

    /** Returns a template as the family's node publishes it. */
    protected abstract BlockTemplate template();

    /** Returns a correctly computed solution for this work. It need not meet any target. */
    protected abstract byte[] answer(Puzzle puzzle, long extranonce);

    /** Returns the line with which a miner logs in as this user. */
    protected abstract String loginLine(String user);

    private Network network() {
        return family().networks().get(0);
    }

    private Puzzle job(long boot, long number) {
        return Objects.requireNonNull(template().puzzle(), "template() must have a puzzle")
                .forJob(boot, number);
    }

    @Test
    void familyIsFoundByNameAndNetworksById() {
        assertThat(CoinFamilies.named(family().name())).isInstanceOf(family().getClass());
        assertThat(family().networks()).isNotEmpty().allSatisfy(network -> {
            assertThat(CoinFamilies.of(network)).containsInstanceOf(family().getClass());
            assertThat(Network.ofGenesis(network.id())).contains(network);
        });
    }

    @Test
    void anAddressRoundTripsAndGarbageIsRejected() {
        byte[] payee = Address.parse(address(), network()).script();

        assertThat(Address.ofScript(payee, network()).map(Address::toString)).contains(address());
        assertThat(Address.isMeantFor(address(), network())).isTrue();
        assertThat(Address.ofScript(new byte[0], network())).isEmpty();
        assertThat(List.of("", "!", address() + "!", "1".repeat(10_000)))
                .noneMatch(text -> Address.isValid(text, network()));
    }

    @Test
    void validSolutionVerifiesAndYieldsBlockOnTemplateParent() {
        Puzzle puzzle = job(1, 1);
        Puzzle.Attempt attempt = puzzle.attempt(EXTRANONCE, answer(puzzle, EXTRANONCE));

        assertThat(attempt.verify()).isTrue();
        assertThat(family().parentOf(attempt.block())).contains(template().previousBlock());
        assertThat(family().parentOf(new byte[0])).isEmpty();
    }

    /** Otherwise one hash could be credited to several connections, jobs or starts. */
    @Test
    void proofIsValidOnlyForItsOwnBootNumberJobAndExtranonce() {
        byte[] answer = answer(job(1, 1), EXTRANONCE);
        Puzzle.Attempt own = job(1, 1).attempt(EXTRANONCE, answer);

        assertThat(job(1, 1).attempt(EXTRANONCE, answer).id()).isEqualTo(own.id());
        assertThat(List.of(
                        job(2, 1).attempt(EXTRANONCE, answer),
                        job(1, 2).attempt(EXTRANONCE, answer),
                        job(1, 1).attempt(EXTRANONCE ^ 1, answer),
                        job(1, 1).attempt(EXTRANONCE ^ (1L << 31), answer)))
                .allSatisfy(other -> {
                    assertThat(other.id()).isNotEqualTo(own.id());
                    assertThat(other.claimedProof().equals(own.claimedProof()) && other.verify())
                            .as("the same proof is valid for other work")
                            .isFalse();
                });
    }

    @Test
    void rejectsSolutionOfWrongLength() {
        for (int length : new int[] {0, 100_000}) {
            assertThatIllegalArgumentException().isThrownBy(() -> job(1, 1).attempt(EXTRANONCE, new byte[length]));
        }
    }

    @Test
    void aLoginReachesTheEngineAndItsRejectionReachesTheMiner() {
        RejectingLink link = new RejectingLink();

        family().protocol().open(link).onLine(loginLine(address()));

        assertThat(link.logins).containsExactly(address());
        assertThat(link.sent)
                .singleElement()
                .asString()
                .contains(RejectingLink.REASON)
                .doesNotContain("\n");
    }

    @Test
    void malformedLineIsReportedWithoutThrowing() {
        Stream.of("\0", " ", "{", "[]", "null", "{\"method\":{}}", "[".repeat(4_000), "GET / HTTP/1.1")
                .forEach(line -> {
                    RejectingLink link = new RejectingLink();
                    LineDialog dialog = family().protocol().open(link);

                    dialog.onLine(line);

                    assertThat(link.logins).isEmpty();
                    assertThat(link.stopped)
                            .as("reported or closed after: %s", line)
                            .isTrue();
                });
    }

    private static final class RejectingLink implements MinerLink {
        static final String REASON = "this pool is private";

        final List<String> logins = new ArrayList<>();
        final List<String> sent = new ArrayList<>();
        boolean stopped;

        @Override
        public Optional<String> login(String user, String password, String userAgent) {
            logins.add(user);
            return Optional.of(REASON);
        }

        @Override
        public void submit(long jobNumber, byte[] answer, Consumer<ShareVerdict> onVerdict) {
            onVerdict.accept(ShareVerdict.UNAUTHORIZED);
        }

        @Override
        public void send(String line) {
            sent.add(line);
        }

        @Override
        public void reportMalformed() {
            stopped = true;
        }

        @Override
        public void close() {
            stopped = true;
        }
    }
}
