package io.otedama.gateway.http;

import io.otedama.internal.Threads;
import io.otedama.memory.Client;
import io.otedama.memory.Lease;
import java.net.InetAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one HTTP connection. Who pays for it follows its latest request, because a reverse proxy sends the requests of
 * many visitors over one connection. Thread-safe.
 *
 * <pre>
 *   accepted, or a health probe    the reserve, until newer connections need the place
 *   an operator's request          a trusted lease, until the response has been sent
 *   anything else                  a client of the budget, under the visitor's address
 * </pre>
 */
public final class ConnectionMemory {
    /** The most input that a connection may hold in the reserve. */
    private static final long MAX_RESERVED_INPUT_BYTES = 32 << 10;

    private final ConnectionPayers payers;
    private final long priceBytes;
    private final Executor loop;
    private final Runnable closer;

    // Guarded by the lock of the payers.
    private InetAddress address;
    private long inputBytes;
    private long otherBytes;
    private @Nullable Client client;
    private @Nullable Lease lease;
    private boolean isClosed;

    /** Keeps a decision to close one visitor from hitting the next one. */
    private final AtomicInteger payerNumber = new AtomicInteger();

    /** @param closer closes the connection on its {@code loop}, without waiting for the client to read */
    ConnectionMemory(ConnectionPayers payers, InetAddress address, long priceBytes, Executor loop, Runnable closer) {
        this.payers = payers;
        this.address = address;
        this.priceBytes = priceBytes;
        this.loop = loop;
        this.closer = closer;
    }

    /** Call with the lock of the payers. */
    InetAddress address() {
        return address;
    }

    /** Moves it into the reserve. Returns false, and changes nothing, if it holds too much for that. */
    boolean useReserve() {
        synchronized (payers) {
            if (isClosed || inputBytes > MAX_RESERVED_INPUT_BYTES) {
                return false;
            }
            leavePayer();
            ConnectionMemory displaced = payers.reserve(this);
            if (displaced != null && !displaced.chargeTo(displaced.address)) {
                displaced.abort();
            }
            return true;
        }
    }

    /** Moves it to a trusted lease. Returns false, and changes nothing, if too many connections have one. */
    boolean trust(InetAddress visitor) {
        synchronized (payers) {
            if (isClosed || !payers.mayTrust()) {
                return false;
            }
            leavePayer();
            address = visitor;
            payers.trust(this);
            lease = payers.budget.trustedLease();
            return update(true);
        }
    }

    /** Makes it a client of the budget. If there is no room, returns false, and the caller must close it or use the reserve. */
    boolean chargeTo(InetAddress visitor) {
        synchronized (payers) {
            if (isClosed || (client != null && visitor.equals(address))) {
                return !isClosed;
            }
            leavePayer();
            address = visitor;
            int number = payerNumber.get();
            client = payers.budget.admit(visitor, priceBytes, () -> closeUnlessPayerChanges(number));
            if (client == null) {
                return false;
            }
            lease = client.lease();
            return update(false);
        }
    }

    private void closeUnlessPayerChanges(int number) {
        var unused = Threads.offer(loop, () -> {
            if (payerNumber.get() == number) {
                closer.run();
            }
        });
    }

    private void leavePayer() {
        payerNumber.incrementAndGet();
        payers.remove(this);
        if (lease != null) {
            lease.release();
            lease = null;
        }
        if (client != null) {
            client.leave();
            client = null;
        }
    }

    private boolean update(boolean isForced) {
        long bytes = inputBytes + otherBytes + (client == null ? priceBytes : 0);
        if (lease != null && isForced) {
            lease.force(bytes);
            return true;
        }
        return lease == null ? !isClosed : lease.resize(bytes);
    }

    /** Sets the bytes of the requests that have been read. Returns false if the connection must close. */
    public boolean holdInput(long bytes) {
        synchronized (payers) {
            inputBytes = bytes;
            boolean outgrewReserve = lease == null && bytes > MAX_RESERVED_INPUT_BYTES;
            return outgrewReserve ? chargeTo(address) : update(false);
        }
    }

    /** Adds or subtracts the bytes of a WebSocket's messages, and closes the connection if there is no room for them. */
    public void add(long bytes) {
        synchronized (payers) {
            otherBytes += bytes;
            if (!update(bytes <= 0) && !isClosed) {
                abort();
            }
        }
    }

    /** Returns an empty lease of the current payer, or null if it is the reserve. */
    @Nullable
    Lease newLease() {
        synchronized (payers) {
            return lease == null ? null : client == null ? payers.budget.trustedLease() : client.lease();
        }
    }

    long inputBytes() {
        synchronized (payers) {
            return inputBytes;
        }
    }

    /** Ends the trust in a connection whose credential has turned out not to be an operator's. */
    void distrust() {
        synchronized (payers) {
            if (payers.isTrusted(this) && !chargeTo(address)) {
                abort();
            }
        }
    }

    /**
     * Charges a response until {@link #onResponseSent}. Returns false if there is no room for it.
     *
     * @param isForced whether it must be sent anyway
     */
    boolean holdResponse(long bytes, boolean isForced) {
        synchronized (payers) {
            otherBytes = bytes;
            boolean fits = update(isForced);
            otherBytes = fits ? bytes : 0;
            return fits;
        }
    }

    /** Call when the socket has taken the last byte of a response, or has failed. */
    void onResponseSent() {
        synchronized (payers) {
            otherBytes = 0;
            var unused = update(true);
            if (payers.isTrusted(this) && !useReserve()) {
                distrust();
            }
        }
    }

    /** Closes the connection soon, and discards what it has not sent. */
    void abort() {
        var unused = Threads.offer(loop, closer);
    }

    boolean isClosed() {
        synchronized (payers) {
            return isClosed;
        }
    }

    /** Releases everything. Call when the connection has closed. */
    void close() {
        synchronized (payers) {
            isClosed = true;
            leavePayer();
        }
    }
}
