package io.otedama.stratum.v2.frame;

/** A {@link FrameCipher} that does not encrypt, for loopback and trusted networks. Stateless and thread-safe. */
public final class PlainCipher implements FrameCipher {
    @Override
    public int overheadBytes() {
        return 0;
    }

    @Override
    public int seal(byte[] plain, int offset, int length, byte[] out, int outOffset) {
        System.arraycopy(plain, offset, out, outOffset, length);
        return length;
    }

    @Override
    public int open(byte[] sealed, int offset, int length, byte[] out, int outOffset) {
        return seal(sealed, offset, length, out, outOffset);
    }
}
