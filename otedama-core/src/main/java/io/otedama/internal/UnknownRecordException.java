package io.otedama.internal;

/** Thrown for a journal record of a type that this version does not know. Any scan of a newer version's journal can meet one. */
public final class UnknownRecordException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public UnknownRecordException(int code) {
        super("unknown record type " + code + ", written by a newer version of Otedama");
    }
}
