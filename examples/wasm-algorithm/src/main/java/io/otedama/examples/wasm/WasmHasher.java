package io.otedama.examples.wasm;

import com.dylibso.chicory.runtime.ByteArrayMemory;
import com.dylibso.chicory.runtime.ExportFunction;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Memory;
import com.dylibso.chicory.wasm.ChicoryException;
import com.dylibso.chicory.wasm.types.MemoryLimits;
import io.otedama.chain.BlockHeader;
import io.otedama.pow.PowHasher;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hashes with one instance of a WebAssembly module, whose memory gets one extra page for the header and the hash. Not
 * thread-safe.
 */
final class WasmHasher implements PowHasher {
    static final String FUNCTION = "hash";

    /** The memory limit, in pages of 64 KiB. */
    static final int MAX_PAGES = 1_024;

    private static final int HASH_BYTES = 32;
    private static final Logger LOG = LoggerFactory.getLogger(WasmHasher.class);

    private final String name;
    private final Supplier<Instance> instances;
    private final TimeLimit limit = new TimeLimit();
    private Memory memory;
    private ExportFunction function;
    private int headerAddress;

    /**
     * Creates a hasher.
     *
     * @param instances supplies new module instances, whose memory comes from {@link #memory}
     */
    WasmHasher(String name, Supplier<Instance> instances) {
        this.name = name;
        this.instances = instances;
        Instance instance = instances.get();
        this.memory = instance.memory();
        this.function = instance.export(FUNCTION);
        this.headerAddress = memory.grow(1) * Memory.PAGE_SIZE;
    }

    /** Creates a module's memory, capped at {@code MAX_PAGES} regardless of what the module requests. */
    static Memory memory(MemoryLimits requested) {
        return new ByteArrayMemory(
                new MemoryLimits(requested.initialPages(), Math.min(MAX_PAGES, requested.maximumPages())));
    }

    @Override
    public void hash(byte[] header, int headerOffset, byte[] out, int outOffset) {
        PowHasher.requireRanges(header, headerOffset, out, outOffset);
        String fault = tryToHash(header, headerOffset, out, outOffset);
        if (!fault.isEmpty()) {
            LOG.error("WebAssembly algorithm {} {}; the share is treated as not meeting its target", name, fault);
            for (int i = 0; i < HASH_BYTES; i++) {
                out[outOffset + i] = -1; // An all-ones hash meets no target.
            }
        }
    }

    /**
     * Computes a hash. Returns a description of the failure, or an empty string on success. After a failure, the next
     * hash starts with fresh memory.
     */
    String tryToHash(byte[] header, int headerOffset, byte[] out, int outOffset) {
        // An interrupt from elsewhere is no reason to reject a share, so the hash is retried.
        boolean isInterrupted = false;
        String fault;
        do {
            isInterrupted |= Thread.interrupted();
            fault = hashOnce(header, headerOffset, out, outOffset);
        } while (!fault.isEmpty() && Thread.currentThread().isInterrupted());
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return fault;
    }

    private String hashOnce(byte[] header, int headerOffset, byte[] out, int outOffset) {
        String fault = "";
        limit.start();
        try {
            memory.write(headerAddress, header, headerOffset, BlockHeader.BYTES);
            function.apply(headerAddress, headerAddress + BlockHeader.BYTES);
            for (int i = 0; i < HASH_BYTES; i++) {
                out[outOffset + i] = memory.read(headerAddress + BlockHeader.BYTES + i);
            }
        } catch (ChicoryException | StackOverflowError | IndexOutOfBoundsException e) {
            fault = "fails: " + e;
        }
        if (limit.stop()) {
            fault = "takes longer than a second";
        }
        if (!fault.isEmpty()) {
            Instance instance = instances.get();
            memory = instance.memory();
            function = instance.export(FUNCTION);
            headerAddress = memory.grow(1) * Memory.PAGE_SIZE;
        }
        return fault;
    }
}
