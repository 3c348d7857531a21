package io.otedama.engine;

import io.otedama.accounting.Accounting;
import io.otedama.error.PoolException;
import io.otedama.internal.FutureResults;
import io.otedama.pipeline.BooksGate;
import io.otedama.registry.CredentialBook;
import io.otedama.spi.CredentialRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.SharedCredentials;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The API credentials in a running pool's journal. Thread-safe. */
final class PoolCredentials implements SharedCredentials {
    private final BooksGate gate;
    private final PoolClock clock;
    private final CredentialBook book;
    private final Role role;

    PoolCredentials(ShareJournal journal, BooksGate gate, PoolClock clock) {
        this.gate = gate;
        this.clock = clock;
        this.book = gate.ask(Accounting::registry).credentials();
        // A pool that has left its cluster may found another, which must know of the revocations in between.
        boolean isShared = !book.entries().values().stream().allMatch(Entry::listsContacts)
                || (journal.isReplicated() && gate.ask(Accounting::tracksAccess));
        this.role = isShared ? Role.LEADER : Role.ALONE;
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public Map<String, Entry> entries() {
        return book.entries();
    }

    @Override
    public void write(List<Entry> entries) {
        if (entries.stream().anyMatch(Entry::listsContacts) && !gate.ask(Accounting::supportsHosting)) {
            throw new PoolException("a node of the cluster is too old for customers' contacts. Upgrade all nodes");
        }
        List<CompletableFuture<Long>> published = entries.stream()
                .map(entry -> gate.publish(CredentialRecord.of(clock.epochMillis(), entry)))
                .toList();
        for (CompletableFuture<Long> record : published) {
            FutureResults.await(
                    record, "the journal did not confirm the change of credentials. Repeat it on the cluster's leader");
        }
    }
}
