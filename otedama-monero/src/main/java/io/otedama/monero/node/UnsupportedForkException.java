package io.otedama.monero.node;

import io.otedama.error.NodeException;
import io.otedama.monero.chain.BlockBlob;

/** A daemon's template has a major version whose rules this version of Otedama does not know. */
final class UnsupportedForkException extends NodeException {
    private static final long serialVersionUID = 1L;

    UnsupportedForkException(long version) {
        super(
                "Monero has hard-forked to block version " + version + ", and this pool supports versions up to "
                        + BlockBlob.NEWEST_VERSION + "; mining has stopped",
                "Upgrade Otedama",
                null);
    }
}
