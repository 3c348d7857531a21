package io.otedama.node.notify;

/** Receives {@link TipHint}s. It is called on the notifiers' threads and must not block. */
@FunctionalInterface
public interface TipListener {
    void onTipHint(TipHint hint);
}
