package io.otedama.stratum.v2.message;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.ChannelEndpointChanged;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetExtranoncePrefix;
import io.otedama.stratum.v2.message.MiningMessages.SetGroupChannel;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesStandard;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.TemplateMessages.CoinbaseOutputConstraints;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import io.otedama.stratum.v2.message.TemplateMessages.TransactionDataRequest;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The field values that the test vectors describe, as message objects. */
final class VectorValues {
    static final Map<String, Message> BY_NAME = new HashMap<>();

    private static final Target DIFFICULTY_256 =
            Target.of(BigInteger.valueOf(0xffff).shiftLeft(200));
    private static final Hash256 COUNTING =
            Hash256.ofInternal(Hex.decode("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"));
    private static final long NTIME = 1_700_000_000L;
    private static final long VERSION = 0x20000000L;

    static {
        setup();
        channels();
        jobs();
        shares();
        others();
    }

    private VectorValues() {}

    private static byte[] hex(String text) {
        return Hex.decode(text);
    }

    private static void setup() {
        BY_NAME.put(
                "SetupConnection",
                new SetupConnection(
                        Protocol.MINING,
                        Protocol.VERSION,
                        Protocol.VERSION,
                        SetupFlags.REQUIRES_STANDARD_JOBS | SetupFlags.REQUIRES_VERSION_ROLLING,
                        "pool.test",
                        34254,
                        "Otedama",
                        "t1",
                        "f1",
                        "d1"));
        BY_NAME.put("SetupConnection.Success", new SetupConnectionSuccess(2, SetupFlags.REQUIRES_EXTENDED_CHANNELS));
        BY_NAME.put(
                "SetupConnection.Error",
                new SetupConnectionError(SetupFlags.REQUIRES_VERSION_ROLLING, ErrorCodes.UNSUPPORTED_FEATURE_FLAGS));
        BY_NAME.put("ChannelEndpointChanged", new ChannelEndpointChanged(7));
        BY_NAME.put("Reconnect", new Reconnect("", 0));
    }

    private static void channels() {
        BY_NAME.put("OpenStandardMiningChannel", new OpenStandardMiningChannel(1, "u.w", 1e12f, Target.MAX));
        BY_NAME.put(
                "OpenStandardMiningChannel.Success",
                new OpenStandardMiningChannelSuccess(1, 2, Target.DIFFICULTY_1, hex("0000000000000001"), 1));
        BY_NAME.put("OpenExtendedMiningChannel", new OpenExtendedMiningChannel(1, "u.w", 1e12f, Target.MAX, 8));
        BY_NAME.put(
                "OpenExtendedMiningChannel.Success",
                new OpenExtendedMiningChannelSuccess(1, 2, Target.DIFFICULTY_1, 8, hex("01020304"), 1));
        BY_NAME.put("OpenMiningChannel.Error", new OpenMiningChannelError(1, ErrorCodes.UNKNOWN_USER));
        BY_NAME.put("UpdateChannel", new UpdateChannel(2, 5e11f, Target.MAX));
        BY_NAME.put("CloseChannel", new CloseChannel(2, "bye"));
        BY_NAME.put("SetExtranoncePrefix", new SetExtranoncePrefix(2, hex("0a0b")));
        BY_NAME.put("SetGroupChannel", new SetGroupChannel(1, new long[] {2, 3}));
    }

    private static void jobs() {
        BY_NAME.put("NewMiningJob", new NewMiningJob(2, 9, FrameWriter.ABSENT, VERSION, COUNTING));
        BY_NAME.put("NewMiningJob 10", new NewMiningJob(2, 10, NTIME, VERSION, COUNTING));
        BY_NAME.put(
                "NewExtendedMiningJob",
                new NewExtendedMiningJob(
                        1, 3, FrameWriter.ABSENT, VERSION, true, List.of(COUNTING), hex("aabb"), hex("cc")));
        BY_NAME.put("SetNewPrevHash", new SetNewPrevHash(1, 3, COUNTING, NTIME, 0x1d00ffff));
        BY_NAME.put("SetTarget", new SetTarget(2, DIFFICULTY_256));
    }

    private static void shares() {
        int nonce = 0xdeadbeef; // Negative as an int.
        BY_NAME.put("SubmitSharesStandard", new SubmitSharesStandard(2, 0, 9, nonce, NTIME + 1, VERSION | 0x20));
        BY_NAME.put(
                "SubmitSharesExtended",
                new SubmitSharesExtended(2, 0, 9, nonce, NTIME + 1, VERSION | 0x20, hex("0001020304050607")));
        BY_NAME.put("SubmitShares.Success", new SubmitSharesSuccess(2, 9, 10, 10240));
        BY_NAME.put("SubmitShares.Error", new SubmitSharesError(2, 3, ErrorCodes.STALE_SHARE));
    }

    private static void others() {
        BY_NAME.put("AllocateMiningJobToken", new AllocateMiningJobToken("u", 5));
        BY_NAME.put("CoinbaseOutputConstraints", new CoinbaseOutputConstraints(100, 400));
        BY_NAME.put("RequestTransactionData", new TransactionDataRequest(1));
    }

    /** The payload vectors, by name. */
    static Message payload(String name) {
        return switch (name) {
            case "SetupConnection" ->
                new SetupConnection(
                        Protocol.TEMPLATE_DISTRIBUTION,
                        2,
                        2,
                        1,
                        "0.0.0.0",
                        8545,
                        "Bitmain",
                        "S9i 13.5",
                        "braiins-os-2018-09-22-1-hash",
                        "some-device-uuid");
            case "SetupConnection.Success" -> new SetupConnectionSuccess(2, 3);
            case "SetupConnection.Error" -> new SetupConnectionError(0, ErrorCodes.PROTOCOL_VERSION_MISMATCH);
            case "NewTemplate" -> newTemplate();
            case "SetNewPrevHash" ->
                new TemplateMessages.SetNewPrevHash(
                        2,
                        Hash256.ofInternal(hex("e59a2ef8d4826b89fe637f3b5322c0f167fd2d3dc88ec568a7c2c8ffd8eb8873")),
                        1_661_877_399,
                        0x037fffff,
                        Target.of(BigInteger.valueOf(0x7fffff)));
            default -> throw new AssertionError("no values for " + name);
        };
    }

    private static NewTemplate newTemplate() {
        return new NewTemplate(
                1,
                false,
                0x30000000,
                2,
                hex("03012100"),
                0xffffffff,
                2_100_000_000_000_000L,
                1,
                hex("0100000000000000036a012a"),
                903_387,
                List.of(Hash256.ofInternal(hex("1a6240823de4c8d6aaf826851bdf2b0e8d5acf7c31e8578cff4c394b5a32bd4e"))));
    }
}
