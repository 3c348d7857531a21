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
 * What everybody has of one coin by the rules of the page on payouts, added up anew from all that happened whenever it is asked, but for
 * the parts of final blocks. Knows nothing of the books but their accounts' names.
 */
final class PlainCoin {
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
    /** The positions of the shares that an ended {@code pps} has paid. */
    private final BitSet paidByReserve = new BitSet();

    private Terms terms = new Terms("");

    /**
     * @param shares of the pool, which others add to
     * @param ticker by which miners name an address in the coin; empty for the pool's own, which all of them get
     */
    PlainCoin(List<Share> shares, String ticker) {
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

    void change(String text) {
        Terms next = new Terms(text);
        Scheme last = inForce();
        if (last != null && last.terms.paysShares()) {
            paidByReserve.set(last.begin, shares.size());
            payShares(last).forEach((name, amount) -> paidForShares.merge(name, amount, Long::sum));
            schemes.remove(last);
            last = null;
        }
        boolean goesOn = last != null && last.terms.counting().equals(next.counting());
        if (!next.scheme.isEmpty()) {
            if (last != null) {
                schemes.set(
                        schemes.size() - 1,
                        goesOn
                                ? new Scheme(next, last.begin, NEVER, NEVER)
                                : new Scheme(last.terms, last.begin, shares.size(), blocks.size()));
            }
            if (!goesOn) {
                schemes.add(new Scheme(next, shares.size(), NEVER, NEVER));
            }
        }
        terms = next;
    }

    /** Where new shares count, or will when a pause is over; null when the last one paid them at once. */
    private Scheme inForce() {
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

    /** A round that another scheme has left open is over when a block that came after it is final. */
    void become(long id, Status status) {
        Block block = blocks.get(id);
        block.status = status;
        if (status == Status.MATURE && !block.terms.scheme.isEmpty()) {
            schemes.removeIf(scheme -> scheme.terms.scheme.equals("prop") && scheme.endBlocks <= block.number);
        }
    }

    /** A window that has passed the shares of its own time is over, however large it would be later. */
    void onDifficulty(BigInteger networkWork) {
        Block now = new Block("", 0, networkWork, shares.size(), terms, schemes, blocks.size());
        schemes.removeIf(scheme -> scheme.end != NEVER
                && scheme.terms.scheme.equals("tides")
                && Set.of(LATER, RESERVE)
                        .containsAll(weights(scheme, now, false).keySet()));
    }

    /** Base units by account and {@code IMMATURE} or {@code PAYABLE}; what is paid is payable here. */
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

    /** Each share at once, less what the pool takes of a block; less than a unit waits with its miner until terms change. */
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

    /** Each scheme gives what it would have given to the miners of its time; those after it share the rest. */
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

    /** Whom an older scheme pays beside has the fee taken from his part: in the reserve it is in the price of a share. */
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

    /** The reserve keeps its part; the others share what is left. */
    private static Map<String, Fraction> amongNamed(Map<String, Fraction> all) {
        Fraction unnamed = all.get(POOL);
        Fraction kept = all.getOrDefault(RESERVE, Fraction.ZERO);
        if (unnamed == null || all.size() == (all.containsKey(RESERVE) ? 2 : 1)) {
            return all;
        }
        Map<String, Fraction> named = new HashMap<>(all);
        named.remove(POOL);
        Fraction filled = Fraction.ONE.minus(kept);
        Fraction theirs = filled.minus(unnamed);
        named.replaceAll((name, part) -> name.equals(RESERVE)
                ? part
                : new Fraction(
                        part.numerator().multiply(filled.numerator()).multiply(theirs.denominator()),
                        part.denominator().multiply(filled.denominator()).multiply(theirs.numerator())));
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
        if (weights.isEmpty()) { // nobody has worked for it
            weights.put(isLast ? block.finder : LATER, BigInteger.ONE);
        }
        return weights;
    }

    /** The reserve gets the part of the later work that it has paid for. */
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

    /** Backwards from the block's own share; returns what is left of the window. */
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

    /** Where the last block before it was that is in the chain and was shared by terms: a round begins there. */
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

    /** By largest remainder, ties by name. */
    private static Map<String, Long> divide(long value, Map<String, Fraction> fractions) {
        TreeMap<String, Long> parts = new TreeMap<>();
        Map<String, Fraction> remainders = new HashMap<>();
        long left = value;
        for (Map.Entry<String, Fraction> one : fractions.entrySet()) {
            Fraction f = one.getValue();
            BigInteger[] whole =
                    f.numerator().multiply(BigInteger.valueOf(value)).divideAndRemainder(f.denominator());
            parts.put(one.getKey(), whole[0].longValueExact());
            remainders.put(one.getKey(), new Fraction(whole[1], f.denominator()));
            left -= whole[0].longValueExact();
        }
        remainders.entrySet().stream()
                .sorted(Map.Entry.<String, Fraction>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(left)
                .forEach(one -> parts.merge(one.getKey(), 1L, Long::sum));
        return parts;
    }

    enum Status {
        OUTSIDE,
        IN_CHAIN,
        MATURE
    }

    /**
     * @param period in which the difficulty was the same
     * @param counts not while there are no terms
     */
    record Share(String miner, BigInteger work, BigInteger networkWork, int period, boolean counts) {}

    /** As an operator writes them. */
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
     * From share to share.
     *
     * @param endBlocks found before another scheme came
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
