package io.otedama.internal;

import io.otedama.error.NodeException;

/** A daemon's answer lacks a field, or has one that cannot be. Neither waiting nor a setting helps. */
public final class MalformedAnswerException extends NodeException {
    private static final long serialVersionUID = 1L;

    public MalformedAnswerException(String problem, String remedy) {
        super(problem, remedy, null);
    }
}
