package io.otedama.p2p.sim;

import io.otedama.chain.Hex;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.link.Signer;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.SignedRecord;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.jspecify.annotations.Nullable;

/** One simulated pool: its key, its address and the context in which its protocol runs. */
public final class SimulatedPool implements ProtocolContext, Signer {
    /** The port on which every simulated pool listens. */
    public static final int PORT = 3340;

    private final Simulation simulation;
    private final Ed25519PrivateKeyParameters secret;
    private final PeerKey key;
    private final RandomGenerator random;
    private Contact contact;
    private int generation; // Changes on each start and stop, which cancels the tasks scheduled earlier.
    private @Nullable BiConsumer<Contact, LinkMessage> handler;

    SimulatedPool(Simulation simulation, byte[] seed, String host, RandomGenerator random) {
        this.simulation = simulation;
        this.secret = new Ed25519PrivateKeyParameters(seed, 0);
        this.key = new PeerKey(Hex.encode(secret.generatePublicKey().getEncoded()));
        this.random = random;
        this.contact = new Contact(key, host, PORT);
    }

    /** Starts the pool. The handler receives the messages that are sent to it. */
    public void start(BiConsumer<Contact, LinkMessage> handler) {
        generation++;
        this.handler = handler;
    }

    /** Stops the pool. Its scheduled tasks are cancelled, and messages sent to it are lost. */
    public void stop() {
        generation++;
        handler = null;
    }

    public boolean isRunning() {
        return handler != null;
    }

    /** Returns the address on which the pool currently listens. */
    public Contact contact() {
        return contact;
    }

    /** Moves the pool to a new address; the old one no longer responds. */
    public void move() {
        contact = new Contact(key, simulation.randomHost(), PORT);
    }

    @Override
    public PeerKey key() {
        return key;
    }

    @Override
    public SignedRecord sign(int kind, byte[] body) {
        return SignedRecord.of(kind, body, secret);
    }

    @Override
    public long nowMs() {
        return simulation.nowMs();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void scheduleAfter(long delayMs, Runnable task) {
        int scheduledGeneration = generation;
        simulation.after(delayMs, () -> {
            if (generation == scheduledGeneration) {
                task.run();
            }
        });
    }

    @Override
    public void send(Contact to, LinkMessage message) {
        simulation.deliver(this, to, message);
    }

    void receive(Contact from, LinkMessage message) {
        if (handler != null) {
            handler.accept(from, message);
        }
    }
}
