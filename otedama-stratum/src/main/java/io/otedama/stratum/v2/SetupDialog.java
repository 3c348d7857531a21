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

    private final boolean versionRolling;
    private final @Nullable CustomJobs customJobs;

    SetupDialog(V2Connection connection, MinerIngress engine) {
        this.connection = connection;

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

    /** Refuses the setup unless all flags are. All that are not must be named, asked for or not, so that the client knows what to leave out. */
    private boolean supports(long asked, long known, long possible) {
        boolean all = (asked & ~possible) == 0;
        if (!all) {
            refuse((asked | known) & ~possible, ErrorCodes.UNSUPPORTED_FEATURE_FLAGS);
        }
        return all;
    }

    private void mine(SetupConnection setup) {
        long flags = setup.flags();
        long possible = SetupFlags.REQUIRES_STANDARD_JOBS
                | (versionRolling ? SetupFlags.REQUIRES_VERSION_ROLLING : 0)
                | (customJobs == null ? 0 : SetupFlags.REQUIRES_WORK_SELECTION);
        if (!supports(flags, SetupFlags.ALL_OF_MINING, possible)) {
            return;
        }
        boolean ownWork = (flags & SetupFlags.REQUIRES_WORK_SELECTION) != 0;
        connection.out.send(new SetupConnectionSuccess(
                Protocol.VERSION,
                (versionRolling ? 0 : SetupFlags.REQUIRES_FIXED_VERSION)
                        | (ownWork ? SetupFlags.REQUIRES_EXTENDED_CHANNELS : 0)));
        boolean standardJobs = (flags & SetupFlags.REQUIRES_STANDARD_JOBS) != 0;
        connection.mine(setup.vendor() + "/" + setup.hardwareVersion(), standardJobs, ownWork);
    }

    /** Without a node to judge transactions there is the coinbase-only mode, in which no flag is possible. */
    private void declare(long flags, CustomJobs custom) {
        DeclaredBlocks blocks = custom.declaredBlocks();
        if (supports(flags, SetupFlags.DECLARE_TX_DATA, blocks == null ? 0 : SetupFlags.DECLARE_TX_DATA)) {
            connection.out.send(new SetupConnectionSuccess(Protocol.VERSION, 0));
            connection.declare(custom, flags == 0 ? null : blocks);
        }
    }

    private void refuse(long flags, String code) {
        connection.out.send(new SetupConnectionError(flags, code));
        connection.drop();
    }
}
