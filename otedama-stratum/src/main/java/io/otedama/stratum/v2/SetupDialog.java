package io.otedama.stratum.v2;

import io.otedama.job.CustomJobs;
import io.otedama.job.DeclaredBlocks;
import io.otedama.session.MinerIngress;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import org.jspecify.annotations.Nullable;

/** Waits for SetupConnection, which must come first, and answers it. Event loop only. */
final class SetupDialog implements Dialog {

    private final V2Connection connection;
    private final V2Outbound out;
    private final boolean versionRolling;
    private final @Nullable CustomJobs customJobs;

    SetupDialog(V2Connection connection, V2Outbound out, MinerIngress engine) {
        this.connection = connection;
        this.out = out;
        this.versionRolling = engine.allowsVersionRolling();
        this.customJobs = engine.customJobs();
    }

    @Override
    public boolean mayBeSilent() {
        return false;
    }

    @Override
    public boolean onMessage(MessageReader message) throws FrameException {
        if (message.type() != MessageType.SETUP_CONNECTION) {
            throw new FrameException(message.type().title() + " came before SetupConnection");
        }
        SetupConnection setup = message.read(SetupConnection.class);

        if (setup.minVersion() > Protocol.VERSION || setup.maxVersion() < Protocol.VERSION) {
            refuse(0, ErrorCodes.PROTOCOL_VERSION_MISMATCH);
        } else if (setup.protocol() == Protocol.MINING) {
            mine(setup);
        } else if (setup.protocol() == Protocol.JOB_DECLARATION && customJobs != null) {
            declare(setup.flags(), customJobs);
        } else {
            refuse(0, ErrorCodes.UNSUPPORTED_PROTOCOL);
        }
        return true;
    }

    /** All that are not supported must be named, asked for or not, so that the client knows what to leave out. */
    private static long unsupported(long asked, long known, long possible) {
        return (asked & ~possible) == 0 ? 0 : (asked | known) & ~possible;
    }

    private void mine(SetupConnection setup) {
        long flags = setup.flags();
        long possible = SetupFlags.REQUIRES_STANDARD_JOBS
                | (versionRolling ? SetupFlags.REQUIRES_VERSION_ROLLING : 0)
                | (customJobs == null ? 0 : SetupFlags.REQUIRES_WORK_SELECTION);
        long unsupported = unsupported(flags, SetupFlags.ALL_OF_MINING, possible);
        if (unsupported != 0) {
            refuse(unsupported, ErrorCodes.UNSUPPORTED_FEATURE_FLAGS);
            return;
        }
        boolean ownWork = (flags & SetupFlags.REQUIRES_WORK_SELECTION) != 0;
        out.send(new SetupConnectionSuccess(
                Protocol.VERSION,
                (versionRolling ? 0 : SetupFlags.REQUIRES_FIXED_VERSION)
                        | (ownWork ? SetupFlags.REQUIRES_EXTENDED_CHANNELS : 0)));
        boolean standardJobs = (flags & SetupFlags.REQUIRES_STANDARD_JOBS) != 0;
        connection.mine(setup.vendor() + "/" + setup.hardwareVersion(), standardJobs, ownWork);
    }

    /** Without a node to judge transactions there is the coinbase-only mode, in which no flag is possible. */
    private void declare(long flags, CustomJobs custom) {
        DeclaredBlocks blocks = custom.declaredBlocks();
        long possible = blocks == null ? 0 : SetupFlags.DECLARE_TX_DATA;
        long unsupported = unsupported(flags, SetupFlags.DECLARE_TX_DATA, possible);
        if (unsupported != 0) {
            refuse(unsupported, ErrorCodes.UNSUPPORTED_FEATURE_FLAGS);
            return;
        }
        out.send(new SetupConnectionSuccess(Protocol.VERSION, 0));
        connection.declare(custom, flags == 0 ? null : blocks);
    }

    private void refuse(long flags, String code) {
        out.send(new SetupConnectionError(flags, code));
        connection.drop();
    }
}
