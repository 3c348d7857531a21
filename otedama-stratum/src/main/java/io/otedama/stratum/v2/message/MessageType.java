package io.otedama.stratum.v2.message;

import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import org.jspecify.annotations.Nullable;

/** The supported Stratum V2 message types, with the frame header values of each. */
public enum MessageType {
    SETUP_CONNECTION(0x00, CommonMessages.SetupConnection.class),
    SETUP_CONNECTION_SUCCESS(0x01, CommonMessages.SetupConnectionSuccess.class),
    SETUP_CONNECTION_ERROR(0x02, CommonMessages.SetupConnectionError.class),
    CHANNEL_ENDPOINT_CHANGED(0x03, CommonMessages.ChannelEndpointChanged.class),
    RECONNECT(0x04, CommonMessages.Reconnect.class),
    OPEN_STANDARD_MINING_CHANNEL(0x10, MiningMessages.OpenStandardMiningChannel.class),
    OPEN_STANDARD_MINING_CHANNEL_SUCCESS(0x11, MiningMessages.OpenStandardMiningChannelSuccess.class),
    OPEN_MINING_CHANNEL_ERROR(0x12, MiningMessages.OpenMiningChannelError.class),
    OPEN_EXTENDED_MINING_CHANNEL(0x13, MiningMessages.OpenExtendedMiningChannel.class),
    OPEN_EXTENDED_MINING_CHANNEL_SUCCESS(0x14, MiningMessages.OpenExtendedMiningChannelSuccess.class),
    NEW_MINING_JOB(0x15, MiningMessages.NewMiningJob.class),
    UPDATE_CHANNEL(0x16, MiningMessages.UpdateChannel.class),
    UPDATE_CHANNEL_ERROR(0x17, MiningMessages.UpdateChannelError.class),
    CLOSE_CHANNEL(0x18, MiningMessages.CloseChannel.class),
    SET_EXTRANONCE_PREFIX(0x19, MiningMessages.SetExtranoncePrefix.class),
    SUBMIT_SHARES_STANDARD(0x1a, MiningMessages.SubmitSharesStandard.class),
    SUBMIT_SHARES_EXTENDED(0x1b, MiningMessages.SubmitSharesExtended.class),
    SUBMIT_SHARES_SUCCESS(0x1c, MiningMessages.SubmitSharesSuccess.class),
    SUBMIT_SHARES_ERROR(0x1d, MiningMessages.SubmitSharesError.class),
    NEW_EXTENDED_MINING_JOB(0x1f, MiningMessages.NewExtendedMiningJob.class),
    SET_NEW_PREV_HASH(0x20, MiningMessages.SetNewPrevHash.class),
    SET_TARGET(0x21, MiningMessages.SetTarget.class),
    SET_CUSTOM_MINING_JOB(0x22, MiningMessages.SetCustomMiningJob.class),
    SET_CUSTOM_MINING_JOB_SUCCESS(0x23, MiningMessages.SetCustomMiningJobSuccess.class),
    SET_CUSTOM_MINING_JOB_ERROR(0x24, MiningMessages.SetCustomMiningJobError.class),
    SET_GROUP_CHANNEL(0x25, MiningMessages.SetGroupChannel.class),
    ALLOCATE_MINING_JOB_TOKEN(0x50, DeclarationMessages.AllocateMiningJobToken.class),
    ALLOCATE_MINING_JOB_TOKEN_SUCCESS(0x51, DeclarationMessages.AllocateMiningJobTokenSuccess.class),
    PROVIDE_MISSING_TRANSACTIONS(0x55, DeclarationMessages.ProvideMissingTransactions.class),
    PROVIDE_MISSING_TRANSACTIONS_SUCCESS(0x56, DeclarationMessages.ProvideMissingTransactionsSuccess.class),
    DECLARE_MINING_JOB(0x57, DeclarationMessages.DeclareMiningJob.class),
    DECLARE_MINING_JOB_SUCCESS(0x58, DeclarationMessages.DeclareMiningJobSuccess.class),
    DECLARE_MINING_JOB_ERROR(0x59, DeclarationMessages.DeclareMiningJobError.class),
    PUSH_SOLUTION(0x60, DeclarationMessages.PushSolution.class),
    COINBASE_OUTPUT_CONSTRAINTS(0x70, TemplateMessages.CoinbaseOutputConstraints.class),
    NEW_TEMPLATE(0x71, TemplateMessages.NewTemplate.class),
    TEMPLATE_SET_NEW_PREV_HASH(0x72, TemplateMessages.SetNewPrevHash.class),
    REQUEST_TRANSACTION_DATA(0x73, TemplateMessages.TransactionDataRequest.class),
    REQUEST_TRANSACTION_DATA_SUCCESS(0x74, TemplateMessages.RequestTransactionDataSuccess.class),
    REQUEST_TRANSACTION_DATA_ERROR(0x75, TemplateMessages.RequestTransactionDataError.class),
    SUBMIT_SOLUTION(0x76, TemplateMessages.SubmitSolution.class),
    REQUEST_EXTENSIONS(ExtensionMessages.ID, 0x00, ExtensionMessages.RequestExtensions.class),
    REQUEST_EXTENSIONS_SUCCESS(ExtensionMessages.ID, 0x01, ExtensionMessages.RequestExtensionsSuccess.class),
    REQUEST_EXTENSIONS_ERROR(ExtensionMessages.ID, 0x02, ExtensionMessages.RequestExtensionsError.class);

    private static final int TYPES = 256;
    private static final int EXTENSIONS = 2;
    private static final @Nullable MessageType[][] BY_CODE = new @Nullable MessageType[EXTENSIONS][TYPES];

    static {
        for (MessageType type : values()) {
            BY_CODE[type.extensionId][type.code] = type;
        }
    }

    private final int extensionId;
    private final int code;
    private final Class<? extends Message> message;

    /** True when the payload starts with a channel_id. */
    private final boolean channelBit;

    MessageType(int code, Class<? extends Message> message) {
        this(FrameHeader.CORE, code, message);
    }

    MessageType(int extensionId, int code, Class<? extends Message> message) {
        this.extensionId = extensionId;
        this.code = code;
        this.message = message;
        this.channelBit = message.getRecordComponents()[0].getName().equals("channelId");
    }

    /**
     * Returns the type for a frame header, ignoring the channel bit, or null if it is unknown.
     *
     * @param extensionType with or without the channel bit
     */
    public static @Nullable MessageType find(int extensionType, int messageType) {
        int extension = FrameHeader.extensionId(extensionType);
        return extension < EXTENSIONS ? BY_CODE[extension][messageType] : null;
    }

    /**
     * Returns the type for a frame header. The channel bit is ignored: only proxies need it to route frames, and its
     * required value changed for some messages in May 2026.
     *
     * @throws FrameException if the type is unknown
     */
    public static MessageType require(int extensionType, int messageType) throws FrameException {
        MessageType type = find(extensionType, messageType);
        if (type == null) {
            throw new FrameException("no message 0x" + Integer.toHexString(messageType) + " of extension "
                    + FrameHeader.extensionId(extensionType) + " is known");
        }
        return type;
    }

    /** Returns the record class of this message type. */
    public Class<? extends Message> message() {
        return message;
    }

    /** Returns the name as the specification spells it, such as {@code SubmitShares.Success}. */
    public String title() {
        // The record is named differently because no class name in this project ends in Data.
        return this == REQUEST_TRANSACTION_DATA
                ? "RequestTransactionData"
                : message.getSimpleName().replaceFirst("(Success|Error)$", ".$1");
    }

    /** Starts a frame. */
    public FrameWriter begin(FrameWriter out) {
        return out.begin(extensionId, code, channelBit);
    }
}
