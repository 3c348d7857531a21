package io.otedama.payment;

import io.otedama.account.Payout;
import io.otedama.accounting.SplitTotals;
import io.otedama.internal.Apportionment;
import io.otedama.internal.Sha256;
import io.otedama.spi.TransferRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Divides a named account's balance among its payout addresses. */
record Split(List<Payout.Part> parts) {
    /** Returns the {@linkplain TransferRecord#splitId() id}, which does not depend on the order of the parts. */
    long id() {
        if (parts.size() < 2) {
            return TransferRecord.NO_SPLIT;
        }
        String text = parts.stream()
                .map(part -> part.address() + "=" + part.basisPoints())
                .sorted()
                .collect(Collectors.joining(","));
        return ByteBuffer.wrap(Sha256.of(text.getBytes(StandardCharsets.UTF_8))).getLong();
    }

    /**
     * Divides a positive amount so that the addresses' totals approach their parts. An address that already has more than
     * its part gets nothing.
     *
     * @return base units by address, without zeros
     */
    Map<String, Long> divide(long amount, SplitTotals earlier) {
        Map<String, Long> byAddress = earlier.under(id());
        long[] given = parts.stream()
                .mapToLong(part -> byAddress.getOrDefault(part.address(), 0L))
                .toArray();
        long[] targets = Apportionment.divide(
                Arrays.stream(given).reduce(amount, Math::addExact),
                parts.stream().mapToLong(Payout.Part::basisPoints).toArray());
        long[] shares = Apportionment.divide(
                amount,
                IntStream.range(0, given.length)
                        .mapToLong(i -> Math.max(0, targets[i] - given[i]))
                        .toArray());
        Map<String, Long> amounts = new LinkedHashMap<>();
        for (int i = 0; i < shares.length; i++) {
            if (shares[i] > 0) {
                amounts.put(parts.get(i).address(), shares[i]);
            }
        }
        return amounts;
    }
}
