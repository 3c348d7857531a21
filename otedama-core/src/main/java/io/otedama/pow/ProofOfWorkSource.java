package io.otedama.pow;

import java.util.List;

/**
 * A plug-in that supplies several algorithms at run time, for example one per file in a directory. It is discovered
 * through {@link java.util.ServiceLoader} and needs a public no-argument constructor.
 */
public interface ProofOfWorkSource {
    /** Returns the algorithms. Called only at startup, and must return the same ones each time. */
    List<ProofOfWork> algorithms();
}
