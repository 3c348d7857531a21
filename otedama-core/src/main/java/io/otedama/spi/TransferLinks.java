package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds to the statement of a named account where each transfer went, and which payment paid it. */
@Internal
public final class TransferLinks {
    /**
     * A transfer and the first payment after it that pays its address.
     *
     * @param paymentId 0 if there is no such payment yet
     * @param txid empty if there is no such payment yet
     */
    public record Link(StoredTransfer transfer, long paymentId, String txid) {}

    private record Output(String address, long paymentId) {}

    private TransferLinks() {}

    /**
     * Returns the lines with their {@linkplain StatementLine#parts() parts}.
     *
     * @param links of the account's transfers and returns, at least from the first of the lines on
     */
    public static List<StatementLine> addTo(List<StatementLine> lines, List<Link> links) {
        Map<Long, List<StatementLine.Part>> parts = partsBySequence(links);
        return lines.stream()
                .map(line -> line.event().kind() == EntryKind.TRANSFER
                        ? new StatementLine(
                                line.event(),
                                line.amount(),
                                parts.getOrDefault(line.event().sequence(), List.of()))
                        : line)
                .toList();
    }

    /** A return undoes the newest earlier transfers that were waiting for the same payment. */
    private static Map<Long, List<StatementLine.Part>> partsBySequence(List<Link> links) {
        List<Link> newestFirst = new ArrayList<>(links);
        newestFirst.sort(Comparator.comparingLong((Link link) -> -link.transfer.sequence())
                .thenComparing(link -> link.transfer.address()));
        Map<Output, Long> returns = new HashMap<>();
        Map<Long, List<StatementLine.Part>> parts = new HashMap<>();
        for (Link link : newestFirst) {
            StoredTransfer transfer = link.transfer;
            Output output = new Output(transfer.address(), link.paymentId);
            long later = returns.getOrDefault(output, 0L);
            returns.put(output, Math.max(0, later - transfer.amount()));
            if (transfer.amount() > 0) {
                long returned = Math.min(later, transfer.amount());
                boolean isPaid = returned < transfer.amount();
                parts.computeIfAbsent(transfer.sequence(), sequence -> new ArrayList<>())
                        .add(new StatementLine.Part(
                                transfer.address(),
                                transfer.amount(),
                                returned,
                                isPaid ? link.paymentId : 0,
                                isPaid ? link.txid : ""));
            }
        }
        return parts;
    }
}
