package io.otedama.internal;

import io.otedama.error.NodeException;

/** Thrown if a daemon's response lacks a field or has an invalid value. Neither retrying nor a setting will fix it. */
public final class MalformedResponseException extends NodeException {
    private static final long serialVersionUID = 1L;

    public MalformedResponseException(String problem, String remedy) {
        super(problem, remedy, null);
    }
}
