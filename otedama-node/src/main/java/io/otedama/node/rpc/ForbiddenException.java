package io.otedama.node.rpc;

import io.otedama.error.NodeException;

/**
 * The node lives and does not let us (HTTP 403): its {@code rpcwhitelist} leaves the method out for this user, or its
 * {@code rpcallowip} leaves out this machine.
 */
public class ForbiddenException extends NodeException {
    private static final long serialVersionUID = 1L;

    ForbiddenException(String message) {
        super(message, "Allow it there", null);
    }
}
