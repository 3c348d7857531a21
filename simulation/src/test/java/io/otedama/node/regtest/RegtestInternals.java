package io.otedama.node.regtest;

import io.otedama.node.regtest.rpc.RpcMethods;
import java.time.Duration;
import java.util.List;

/** Gives the simulation the parts of the regtest chain that are not public. */
public final class RegtestInternals {
    private RegtestInternals() {}

    public static RpcMethods rpcMethods(RegtestChain chain) {
        return new RpcMethods(RegtestServer.methods(chain, Duration.ofMinutes(1)));
    }

    public static RegtestTransaction transaction(List<TxInput> inputs, List<TxOutput> outputs) {
        return new RegtestTransaction(2, inputs, outputs, 0);
    }

    public static byte[] anyoneCanSpend() {
        return Scripts.anyoneCanSpend();
    }

    /** Returns the push of a block height with which a coinbase script begins (BIP 34). */
    public static byte[] heightPush(int height) {
        return Scripts.heightPush(height);
    }
}
