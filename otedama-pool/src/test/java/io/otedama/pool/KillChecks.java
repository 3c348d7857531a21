package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineLedger;
import io.otedama.OfflineStatements;
import io.otedama.chain.Hash256;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.regtest.RegtestTransaction;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.pool.drill.PaymentAudit;
import io.otedama.pool.drill.ShareAudit;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.RecordType;
import io.otedama.spi.Statement;
import io.otedama.spi.WalletSend;
import io.otedama.storage.journal.JournalReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The invariants that must hold after every kill. */
final class KillChecks {
    private KillChecks() {}

    /** Checks that every acknowledged share is credited exactly once, and returns the replayed ledger. */
    static OfflineLedger verifyJournal(Path data, Set<Hash256> acknowledged) {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            ShareAudit shares = ShareAudit.of(journal, acknowledged);
            assertThat(shares.again()).as("records that credit a header again").isEmpty();
            assertThat(shares.lost()).as("acknowledged and not credited").isEmpty();
            return OfflineLedger.replay(journal, sequence -> {});
        }
    }

    /** Returns all that an account has ever been credited, in base units. */
    static long credits(Path data, String account) {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            return OfflineStatements.replay(journal, null, account, 0, Long.MAX_VALUE, sequence -> {})
                    .map(Statement::credits)
                    .orElse(0L);
        }
    }

    /** Returns the sequence number of a stopped pool's last record. */
    static long lastRecord(Path data) {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            return journal.lastSequence();
        }
    }

    /** Returns the wallet's outgoing transactions that are missing from the journal. */
    static Set<Hash256> unrecordedSends(RegtestServer node, Path data) {
        try (CoreWallet wallet = KillPoolProcess.wallet(node);
                JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                JournalCursor cursor = journal.readFrom(1)) {
            Set<Hash256> sent =
                    wallet.sentSince(0).stream().map(WalletSend::txid).collect(Collectors.toSet());
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.PAYMENT_INTENT) {
                    sent.remove(((PaymentIntentRecord) new PaymentIntentRecord().wrap(cursor.record())).txid());
                }
            }
            return sent;
        }
    }

    /** Returns those of the transactions that are in the chain. */
    static Set<Hash256> mined(RegtestChain chain, Set<Hash256> transactions) {
        return IntStream.rangeClosed(1, chain.height())
                .mapToObj(height -> chain.blockAt(height).orElseThrow())
                .flatMap(block -> block.transactions().stream())
                .map(RegtestTransaction::txid)
                .filter(transactions::contains)
                .collect(Collectors.toSet());
    }

    /**
     * Checks that no new payment is made before the ledger has recorded the payments that a restored directory lacked.
     *
     * @param sequence the last record of that directory
     */
    static void assertRecordedBeforeNewPayments(Path data, long sequence, Set<Hash256> unrecorded) {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                JournalCursor cursor = journal.readFrom(1)) {
            Set<Hash256> missing = new HashSet<>(unrecorded);
            Set<Long> seenPayments = new HashSet<>();
            while (cursor.next()) {
                if (cursor.record().type() != RecordType.PAYMENT_INTENT) {
                    continue;
                }
                var intent = (PaymentIntentRecord) new PaymentIntentRecord().wrap(cursor.record());
                boolean isNew = seenPayments.add(intent.paymentId()) && intent.sequence() > sequence;
                boolean isUnrecorded = missing.remove(intent.txid()) || unrecorded.contains(intent.txid());
                if (isNew && !isUnrecorded) {
                    assertThat(missing)
                            .as("payments that were forgotten when %s was made", intent.txid())
                            .isEmpty();
                }
            }
        }
    }

    /** Returns the fees of confirmed payments in base units, which have left the ledger. */
    static long paymentFees(Path data) {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data));
                JournalCursor cursor = journal.readFrom(1)) {
            Map<Hash256, Long> fees = new HashMap<>();
            Set<Long> confirmed = new HashSet<>();
            long paid = 0;
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.PAYMENT_INTENT) {
                    var intent = (PaymentIntentRecord) new PaymentIntentRecord().wrap(cursor.record());
                    fees.put(intent.txid(), intent.fee());
                } else if (cursor.record().type() == RecordType.PAYMENT_STATUS) {
                    var status = (PaymentStatusRecord) new PaymentStatusRecord().wrap(cursor.record());
                    boolean isPaid = status.status() == Status.CONFIRMED && confirmed.add(status.paymentId());
                    paid += isPaid ? fees.get(status.txid()) : 0;
                }
            }
            return paid;
        }
    }

    /** Returns the sum of all balances that come from blocks in the chain. */
    static long sum(OfflineLedger ledger) {
        return ledger.balances().stream()
                .filter(b -> !b.account().equals("chain"))
                .mapToLong(b -> b.immature() + b.payable() + b.paying() + b.paid())
                .sum();
    }

    /**
     * Checks that every on-chain payment is recorded as paid or pending, and that everything recorded as paid is on the
     * chain.
     */
    static void assertPaidOnce(OfflineLedger ledger, RegtestChain chain, String account) {
        assertThat(PaymentAudit.unrecorded(ledger, chain, account))
                .as("on chain beyond %s", ledger.balance(account))
                .isZero();
    }
}
