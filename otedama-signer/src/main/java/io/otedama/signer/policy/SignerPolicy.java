package io.otedama.signer.policy;

import static io.otedama.operation.Operation.SIGNER_STATUS;
import static io.otedama.signer.policy.RejectedRequestException.require;

import io.otedama.chain.Hex;
import io.otedama.internal.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Each reward is divided once, and an address is paid only what was divided to it. Everything else shares one budget.
 *
 * <p>A signature never expires, and its holder may broadcast it at any time. It is therefore <em>open</em> until a
 * final transaction has spent one of its inputs, and the <em>exposure</em> of all open signatures must fit the budget.
 * The budget itself is charged only when a transaction becomes final. Charging it at signing would let the holder
 * collect each day's refill and spend all of it at once. After {@code t} days, fees and payments beyond allowances
 * thus total at most {@code dailyLimit × (1 + t)}.
 *
 * <p>Payments beyond allowances must leave a {@link FeeReserve}, or one of them could stop all other payments.
 *
 * <p>{@link #divide}, {@link #sign}, {@link #allow} and {@link #move} only decide. They return the event to store, or nothing for a
 * repeated request, or throw a {@link RejectedRequestException}. Only {@link #apply} changes the state. Not thread-safe.
 */
public final class SignerPolicy {
    /** The confirmations at which a transaction is final. */
    public static final int FINAL_DEPTH = 6;

    public static final int MAX_OPEN_ANCHORS = 256;

    /** Bounds the heap. It is enough for 64 payments of the largest size in five versions each. */
    static final int MAX_OPEN_ENTRIES = 1_000_000;

    private static final String REFERENCE_USED = "the reference was used for a different change; choose another one";

    private final Event.Created origin;
    private final Map<String, Long> allowances = new HashMap<>();
    private final Set<Spend> open = new LinkedHashSet<>();
    private final Set<String> allAnchors = new HashSet<>();
    private final Set<String> signatureDigests = new HashSet<>();
    private final Set<String> appliedTxids = new HashSet<>();
    private final Map<String, Reward> undivided = new LinkedHashMap<>();
    private final Map<String, Event.Divided> maturing = new LinkedHashMap<>();
    private final List<Reward> dividedBeforeOpening = new ArrayList<>();
    private final Map<String, String> divisionDigests = new HashMap<>();
    private final Map<String, Event.Allowed> allowedByReference = new HashMap<>();
    private final Map<String, Move> movesByReference = new LinkedHashMap<>();
    private final Map<String, Long> paidFromBudget = new HashMap<>();
    private final List<Event.Transferred> transfers = new ArrayList<>();

    /** Their divisions stay in {@link #maturing}, because a reward can return to the chain. */
    private final Set<String> orphans = new HashSet<>();

    private String followedBlock;
    private long dailyLimit;
    private long budget;
    private long decisions;

    public SignerPolicy(Event.Created origin) {
        this.origin = origin;
        followedBlock = origin.block();
        appliedTxids.addAll(origin.known());
        undivided.put(Reward.OPENING, new Reward(Reward.OPENING, origin.opening(), "", false, false));
    }

    /**
     * Decides on a division.
     *
     * @param recent the confirmed rewards that are not final yet
     */
    public Optional<Event> divide(String id, Map<String, Long> amounts, List<Reward> recent) {
        String earlier = divisionDigests.get(id);
        if (earlier != null) {
            if (!earlier.equals(digest(amounts))) {
                throw new RejectedRequestException(
                        RejectedRequestException.DIVIDED_DIFFERENTLY,
                        "reward " + id + " was divided differently before, and the first division is final");
            }
            return Optional.empty();
        }
        Reward reward = undivided(recent).stream()
                .filter(candidate -> candidate.id().equals(id))
                .findAny()
                .orElseThrow(() -> new RejectedRequestException(id
                        + " is not a reward: a confirmed coinbase or payment to an"
                        + " income address since the signer was initialised"));
        long total = Amounts.total(amounts);
        require(total <= reward.amount(), "the amounts total " + total + ", but the reward is " + reward.amount());
        return Optional.of(new Event.Divided(reward, amounts));
    }

    private static String digest(Map<String, Long> amounts) {
        return sha256(new TreeMap<>(amounts).toString());
    }

    private static String digest(Spend spend) {
        return sha256(spend.inputs() + digest(spend.payees()));
    }

    private static String sha256(String text) {
        return Hex.encode(Sha256.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Decides on a signature.
     *
     * @throws OverBudgetException if the exposure would exceed the budget, or an excess would use the reserve for fees
     */
    public Optional<Event> sign(Spend spend, FeeReserve reserve) {
        Set<String> anchors = openAnchors();
        require(
                anchors.contains(spend.anchor()) || anchors.size() < MAX_OPEN_ANCHORS,
                MAX_OPEN_ANCHORS + " signed payments are not final, which is the limit; wait for their confirmations");
        Set<Spend> all = new LinkedHashSet<>(open);
        all.add(spend);
        require(
                all.stream()
                                .mapToLong(each -> (long) each.inputs().size()
                                        + each.payees().size())
                                .sum()
                        <= MAX_OPEN_ENTRIES,
                "the open signatures would have more than " + MAX_OPEN_ENTRIES
                        + " inputs and payees; wait for their confirmations, or spend the open inputs that "
                        + SIGNER_STATUS.command() + " lists on the signer's host");
        requireBudget(spend, Outflow.of(all), reserve.amount(dailyLimit, coveredPayees(), spend.fee()));
        return open.contains(spend) ? Optional.empty() : Optional.of(new Event.Signed(spend));
    }

    private int coveredPayees() {
        Set<String> payees = new HashSet<>(allowances.keySet());
        maturing().forEach(division -> payees.addAll(division.amounts().keySet()));
        return payees.size();
    }

    /** Refuses the payees that add most to the exposure, until the rest of the transaction fits. */
    private void requireBudget(Spend spend, Outflow outflow, long reserve) {
        Map<String, Long> before = excess();
        Map<String, Long> after = outflow.excess(allowances);
        ToLongFunction<String> added = payee -> after.getOrDefault(payee, 0L) - before.getOrDefault(payee, 0L);
        Iterator<String> largestFirst = spend.payees().keySet().stream()
                .sorted(Comparator.comparingLong(added).reversed().thenComparing(Comparator.naturalOrder()))
                .iterator();
        Map<String, Long> omitted = new LinkedHashMap<>();
        long exposure = outflow.exposure(allowances);
        long addedExcess = spend.payees().keySet().stream().mapToLong(added).sum();
        while (exposure > availableFor(addedExcess, spend, reserve) && largestFirst.hasNext()) {
            String payee = largestFirst.next();
            omitted.put(payee, after.getOrDefault(payee, 0L));
            exposure -= added.applyAsLong(payee);
            addedExcess -= added.applyAsLong(payee);
        }
        boolean isForFees = exposure > budget;
        if (isForFees || !omitted.isEmpty()) {
            throw new OverBudgetException(omitted, isForFees, budget);
        }
    }

    /** An excess up to the fee counts like a fee, so that the rounding of a split does not stop its payees. */
    private long availableFor(long addedExcess, Spend spend, long reserve) {
        return addedExcess > spend.fee() ? budget - reserve : budget;
    }

    /** Decides on the operator's change of allowances. */
    public Optional<Event> allow(Event.Allowed change) {
        Event.Allowed earlier = allowedByReference.get(change.reference());
        if (earlier != null) {
            require(earlier.equals(change), REFERENCE_USED);
            return Optional.empty();
        }
        long total = Amounts.total(change.amounts());
        String from = change.from();
        if (from != null) {
            long unused = unusedAllowances().applyAsLong(from);
            require(
                    total <= unused,
                    "the old address has an unused allowance of " + Math.max(0, unused) + " base units, less than "
                            + total + "; move at most that amount");
        }
        return Optional.of(change);
    }

    /** Decides on the operator's move of allowances, which never raises their total. */
    public Optional<Event> move(Move move) {
        Move earlier = movesByReference.get(move.reference());
        if (earlier != null) {
            require(earlier.equals(move), REFERENCE_USED);
            return Optional.empty();
        }
        move.from().stream()
                .flatMap(part -> part.maturing().keySet().stream())
                .forEach(reward -> require(
                        orphans.stream().noneMatch(id -> id.startsWith(reward)),
                        "reward " + reward + " was orphaned" + Move.OUTDATED));
        return Optional.of(new Event.Moved(move, move.changes(unusedAllowances(), maturing())));
    }

    /** Applies a stored event. */
    public void apply(Event event) {
        if (event instanceof Event.LimitSet limit) {
            long increase = Math.max(0, limit.dailyLimit() - dailyLimit);
            dailyLimit = limit.dailyLimit();
            refill(increase);
        } else if (event instanceof Event.Refilled refilled) {
            refill(refilled.amount());
        } else if (event instanceof Event.Received received) {
            receive(received.reward());
        } else if (event instanceof Event.Matured matured) {
            mature(matured.reward());
        } else if (event instanceof Event.Orphaned orphaned) {
            orphans.add(orphaned.reward());
        } else if (event instanceof Event.Returned returned) {
            orphans.remove(returned.reward());
        } else if (event instanceof Event.Settled settled) {
            appliedTxids.add(settled.txid());
            settle(settled.spend());
        } else if (event instanceof Event.Transferred transfer) {
            transfers.add(transfer);
        } else if (event instanceof Event.Followed followed) {
            followedBlock = followed.block();
        } else {
            applyDecision(event);
            decisions++;
        }
    }

    private void applyDecision(Event event) {
        if (event instanceof Event.Divided divided) {
            String id = divided.reward().id();
            undivided.remove(id);
            divisionDigests.put(id, digest(divided.amounts()));
            maturing.put(id, divided);
            if (id.equals(Reward.OPENING)) {
                mature(id);
                dividedBeforeOpening.clear();
            } else if (undivided.containsKey(Reward.OPENING)) {
                dividedBeforeOpening.add(divided.reward());
            }
        } else if (event instanceof Event.Signed signed) {
            open.add(signed.spend());
            allAnchors.add(signed.spend().anchor());
            signatureDigests.add(digest(signed.spend()));
        } else if (event instanceof Event.Allowed allowed) {
            allowedByReference.put(allowed.reference(), allowed);
            Optional.ofNullable(allowed.from()).ifPresent(old -> lowerAllowance(old, Amounts.total(allowed.amounts())));
            allowed.amounts().forEach(this::raiseAllowance);
        } else if (event instanceof Event.Moved moved) {
            movesByReference.put(moved.request().reference(), moved.request());
            moved.changes().forEach(this::change);
        } else {
            throw new IllegalArgumentException(event + " can only be the first event");
        }
    }

    private void change(String reward, Map<String, Long> changes) {
        Map<String, Long> amounts = allowances;
        if (!reward.equals(Move.MATURE)) {
            Event.Divided division = Objects.requireNonNull(maturing.get(reward), reward);
            amounts = new HashMap<>(division.amounts());
            maturing.put(reward, new Event.Divided(division.reward(), amounts));
        }
        for (Map.Entry<String, Long> change : changes.entrySet()) {
            amounts.merge(change.getKey(), change.getValue(), Amounts::addCapped);
            amounts.remove(change.getKey(), 0L);
        }
    }

    private void refill(long amount) {
        budget = Math.min(dailyLimit, Amounts.addCapped(budget, amount));
    }

    private void receive(Reward reward) {
        appliedTxids.add(reward.id());
        if (!divisionDigests.containsKey(reward.id())) {
            undivided.put(reward.id(), reward);
        }
    }

    private void mature(String reward) {
        Objects.requireNonNull(maturing.remove(reward), reward).amounts().forEach(this::raiseAllowance);
    }

    private void settle(Spend spend) {
        Set<String> spent = new HashSet<>(spend.inputs());
        if (!Collections.disjoint(spent, openAnchors())) {
            Outflow outflow = new Outflow(spend.payees(), spend.fee());
            outflow.excess(allowances)
                    .forEach((payee, excess) -> paidFromBudget.merge(payee, excess, Amounts::addCapped));
            // Only the operator's own sends, or a lowered limit, can make the charge exceed the budget.
            budget = Math.max(0, budget - outflow.exposure(allowances));
        }
        spend.payees().forEach(this::lowerAllowance);
        open.removeIf(signature -> !Collections.disjoint(spent, signature.inputs()));
    }

    private void raiseAllowance(String address, long amount) {
        allowances.merge(address, amount, Amounts::addCapped);
    }

    private void lowerAllowance(String address, long amount) {
        allowances.computeIfPresent(address, (unused, allowance) -> allowance > amount ? allowance - amount : null);
    }

    /** Returns the final rewards that are not divided, followed by those among the recent ones. */
    public List<Reward> undivided(List<Reward> recent) {
        return Stream.concat(
                        undivided.values().stream(),
                        recent.stream().filter(reward -> !divisionDigests.containsKey(reward.id())))
                .toList();
    }

    /** Returns the rewards whose credits the pool must leave out when it divides the opening balance. */
    public List<Reward> dividedBeforeOpening() {
        return List.copyOf(dividedBeforeOpening);
    }

    /** Returns the divisions that do not count yet, and whose rewards are in the chain. */
    public List<Event.Divided> maturing() {
        return maturing.values().stream()
                .filter(division -> !orphans.contains(division.reward().id()))
                .toList();
    }

    /** Returns the divided rewards that have left the chain. */
    public List<Reward> orphans() {
        return maturing.values().stream()
                .map(Event.Divided::reward)
                .filter(reward -> orphans.contains(reward.id()))
                .toList();
    }

    /** Returns each address's allowance less what the open signatures pay it, which is negative for an excess. */
    public ToLongFunction<String> unusedAllowances() {
        Map<String, Long> signed = Outflow.of(open).payees();
        return address -> allowances.getOrDefault(address, 0L) - signed.getOrDefault(address, 0L);
    }

    /** Returns what the open signatures could pay each address beyond these transactions. */
    public Map<String, Long> signedBeyond(List<Spend> confirmed) {
        return Outflow.of(open).excess(Outflow.of(confirmed).payees());
    }

    /** Returns the total that final payments have paid an address beyond its allowance. */
    public long paidFromBudget(String address) {
        return paidFromBudget.getOrDefault(address, 0L);
    }

    public List<Event.Transferred> transfers() {
        return List.copyOf(transfers);
    }

    /** Returns what the operator has allowed under a reference, by address. */
    public Map<String, Long> allowedAs(String reference) {
        return Optional.ofNullable(allowedByReference.get(reference))
                .map(Event.Allowed::amounts)
                .orElse(Map.of());
    }

    public List<Move> moves() {
        return List.copyOf(movesByReference.values());
    }

    public Set<String> openAnchors() {
        return open.stream().map(Spend::anchor).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the largest fee of the open signatures with exactly these inputs; 0 if there is none. */
    public long largestSignedFee(List<String> inputs) {
        return open.stream()
                .filter(signature -> signature.inputs().equals(inputs))
                .mapToLong(Spend::fee)
                .max()
                .orElse(0);
    }

    /** Returns whether an open signature has exactly these inputs and payees. */
    public boolean hasSigned(Spend spend) {
        return open.stream()
                .anyMatch(signature -> signature.equals(new Spend(spend.inputs(), spend.payees(), signature.fee())));
    }

    /** Like {@link #hasSigned}, but includes the closed signatures, which a deep reorganisation can still confirm. */
    public boolean hasEverSigned(Spend spend) {
        return signatureDigests.contains(digest(spend));
    }

    /** Returns whether a transaction spends an anchor that was ever signed. */
    public boolean recognises(Spend spend) {
        return !Collections.disjoint(allAnchors, spend.inputs());
    }

    /** Returns whether a transaction has been accounted for, as a final one or in the opening balance. */
    public boolean hasApplied(String txid) {
        return appliedTxids.contains(txid);
    }

    /** Returns what the open signatures pay each address beyond its allowance. */
    public Map<String, Long> excess() {
        return Outflow.of(open).excess(allowances);
    }

    public long exposure() {
        return Outflow.of(open).exposure(allowances);
    }

    public Map<String, Long> allowances() {
        return Collections.unmodifiableMap(allowances);
    }

    public long budget() {
        return budget;
    }

    public long dailyLimit() {
        return dailyLimit;
    }

    /** Returns the number of events that the chain cannot restore: divisions, signatures and the operator's changes. */
    public long decisions() {
        return decisions;
    }

    public String followedBlock() {
        return followedBlock;
    }

    public Event.Created origin() {
        return origin;
    }
}
