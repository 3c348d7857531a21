package io.otedama.stratum;

import io.otedama.annotation.Internal;
import io.otedama.session.FrontEnd;
import io.otedama.session.FrontEndProvider;
import java.net.InetSocketAddress;

/** Creates the {@link StratumServer} behind {@code Pool.builder().listen(port)}. */
@Internal
public final class StratumProvider implements FrontEndProvider {
    /** Called by {@link java.util.ServiceLoader}. */
    public StratumProvider() {}

    @Override
    public FrontEnd frontEnd(int port) {
        return new StratumServer(
                StratumConfig.builder().listen(new InetSocketAddress(port)).build());
    }
}
