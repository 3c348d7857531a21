package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PoolClock;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes down what became of a payment, and what payments must remember beside the money. A mark that is lost is found missing, and made again, by the next round. */
record PaymentStatusWriter(PaymentLedger ledger, Network network, PoolClock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(PaymentStatusWriter.class);

    /** Does nothing when the books say so already. */
    void mark(Payment payment, Status status, int confirmations, Hash256 txid) {
        if (payment.status() != status) {
            mark(payment.id(), status, confirmations, txid);
            log(txid).log("payment {} is {}", payment.id(), status);
        }
    }

    /** For a line about a payment. Each coin counts its payments from 1, so the line names the coin, too. */
    LoggingEventBuilder log(Hash256 txid) {
        return LOG.atInfo().addKeyValue("chain", network.name()).addKeyValue("txid", txid);
    }

    /**
     * @throws JournalException when it may not have been kept
     */
    void mark(long paymentId, Status status, int confirmations, Hash256 txid) {
        PaymentStatusRecord record = new PaymentStatusRecord()
                .encode(
                        LittleEndian.bytes(PaymentStatusRecord.BYTES),
                        clock.epochMillis(),
                        paymentId,
                        status,
                        confirmations,
                        txid);
        ledger.keep(record, "that payment " + paymentId + " is " + status);
    }

    /**
     * A payment that was final has left the chain.
     *
     * @throws JournalException when it may not have been kept
     */
    void undone(long paymentId, Hash256 txid) {
        mark(paymentId, Status.UNDONE, 0, txid);
        LOG.warn(
                "a reorganisation took {} payment {}, transaction {}, out of the chain after it was final: it is under"
                        + " way again",
                network.name(),
                paymentId,
                txid);
    }

    /** A node refuses every payment to this account. A note that is lost costs one more try. */
    void payeeRefused(int account, String why) {
        ledger.publish(new PaymentNoteRecord().encodeRefused(note(), clock.epochMillis(), account, why));
    }

    /**
     * A transaction of the wallet is no payment of the pool, or a lost block is put up with.
     *
     * @throws JournalException when it may not have been kept
     */
    void ignored(Hash256 id, String why) {
        ledger.keep(
                new PaymentNoteRecord().encodeIgnored(note(), clock.epochMillis(), id, why),
                "that " + id + " is ignored");
    }

    private static ByteBuffer note() {
        return LittleEndian.bytes(PaymentNoteRecord.maxBytes());
    }
}
