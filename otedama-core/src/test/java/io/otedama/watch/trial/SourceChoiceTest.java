package io.otedama.watch.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.spi.RedundantTemplates;
import io.otedama.spi.TrialStatus.Verdict;
import io.otedama.testkit.FakeNode;
import io.otedama.watch.trial.SourceChoice.Outcome;
import io.otedama.watch.trial.Trial.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each word holds the three nodes' verdicts on one node's template: y, n or ?, and then $ if it claims too little. */
class SourceChoiceTest implements RedundantTemplates {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final Map<Character, Verdict> VERDICTS =
            Map.of('y', Verdict.ACCEPTED, 'n', Verdict.REJECTED, '?', Verdict.INCONCLUSIVE);

    private String words = "";
    private String avoided = "";
    private final SourceChoice choice =
            new SourceChoice(this, template -> parse(words.split(" ", -1)[template.height() - 1]));

    private static Verdicts parse(String word) {
        return new Verdicts(
                IntStream.range(0, 3)
                        .mapToObj(i -> new Response(NODES.get(i), VERDICTS.get(word.charAt(i)), ""))
                        .toList(),
                word.substring(3));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "invalid template,                nnn yyy yyy,    MOVED,     a",
        "underpaying template,            yyy$ yyy yyy,   MOVED,     a",
        "outdated node,                   ynn yyy yyy,    MOVED,     a",
        "first standby underpays,         nnn yyy$ yyy,   MOVED,     ab",
        "first standby is not verified,   nnn ??? yyy,    MOVED,     ab",
        "invalid beside a broken judge,   nnn yyn yyn,    MOVED,     a",
        "fault in the coinbase,           yyy yyy yyy,    STAYED,    ''",
        "broken judge,                    yyn yyn yyn,    STAYED,    ''",
        "broken judge times out,          yyn yy? ???,    STAYED,    ''",
        "incompatible rules,              ynn nyy nyy,    STAYED,    ''",
        "no valid source,                 nnn nnn nnn,    STAYED,    ''",
        "new tip,                         ??? yyy yyy,    UNDECIDED, ''",
        "standby on another tip,          n?n ?y? n?n,    UNDECIDED, ''",
        "standby without a verdict,       nnn ??? nnn,    UNDECIDED, ''"
    })
    void movesOnlyToASourceThatIsProvedBetter(String name, String verdicts, Outcome outcome, String expected) {
        words = verdicts;
        assertThat(choice.leave("a")).as(name).isEqualTo(outcome);
        assertThat(avoided).isEqualTo(expected);
    }

    @Test
    void returnsAfterThreePassesInARow() {
        words = "nnn yyy yyy";
        choice.leave("a");
        for (String word : List.of("yyy", "yyy", "nnn", "yyy", "???", "yyy", "yyy")) {
            assertThat(avoided).isEqualTo("a");
            words = word;
            choice.retryAvoided(parse("yyy"));
        }
        assertThat(avoided).isEmpty();
    }

    @Test
    void returnsAtOnceIfTheStandbyFailsInstead() {
        words = "nnn yyy yyy";
        choice.leave("a");
        words = "yyy nnn nnn";
        assertThat(choice.leave("b")).isEqualTo(Outcome.MOVED);
        assertThat(avoided).isEqualTo("b");
    }

    @Override
    public List<String> sources() {
        return NODES;
    }

    @Override
    public Optional<BlockTemplate> templateOf(String source) {
        return Optional.of(new FakeNode(FakeNode.HARD_BITS).template(NODES.indexOf(source) + 1, Hash256.ZERO));
    }

    @Override
    public void avoid(Map<String, String> reasons) {
        avoided = String.join("", new TreeSet<>(reasons.keySet()));
    }
}
