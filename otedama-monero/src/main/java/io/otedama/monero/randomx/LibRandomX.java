package io.otedama.monero.randomx;

import com.sun.jna.FunctionMapper;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import io.otedama.error.ConfigurationException;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The C functions of {@code randomx.h}, bound by JNA's direct mapping on a 64-bit JVM. {@code allocCache} is {@code
 * randomx_alloc_cache}, and so on. Call {@link #load} first.
 */
final class LibRandomX {
    static final int FULL_MEMORY = 4;
    static final int JIT = 8;

    /** Never maps JIT pages as writable and executable at once, at no measurable cost. */
    static final int SECURE = 16;

    private static boolean loaded;

    private LibRandomX() {}

    /**
     * Binds the library, once per JVM.
     *
     * @param library a path, or a name such as {@code randomx} to search the system's library path for
     * @throws ConfigurationException if it cannot be loaded
     */
    static synchronized void load(String library) {
        if (!loaded) {
            initialiseJna();
            Native.register(LibRandomX.class, find(library));
            loaded = true;
        }
    }

    /**
     * Initialises JNA separately. It first unpacks a native library of its own, and a failure there would look like a
     * missing RandomX library.
     */
    private static void initialiseJna() {
        try {
            var unused = Native.POINTER_SIZE;
        } catch (LinkageError e) {
            ConfigurationException unusable = new ConfigurationException(
                    "family",
                    "JNA, through which RandomX is called, cannot unpack and load its native library",
                    "Start Java with -Djna.tmpdir=DIRECTORY, naming one that this user may write to and that is not"
                            + " mounted noexec");
            unusable.addSuppressed(e);
            throw unusable;
        }
    }

    static NativeLibrary find(String library) {
        FunctionMapper snakeCase = (lib, method) ->
                "randomx_" + method.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
        try {
            NativeLibrary found = NativeLibrary.getInstance(library, Map.of(Library.OPTION_FUNCTION_MAPPER, snakeCase));
            found.getFunction("randomx_get_flags");
            return found;
        } catch (UnsatisfiedLinkError e) {
            ConfigurationException missing = new ConfigurationException(
                    "family",
                    "the RandomX library '" + library + "' cannot be loaded",
                    "Install it (Debian and Ubuntu: apt-get install librandomx0), or give its path as in"
                            + " monero:library=/usr/local/lib/librandomx.so");
            missing.addSuppressed(e);
            throw missing;
        }
    }

    static native int getFlags();

    static native @Nullable Pointer allocCache(int flags);

    static native void initCache(Pointer cache, byte[] key, long keySize);

    static native void releaseCache(Pointer cache);

    static native @Nullable Pointer allocDataset(int flags);

    static native NativeLong datasetItemCount();

    static native void initDataset(Pointer dataset, Pointer cache, NativeLong startItem, NativeLong itemCount);

    static native void releaseDataset(Pointer dataset);

    static native @Nullable Pointer createVm(int flags, @Nullable Pointer cache, @Nullable Pointer dataset);

    static native void destroyVm(Pointer vm);

    static native void calculateHash(Pointer vm, byte[] input, long inputSize, byte[] output);
}
