package io.otedama.stratum.v2.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactionsSuccess;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetExtranoncePrefix;
import io.otedama.stratum.v2.message.MiningMessages.SetGroupChannel;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the boundary values of lengths, counts and optional fields. */
class MessageLimitsTest {
    private static final byte[] NONE = {};

    private final FrameWriter out = new FrameWriter();

    private static List<Hash256> hashes(int count) {
        return Collections.nCopies(count, Hash256.ZERO);
    }

    /** Decodes the message that was just written. */
    private <M extends Message> M read(Class<M> message) throws FrameException {
        MessageType type =
                MessageType.require(FrameHeader.extensionType(out.array(), 0), FrameHeader.messageType(out.array(), 0));
        M read = new MessageReader()
                .wrap(type, out.array(), FrameHeader.BYTES, out.length() - FrameHeader.BYTES)
                .read(message);
        out.reset();
        return read;
    }

    private static void assertMalformed(MessageType type, String payload, String... words) {
        byte[] bytes = Hex.decode(payload);
        assertThatExceptionOfType(FrameException.class)
                .isThrownBy(() -> MessageRoundTripTest.reencode(type, bytes, 0, bytes.length))
                .satisfies(error -> assertThat(error.getMessage()).contains(words));
    }

    @Test
    void anExtranoncePrefixHasUpTo32Bytes() throws FrameException {
        new SetExtranoncePrefix(1, new byte[32]).encode(out);
        assertThat(read(SetExtranoncePrefix.class).extranoncePrefix()).hasSize(32);
        new SetExtranoncePrefix(1, NONE).encode(out);
        assertThat(read(SetExtranoncePrefix.class).extranoncePrefix()).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> new SetExtranoncePrefix(1, new byte[33]).encode(out));
        assertMalformed(
                MessageType.SET_EXTRANONCE_PREFIX,
                "01000000" + "21" + "00".repeat(33),
                "SetExtranoncePrefix.extranonce_prefix",
                "at most 32",
                "33");
    }

    @Test
    void aMerklePathHasUpTo255Nodes() throws FrameException {
        new NewExtendedMiningJob(1, 2, 3, 4, false, hashes(255), new byte[65_535], NONE).encode(out);
        NewExtendedMiningJob job = read(NewExtendedMiningJob.class);
        assertThat(job.merklePath()).hasSize(255);
        assertThat(job.coinbaseTxPrefix()).hasSize(65_535);
        assertThat(job.coinbaseTxSuffix()).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new NewExtendedMiningJob(1, 2, 3, 4, false, hashes(256), NONE, NONE).encode(out));
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new NewExtendedMiningJob(1, 2, 3, 4, false, hashes(0), NONE, new byte[65_536]).encode(out));
    }

    @Test
    void longSequencesHaveUpTo65535Elements() throws FrameException {
        new SetGroupChannel(1, new long[65_535]).encode(out);
        assertThat(read(SetGroupChannel.class).channelIds()).hasSize(65_535);
        assertThatIllegalArgumentException().isThrownBy(() -> new SetGroupChannel(1, new long[65_536]).encode(out));

        new DeclareMiningJob(1, new byte[255], 1, NONE, NONE, hashes(65_535), NONE).encode(out);
        assertThat(read(DeclareMiningJob.class).wtxidList()).isEqualTo(hashes(65_535));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new DeclareMiningJob(1, new byte[256], 1, NONE, NONE, hashes(0), NONE).encode(out));
    }

    @Test
    void transactionCountOrLengthBeyondThePayloadIsMalformed() throws FrameException {
        new ProvideMissingTransactionsSuccess(1, Collections.nCopies(65_535, NONE)).encode(out);
        assertThat(read(ProvideMissingTransactionsSuccess.class).transactionList())
                .hasSize(65_535);
        assertMalformed(
                MessageType.PROVIDE_MISSING_TRANSACTIONS_SUCCESS, "01000000" + "ffff" + "000000", "transaction_list");
        assertMalformed(
                MessageType.PROVIDE_MISSING_TRANSACTIONS_SUCCESS,
                "01000000" + "0100" + "ffffff" + "00",
                "transaction_list",
                "16777215 bytes");
    }

    @Test
    void aCoinbasePrefixHasUpTo8Bytes() throws FrameException {
        new NewTemplate(1, true, 2, 3, new byte[8], 4, 5, 6, NONE, 7, hashes(0)).encode(out);
        assertThat(read(NewTemplate.class).coinbasePrefix()).hasSize(8);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new NewTemplate(1, true, 2, 3, new byte[9], 4, 5, 6, NONE, 7, hashes(0)).encode(out));
        assertMalformed(
                MessageType.NEW_TEMPLATE,
                "00".repeat(17) + "09" + "00".repeat(60),
                "NewTemplate.coinbase_prefix",
                "at most 8");
    }

    @Test
    void optionLengthMustBeZeroOrOne() throws FrameException {
        new NewMiningJob(1, 2, 0, 4, Hash256.ZERO).encode(out);
        assertThat(read(NewMiningJob.class).minNtime()).isZero();
        new NewMiningJob(1, 2, FrameWriter.ABSENT, 4, Hash256.ZERO).encode(out);
        assertThat(read(NewMiningJob.class).minNtime()).isEqualTo(FrameWriter.ABSENT);
        assertMalformed(
                MessageType.NEW_MINING_JOB,
                "00".repeat(8) + "02" + "00".repeat(60),
                "NewMiningJob.min_ntime",
                "found 2");
    }

    @Test
    void decodedTextIsSanitizedForLogging() throws FrameException {
        byte[] payload = Hex.decode("00000000" + "03" + "610a62");
        MessageReader reader = new MessageReader().wrap(MessageType.SETUP_CONNECTION_ERROR, payload, 0, payload.length);
        assertThat(reader.read(SetupConnectionError.class).errorCode()).isEqualTo("a\uFFFDb");
    }

    @Test
    void rejectsUnknownTypesAndIgnoresTheChannelBit() throws FrameException {
        assertThat(MessageType.require(0x8000, 0x1a)).isEqualTo(MessageType.SUBMIT_SHARES_STANDARD);
        assertThat(MessageType.find(0x0000, 0x1a)).isEqualTo(MessageType.SUBMIT_SHARES_STANDARD);
        assertThat(MessageType.find(0x0001, 0x02)).isEqualTo(MessageType.REQUEST_EXTENSIONS_ERROR);
        assertThat(MessageType.find(0x8000, 0x1e)).isNull();
        assertThat(MessageType.find(0x7fff, 0x01)).isNull();
        assertThat(MessageType.require(0, 0x1a)).isEqualTo(MessageType.SUBMIT_SHARES_STANDARD);
        assertThat(MessageType.require(0x8000, 0x25)).isEqualTo(MessageType.SET_GROUP_CHANNEL);
        assertThatExceptionOfType(FrameException.class)
                .isThrownBy(() -> MessageType.require(0x8000, 0x1e))
                .withMessageContaining("0x1e");
    }
}
