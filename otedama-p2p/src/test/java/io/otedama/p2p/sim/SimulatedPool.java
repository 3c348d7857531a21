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

    private final Simulation world;
    private final Ed25519PrivateKeyParameters secret;
    private final PeerKey key;
    private final RandomGenerator random;
    private Contact contact;
    private int life; // Changes on each start and stop, which cancels the tasks scheduled earlier.
    private @Nullable BiConsumer<Contact, LinkMessage> protocol;

    SimulatedPool(Simulation world, byte[] seed, String host, RandomGenerator random) {
        this.world = world;
        this.secret = new Ed25519PrivateKeyParameters(seed, 0);
        this.key = new PeerKey(Hex.encode(secret.generatePublicKey().getEncoded()));
        this.random = random;
        this.contact = new Contact(key, host, PORT);
    }

    /** Starts the pool. The handler receives the messages that are sent to it. */
    public void start(BiConsumer<Contact, LinkMessage> messages) {
        life++;
        protocol = messages;
    }

    /** Stops the pool. Its scheduled tasks are cancelled, and messages sent to it are lost. */
    public void stop() {
        life++;
        protocol = null;
    }

    public boolean isRunning() {
        return protocol != null;
    }

    /** Returns the address on which the pool currently listens. */
    public Contact contact() {
        return contact;
    }

    /** Moves the pool to a new address; the old one no longer responds. */
    public void move() {
        contact = new Contact(key, world.freeHost(), PORT);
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
        return world.nowMs();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void scheduleAfter(long delayMs, Runnable task) {
        int planned = life;
        world.after(delayMs, () -> {
            if (life == planned) {
                task.run();
            }
        });
    }

    @Override
    public void send(Contact to, LinkMessage message) {
        world.deliver(this, to, message);
    }

    void hear(Contact from, LinkMessage message) {
        if (protocol != null) {
            protocol.accept(from, message);
        }
    }
}
