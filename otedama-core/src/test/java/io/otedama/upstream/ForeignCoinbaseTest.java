package io.otedama.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import io.otedama.spi.UpstreamJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the coinbase layouts and sizes that other pools send. */
class ForeignCoinbaseTest extends SourceFixture {

    /** A version, and one input at height 840,001. */
    private static final String INPUT = "01000000" + "01" + "00".repeat(32) + "ffffffff" + "040341d10c" + "ffffffff";

    private static final String PAYMENT = "e803000000000000" + "16" + Hex.encode(ScriptedUpstream.PAYEE);
    private static final String NO_VALUE = "0000000000000000";
    private static final String LOCK_TIME = "00000000";

    private UpstreamJob job(String prefix, String suffix) {
        UpstreamJob usual = a.job(true);
        return new UpstreamJob(
                usual.header(),
                Hex.decode(prefix),
                8,
                Hex.decode(suffix),
                usual.merkleBranch(),
                usual.versionMask(),
                usual.target(),
                true,
                usual.submitter());
    }

    private ForeignCoinbase read(String prefix, String suffix) {
        return ForeignCoinbase.read(job(prefix, suffix), ScriptedUpstream.PAYEE);
    }

    /** DATUM Gateway puts the extranonce there. */
    @Test
    void extranonceMayBeInScriptOfZeroValueOutput() {
        ForeignCoinbase expected = new ForeignCoinbase(840_001, 1_000, 1_000);

        assertThat(read(INPUT + "02" + NO_VALUE + "0a6a08", PAYMENT + LOCK_TIME))
                .isEqualTo(expected);
        assertThat(read(INPUT + "02" + PAYMENT + NO_VALUE + "0a6a08", LOCK_TIME))
                .isEqualTo(expected);
    }

    @Test
    void onlyHeightIsKnownIfExtranonceCouldChangeAPayment() {
        ForeignCoinbase heightOnly = new ForeignCoinbase(840_001, 0, 0);

        assertThat(read(INPUT + "02" + PAYMENT + "0100000000000000" + "0a6a08", LOCK_TIME))
                .as("in the script of an output with value")
                .isEqualTo(heightOnly);
        assertThat(read(INPUT + "02" + PAYMENT, "016a" + LOCK_TIME))
                .as("in a value")
                .isEqualTo(heightOnly);
        assertThat(read(INPUT + "03" + PAYMENT + NO_VALUE + "066a04", "00000000" + "016a" + LOCK_TIME))
                .as("across the end of a script")
                .isEqualTo(heightOnly);
    }

    @ParameterizedTest
    @CsvSource({
        "Antminer S19j Pro, 758, true",
        "Antminer S19j Pro, 759, false",
        "unlisted firmware, 758, true",
        "NiceHash/1.0.0, 501, false"
    })
    void stockAntminersAcceptLargestCoinbaseThatDatumBuildsForThem(String userAgent, int bytes, boolean accepted) {
        start(primaryAndBackup());
        a.listener.onJob(job(INPUT, "00".repeat(bytes - INPUT.length() / 2 - 8)));
        advanceSeconds(1);

        assertThat(session(userAgent).refusalOf(newestJob()) == null).isEqualTo(accepted);
        assertThat(newestJob().variants().get(0).clientClass().maxCoinbaseBytes())
                .isEqualTo(bytes > 758 ? 2_250 : 750);
    }
}
