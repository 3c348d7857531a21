package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.ledger.Ledger;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordType.Money;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new journal record is applied and printed, and one that moves money cannot bypass the switches that explain it. */
@Tag(Tags.SLOW)
class RecordChecklistTest {
    private static final Path ROOT = SourceTree.ofRepository().root();
    private static final String BY_TYPE = "record.type()";
    private static final String BY_MONEY = "record.type().money()";

    /** With another type's constant, a record would be read in that type's layout. */
    @Test
    void everyTypeHasItsOwnCodeAndItsOwnMoneyConstant() {
        for (RecordType type : RecordType.values()) {
            assertThat(RecordType.of(type.code())).isEqualTo(type);
            assertThat(type.money().name()).isIn("NONE", type.name());
        }
        assertThat(RecordType.values()).extracting(RecordType::money).contains(Money.values());
    }

    /** Unlike Error Prone, this also runs without lint. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "accounting/Accounting",
                "history/FeedEntries",
                "history/RecordSubject",
                "history/StatementEntries",
                "history/StoreProjection",
                "payment/context/PaymentJournal"
            })
    void everyMoneyRecordHasACase(String file) {
        assertThat(labels(core(file), BY_MONEY)).containsExactlyInAnyOrderElementsOf(names(Money.values()));
    }

    @Test
    void aNewRecordWithoutMoneyIsAppliedWhereItCannotPost() {
        List<String> inLedger = labels(core("accounting/Accounting"), BY_TYPE);
        List<String> inRegistry = labels(core("registry/Registry"), BY_TYPE);

        assertThat(inLedger)
                .as("A record that posts needs a constant in RecordType.Money, and others belong in Registry. Add one"
                        + " here only if later postings depend on it")
                .containsExactlyInAnyOrder(
                        "BOOT WORKER JOB PAYOUT_SCRIPT SPLIT SNAPSHOT PAYMENT_NOTE ACCOUNT REGION_BATCH REGION_NOTE default"
                                .split(" "));
        assertThat(Stream.of(RecordType.values())
                        .filter(type -> type.money() == Money.NONE)
                        .filter(type -> !inLedger.contains(type.name()) && !inRegistry.contains(type.name())))
                .as("Records without a case in Accounting or Registry")
                .containsExactly(RecordType.SHARE, RecordType.MERGED, RecordType.TARGET);
        assertThat(MainClasses.ALL.get(Ledger.class).getDirectDependenciesToSelf())
                .extracting(use -> use.getOriginClass().getPackageName())
                .contains("io.otedama.accounting")
                .doesNotContain("io.otedama.registry");
    }

    @Test
    void everyRecordIsPrinted() {
        Path fields = ROOT.resolve("otedama-pool/src/main/java/io/otedama/pool/data/text/RecordFields.java");

        assertThat(labels(fields, BY_TYPE)).containsExactlyInAnyOrderElementsOf(names(RecordType.values()));
    }

    private static Path core(String file) {
        return ROOT.resolve("otedama-core/src/main/java/io/otedama/" + file + ".java");
    }

    private static List<String> names(Enum<?>[] constants) {
        return Stream.of(constants).map(Enum::name).toList();
    }

    /** Returns the labels of a file's first switch over an expression. Their indentation tells them from nested ones. */
    private static List<String> labels(Path file, String selector) {
        MatchResult block = Pattern.compile(
                        "(?ms)^( +)(?:return )?switch \\(" + Pattern.quote(selector) + "\\).*?^\\1}")
                .matcher(SourceTree.read(file))
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " has no switch over " + selector));
        return Pattern.compile("(?m)^" + block.group(1) + " {4}(?:case )?(\\w[\\w,\\s]*) ->")
                .matcher(block.group())
                .results()
                .flatMap(rule -> Stream.of(rule.group(1).split(",\\s+")))
                .toList();
    }
}
