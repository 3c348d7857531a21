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

/** One pool: what its protocol sees of the world, its key and its address. */
public final class SimulatedPool implements ProtocolContext, Signer {
    /** Where every pool listens. */
    public static final int PORT = 3340;

    private final Simulation world;
    private final Ed25519PrivateKeyParameters secret;
    private final PeerKey key;
    private final RandomGenerator random;
    private Contact contact;
    private int life; // of tasks planned in an earlier one nothing is left
    private @Nullable BiConsumer<Contact, LinkMessage> protocol;

    SimulatedPool(Simulation world, byte[] seed, String host, RandomGenerator random) {
        this.world = world;
        this.secret = new Ed25519PrivateKeyParameters(seed, 0);
        this.key = new PeerKey(Hex.encode(secret.generatePublicKey().getEncoded()));
        this.random = random;
        this.contact = new Contact(key, host, PORT);
    }

    /** Begins a life; the protocol hears what is sent to this pool. */
    public void start(BiConsumer<Contact, LinkMessage> messages) {
        life++;
        protocol = messages;
    }

    /** Ends it: nothing that was planned happens any more, and what others send is lost. */
    public void stop() {
        life++;
        protocol = null;
    }

    public boolean isRunning() {
        return protocol != null;
    }

    /** Where it listens now. */
    public Contact contact() {
        return contact;
    }

    /** Another address from now on; the old one does not answer. */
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
    public void after(long delayMs, Runnable task) {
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
