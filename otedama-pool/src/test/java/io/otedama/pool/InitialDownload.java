package io.otedama.pool;

import io.otedama.node.regtest.RegtestServer;

/** Makes a regtest node report a download that does not advance, until its faults are cleared. */
final class InitialDownload {
    private static final int CALLS = 5_000;

    private InitialDownload() {}

    static void begin(RegtestServer node) {
        node.failCalls("getblocktemplate", CALLS, -10, "Bitcoin Core is in initial sync and waiting for blocks...");
        node.fakeAnswers("getblockchaininfo", CALLS, """
                {"chain": "regtest", "blocks": %d, "headers": 100000, "bestblockhash": "%s", "initialblockdownload": true}
                """.formatted(
                        node.chain().height(), node.chain().tip().hash()));
    }
}
