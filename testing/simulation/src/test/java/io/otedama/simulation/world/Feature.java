package io.otedama.simulation.world;

/**
 * One aspect of a pool. To join the simulation, a feature makes its choices and then, in any combination:
 *
 * <ul>
 *   <li>adds its {@linkplain World#settings settings} and starts the outside programs that they name;
 *   <li>{@linkplain World#addFault offers faults} for the history, each with the issues that it {@linkplain Excuses
 *       excuses};
 *   <li>teaches the {@link Operator} its remedies;
 *   <li>tells the {@linkplain World#oracle oracle} what miners earn through it.
 * </ul>
 */
public interface Feature {
    /** Runs before the pool first starts. */
    void install(World world);
}
