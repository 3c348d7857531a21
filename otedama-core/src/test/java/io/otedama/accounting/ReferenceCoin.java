package io.otedama.accounting;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A naive reference model of one coin's balances, following the manual's page on payouts. Each query recomputes
 * everything from the full history, except the division of mature blocks. It shares nothing with the ledger but account
 * names.
 */
final class ReferenceCoin {
    private static final int NEVER = Integer.MAX_VALUE;
    private static final String LATER = "later";
    private static final String RESERVE = "pool:reserve";
    private static final String POOL = "pool:fee";
    private static final long SUBSIDY = 100_000;
    private static final BigInteger SCORE = BigInteger.ONE.shiftLeft(96);

    private final List<Share> shares;
    private final List<Scheme> schemes = new ArrayList<>();
    private final Map<Long, Block> blocks = new LinkedHashMap<>();
    private final Map<Block, Map<String, Long>> finalParts = new HashMap<>();
    private final String ticker;
    private final Map<String, Long> paidForShares = new TreeMap<>();
    /** The positions of the shares that a replaced {@code pps} scheme has paid. */
    private final BitSet paidByReserve = new BitSet();

    private Terms terms = new Terms("");

    /**
     * @param shares the pool's shares, to which the caller appends
     * @param ticker the ticker with which miners give an address for this coin; empty for the primary coin, which pays
     *     every miner
     */
    ReferenceCoin(List<Share> shares, String ticker) {
        this.shares = shares;
        this.ticker = ticker;
    }

    private String account(String miner) {
        if (ticker.isEmpty()) {
            return miner;
        }
        int at = miner.indexOf(ticker + "=");
        return at < 0 ? POOL : miner.substring(at + ticker.length() + 1).split("\\.")[0];
    }

    void changeTerms(String text) {
        Terms next = new Terms(text);
        Scheme last = activeScheme();
        if (last != null && last.terms.paysShares()) {
            paidByReserve.set(last.begin, shares.size());
            payShares(last).forEach((name, amount) -> paidForShares.merge(name, amount, Long::sum));
            schemes.remove(last);
            last = null;
        }
        boolean continues = last != null && last.terms.counting().equals(next.counting());
        if (!next.scheme.isEmpty()) {
            if (last != null) {
                schemes.set(
                        schemes.size() - 1,
                        continues
                                ? new Scheme(next, last.begin, NEVER, NEVER)
                                : new Scheme(last.terms, last.begin, shares.size(), blocks.size()));
            }
            if (!continues) {
                schemes.add(new Scheme(next, shares.size(), NEVER, NEVER));
            }
        }
        terms = next;
    }

    /**
     * Returns the scheme under which new shares count, or will count after a pause; null if the last scheme paid them
     * immediately.
     */
    private Scheme activeScheme() {
        return schemes.stream()
                .filter(scheme -> scheme.end == NEVER)
                .findFirst()
                .orElse(null);
    }

    boolean isPaused() {
        return terms.scheme.isEmpty();
    }

    void found(long id, String finder, long value, BigInteger networkWork) {
        blocks.put(
                id,
                new Block(
                        account(finder),
                        value,
                        networkWork,
                        shares.size(),
                        terms,
                        List.copyOf(schemes),
                        blocks.size()));
    }

    /** Sets a block's status. A round left open by a replaced scheme ends when a later block matures. */
    void setStatus(long id, Status status) {
        Block block = blocks.get(id);
        block.status = status;
        if (status == Status.MATURE && !block.terms.scheme.isEmpty()) {
            schemes.removeIf(scheme -> scheme.terms.scheme.equals("prop") && scheme.endBlocks <= block.number);
        }
    }

    /**
     * Drops each replaced window that no longer covers any share of its own period, even if it would grow again later.
     */
    void onDifficulty(BigInteger networkWork) {
        Block now = new Block("", 0, networkWork, shares.size(), terms, schemes, blocks.size());
        schemes.removeIf(scheme -> scheme.end != NEVER
                && scheme.terms.scheme.equals("tides")
                && Set.of(LATER, RESERVE)
                        .containsAll(weights(scheme, now, false).keySet()));
    }

    /** Returns base units by account and {@code IMMATURE} or {@code PAYABLE}. Paid amounts count as payable here. */
    Map<String, Long> balances() {
        TreeMap<String, Long> all = new TreeMap<>();
        blocks.values().stream().filter(block -> block.status != Status.OUTSIDE).forEach(block -> {
            boolean isFinal = block.status == Status.MATURE;
            Map<String, Long> parts = isFinal ? finalParts.computeIfAbsent(block, this::split) : split(block);
            parts.forEach((name, amount) -> all.merge(name + (isFinal ? " PAYABLE" : " IMMATURE"), amount, Long::sum));
        });
        Map<String, Long> forShares = new TreeMap<>(paidForShares);
        schemes.stream()
                .filter(scheme -> scheme.terms.paysShares())
                .forEach(scheme ->
                        payShares(scheme).forEach((name, amount) -> forShares.merge(name, amount, Long::sum)));
        forShares.forEach((name, amount) -> all.merge(name + " PAYABLE", amount, Long::sum));
        long paid = forShares.values().stream().mapToLong(Long::longValue).sum();
        all.merge(RESERVE + " PAYABLE", terms.number("reserve") - paid, Long::sum);
        all.values().removeIf(amount -> amount == 0);
        return all;
    }

    /**
     * Pays each share immediately, less the pool's fee and donation. Fractions of a base unit accumulate per miner
     * until the terms change.
     */
    private Map<String, Long> payShares(Scheme scheme) {
        TreeMap<String, Map<Integer, Share>> worked = new TreeMap<>();
        for (Share share : shares.subList(scheme.begin, shares.size())) {
            worked.computeIfAbsent(share.miner, name -> new TreeMap<>())
                    .merge(
                            share.period,
                            share,
                            (a, b) -> new Share(a.miner, a.work.add(b.work), a.networkWork, a.period, true));
        }
        long keep = 10_000 - scheme.terms.number("fee") - scheme.terms.number("donation");
        TreeMap<String, Long> paid = new TreeMap<>();
        worked.forEach((name, periods) -> paid.put(
                name,
                periods.values().stream()
                        .map(all -> all.work
                                .multiply(BigInteger.valueOf(SUBSIDY * keep))
                                .shiftLeft(64)
                                .divide(all.networkWork.multiply(BigInteger.valueOf(10_000))))
                        .reduce(BigInteger.ZERO, BigInteger::add)
                        .shiftRight(64)
                        .longValueExact()));
        return paid;
    }

    private Map<String, Long> split(Block block) {
        if (block.terms.scheme.isEmpty()) {
            return Map.of(POOL, block.value);
        }
        TreeMap<String, Long> parts = new TreeMap<>();
        long fee = block.terms.paysShares() ? 0 : block.value * block.terms.number("fee") / 10_000;
        long donation = block.value * block.terms.number("donation") / 10_000;
        parts.merge(POOL, fee, Long::sum);
        parts.merge(block.terms.text.getOrDefault("donation-to", POOL), donation, Long::sum);
        divide(block.value - fee - donation, fractions(block))
                .forEach((name, part) -> parts.merge(name, part, Long::sum));
        return parts;
    }

    /**
     * Returns each account's fraction of the block. Each scheme gives the miners of its period what it would have given
     * them; later schemes divide the rest.
     */
    private Map<String, Fraction> fractions(Block block) {
        Map<String, Fraction> all = new HashMap<>();
        Fraction rest = Fraction.ONE;
        boolean isFirst = true;
        for (Scheme scheme : block.schemes) {
            boolean isLast = scheme.equals(block.schemes.get(block.schemes.size() - 1));
            Map<String, BigInteger> weights = weights(scheme, block, isLast);
            boolean hasOwn = weights.keySet().stream().anyMatch(name -> !name.equals(LATER) && !name.equals(RESERVE));
            if (!hasOwn && !isLast) {
                continue;
            }
            if (!isFirst && hasOwn) {
                weights.remove(RESERVE);
            }
            isFirst = false;
            BigInteger total = weights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
            Fraction left = rest;
            weights.forEach((name, weight) -> all.merge(name, left.times(weight, total), Fraction::plus));
            rest = all.containsKey(LATER) ? all.remove(LATER) : Fraction.ZERO;
            if (rest.numerator().signum() == 0) {
                break;
            }
        }
        if (block.terms.paysShares()) {
            takeFee(all, block.terms);
        }
        return ticker.isEmpty() ? all : amongNamed(all);
    }

    /**
     * Deducts the fee from miners that a replaced scheme still pays. For the reserve's part, the fee is already in the
     * price of a share.
     */
    private static void takeFee(Map<String, Fraction> all, Terms terms) {
        BigInteger fee = BigInteger.valueOf(terms.number("fee"));
        BigInteger rest = BigInteger.valueOf(10_000 - terms.number("donation"));
        Fraction taken = Fraction.ZERO;
        for (String name : List.copyOf(all.keySet())) {
            if (!name.equals(RESERVE)) {
                taken = taken.plus(all.get(name).times(fee, rest));
                all.computeIfPresent(name, (n, part) -> part.times(rest.subtract(fee), rest));
            }
        }
        all.merge(POOL, taken, Fraction::plus);
    }

    /**
     * Redistributes the part of miners without an address: the reserve keeps its part, and the others divide the rest.
     */
    private static Map<String, Fraction> amongNamed(Map<String, Fraction> all) {
        Fraction unnamed = all.get(POOL);
        Fraction kept = all.getOrDefault(RESERVE, Fraction.ZERO);
        if (unnamed == null || all.size() == (all.containsKey(RESERVE) ? 2 : 1)) {
            return all;
        }
        Map<String, Fraction> named = new HashMap<>(all);
        named.remove(POOL);
        Fraction filled = Fraction.ONE.minus(kept);
        Fraction namedPart = filled.minus(unnamed);
        named.replaceAll((name, part) -> name.equals(RESERVE)
                ? part
                : new Fraction(
                        part.numerator().multiply(filled.numerator()).multiply(namedPart.denominator()),
                        part.denominator().multiply(filled.denominator()).multiply(namedPart.numerator())));
        return named;
    }

    private Map<String, BigInteger> weights(Scheme scheme, Block block, boolean isLast) {
        TreeMap<String, BigInteger> weights = new TreeMap<>();
        switch (scheme.terms.scheme) {
            case "prop" -> {
                for (int i = Math.max(scheme.begin, blockBefore(block)); i < block.position; i++) {
                    add(weights, scheme, i, shares.get(i).work);
                }
            }
            case "pplns" -> {
                BigInteger limit = window(scheme, SCORE);
                BigInteger empty = walk(weights, scheme, block, limit, true);
                if (!scheme.terms.text.getOrDefault("underfull", "keep").equals("scale") && empty.signum() > 0) {
                    weights.put(RESERVE, empty);
                }
            }
            case "tides" -> walk(weights, scheme, block, window(scheme, block.networkWork), false);
            case "pps" -> weights.put(RESERVE, BigInteger.ONE);
            default -> {}
        }
        repayReserve(weights, scheme, block);
        if (weights.isEmpty()) { // No work counts for this block.
            weights.put(isLast ? block.finder : LATER, BigInteger.ONE);
        }
        return weights;
    }

    /** Gives the reserve the part of the later work that it has already paid for. */
    private void repayReserve(Map<String, BigInteger> weights, Scheme scheme, Block block) {
        int begin = scheme.terms.scheme.equals("prop") ? Math.max(scheme.end, blockBefore(block)) : scheme.end;
        Scheme newest = block.schemes.get(block.schemes.size() - 1);
        BigInteger all = BigInteger.ZERO;
        BigInteger paid = BigInteger.ZERO;
        for (int i = begin; i < block.position; i++) {
            BigInteger work = shares.get(i).counts ? shares.get(i).work : BigInteger.ZERO;
            all = all.add(work);
            if (paidByReserve.get(i) || (newest.terms.paysShares() && i >= newest.begin)) {
                paid = paid.add(work);
            }
        }
        if (paid.signum() > 0 && weights.containsKey(LATER)) {
            BigInteger part = weights.get(LATER).multiply(paid).divide(all);
            weights.merge(LATER, part.negate(), BigInteger::add);
            weights.merge(RESERVE, part, BigInteger::add);
        }
    }

    private static BigInteger window(Scheme scheme, BigInteger unit) {
        return new BigDecimal(scheme.terms.text.getOrDefault("window", "2"))
                .multiply(new BigDecimal(unit))
                .toBigInteger();
    }

    /** Walks backwards from the block's own share, and returns the unfilled part of the window. */
    private BigInteger walk(
            Map<String, BigInteger> weights, Scheme scheme, Block block, BigInteger limit, boolean isScored) {
        BigInteger left = limit;
        for (int i = block.position - 1; i >= scheme.begin && left.signum() > 0; i--) {
            Share share = shares.get(i);
            if (share.counts) {
                BigInteger weight = isScored ? share.work.multiply(SCORE).divide(share.networkWork) : share.work;
                BigInteger inside = weight.min(left);
                add(weights, scheme, i, inside);
                left = left.subtract(inside);
            }
        }
        return left;
    }

    private void add(Map<String, BigInteger> weights, Scheme scheme, int at, BigInteger weight) {
        Share share = shares.get(at);
        if (share.counts) {
            weights.merge(at < scheme.end ? account(share.miner) : LATER, weight, BigInteger::add);
        }
    }

    /**
     * Returns where the block's round begins: at the last earlier block that is in the chain and was distributed by a
     * scheme.
     */
    private int blockBefore(Block block) {
        int begin = 0;
        for (Block other : blocks.values()) {
            if (other == block) {
                break;
            }
            if (other.status != Status.OUTSIDE && !other.terms.scheme.isEmpty()) {
                begin = other.position;
            }
        }
        return begin;
    }

    /** Divides the value by largest remainder, breaking ties by name. */
    private static Map<String, Long> divide(long value, Map<String, Fraction> fractions) {
        TreeMap<String, Long> parts = new TreeMap<>();
        Map<String, Fraction> remainders = new HashMap<>();
        long left = value;
        for (Map.Entry<String, Fraction> entry : fractions.entrySet()) {
            Fraction f = entry.getValue();
            BigInteger[] whole =
                    f.numerator().multiply(BigInteger.valueOf(value)).divideAndRemainder(f.denominator());
            parts.put(entry.getKey(), whole[0].longValueExact());
            remainders.put(entry.getKey(), new Fraction(whole[1], f.denominator()));
            left -= whole[0].longValueExact();
        }
        remainders.entrySet().stream()
                .sorted(Map.Entry.<String, Fraction>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(left)
                .forEach(entry -> parts.merge(entry.getKey(), 1L, Long::sum));
        return parts;
    }

    enum Status {
        OUTSIDE,
        IN_CHAIN,
        MATURE
    }

    /**
     * @param period identifies a period of constant difficulty
     * @param counts false while there is no payout scheme
     */
    record Share(String miner, BigInteger work, BigInteger networkWork, int period, boolean counts) {}

    /** Payout terms, parsed from the text that an operator writes. */
    private static final class Terms {
        private final String scheme;
        private final Map<String, String> text = new TreeMap<>();

        private Terms(String written) {
            String[] parts = written.split("[:,]");
            scheme = parts[0];
            for (int i = 1; i < parts.length; i++) {
                text.put(parts[i].split("=")[0], parts[i].split("=")[1]);
            }
        }

        private long number(String key) {
            return Long.parseLong(text.getOrDefault(key, "0"));
        }

        private String counting() {
            return scheme + text.get("window");
        }

        private boolean paysShares() {
            return scheme.equals("pps");
        }
    }

    /**
     * A scheme and the range of share positions in which it applied.
     *
     * @param endBlocks the number of blocks found before another scheme replaced it
     */
    private record Scheme(Terms terms, int begin, int end, int endBlocks) {}

    private static final class Block {
        private final String finder;
        private final long value;
        private final BigInteger networkWork;
        private final int position;
        private final Terms terms;
        private final List<Scheme> schemes;
        private final int number;
        private Status status = Status.OUTSIDE;

        private Block(
                String finder,
                long value,
                BigInteger networkWork,
                int position,
                Terms terms,
                List<Scheme> schemes,
                int number) {
            this.number = number;
            this.finder = finder;
            this.value = value;
            this.networkWork = networkWork;
            this.position = position;
            this.terms = terms;
            this.schemes = schemes;
        }
    }
}
