package io.otedama.internal;

/**
 * Limits on one RPC response that scale with the heap size, so that a faulty daemon cannot exhaust it. A byte limit
 * alone is not enough: a parsed tree of small objects takes thirty times the size of its text.
 */
public final class ResponseBudget {
    /**
     * A token of a parsed tree takes up to 70 bytes, so a tree stays within about half of the heap. A block template
     * that fits into the heap has fewer tokens.
     */
    public static final long MAX_JSON_TOKENS = Runtime.getRuntime().maxMemory() / 128;

    /** A long string is held in the parser's buffer, as text and in decoded form at the same time. */
    public static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 3;

    public static final String REMEDY =
            "Check that this is the right RPC port. If it is, raise the pool's heap with -Xmx";

    private ResponseBudget() {}
}
