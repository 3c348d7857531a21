package io.otedama.simulation.world;

import io.otedama.PoolCoin;
import io.otedama.accounting.Accounting;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.simulation.oracle.Oracle;
import io.otedama.simulation.time.SimulatedTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * One simulated pool and everything around it. Time passes in steps of ten minutes, each of which begins with a foreign
 * block on every chain. Confined to the simulation's thread, unless a method says otherwise.
 */
public final class World implements AutoCloseable {
    public static final Duration STEP = Duration.ofMinutes(10);
    public static final int STEPS_PER_HOUR = 6;
    public static final int STEPS_PER_DAY = 24 * STEPS_PER_HOUR;

    /** The first part of a step, in which shares arrive. The rest keeps late shares out of the next step. */
    static final Duration MINING_TIME = STEP.minusMinutes(1);

    /** Enough for outside payments to have mature coins from the start. */
    public static final int EARLY_BLOCKS = 80;

    /** Enough to make a pending payment final, as the skipped time would have. */
    private static final int MOST_BLOCKS_PER_STEP = 7;

    private final SimulatedTime time = SimulatedTime.instance();
    private final Choices choices;
    private final Path directory;
    private final Settings settings;
    private final Operator operator;
    private final Restores restores;
    private final Fleet fleet = new Fleet(this);
    private final Excuses excuses = new Excuses(this);
    private final HostClock clock = new HostClock(this);
    private final AccountTerms accountTerms = new AccountTerms(this);
    private final List<Coin> coins = new ArrayList<>();
    private final Set<Coin> unreachable = ConcurrentHashMap.newKeySet();
    private final Set<Coin> unsynced = ConcurrentHashMap.newKeySet();

    /** Outlasts the end of a node outage, or a killed pool could still pay. Guarded by this. */
    private boolean isIsolated;

    private final List<Consumer<Boolean>> isolationListeners = new ArrayList<>();

    private final Map<String, Consumer<SplittableRandom>> faults = new LinkedHashMap<>();
    private final Map<String, IntPredicate> aimedFaults = new LinkedHashMap<>();
    private final Map<Hook, List<Runnable>> hooks = new EnumMap<>(Hook.class);
    private final Map<Integer, List<Runnable>> scheduled = new HashMap<>();
    private final Map<Coin, PaymentTerms> paymentTerms = new HashMap<>();
    private final Map<Coin, Long> outsideFunds = new HashMap<>();
    private final Map<Coin, UndividedDebts> undividedDebts = new HashMap<>();
    private final Set<String> payees = new LinkedHashSet<>();
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final List<String> notes = Collections.synchronizedList(new ArrayList<>());
    private final Set<String> notedOnce = new HashSet<>();
    private Oracle oracle;
    private Host host;
    private long startMillis;
    private int downUntilStep;
    private int lastReorganisationStep;
    private volatile int step;

    /** The moments at which features can act. */
    public enum Hook {
        /** The pool has started, or another cluster node has taken over. No miner has connected yet. */
        STARTED(true),
        /** The supervisor is about to start the pool. */
        BEFORE_START(false),
        /** The data directory is ready, and nothing else precedes that start. */
        STARTING(false),
        /** The primary chain has a new tip. */
        NEW_TIP(false),
        /** A step has its foreign blocks, and the supervisor has started the pool if it can. */
        STEP_BEGUN(false),
        /** Time has passed, and the pool's timers are about to run. */
        BEFORE_TIMERS(true),
        /** A fault is about to be injected, or the operator is about to act. */
        BEFORE_INTERVENTION(false),
        /** The timers of a step have run, and the miners have work. */
        BEFORE_MINING(true),

        /** The miners have submitted a step's shares. */
        AFTER_MINING(true),
        /** The operator has acted, and the step's faults have been injected. */
        STEP_ENDED(true),
        /** The operator has booked payments that the pool's wallet knows nothing about. */
        BOOKED_BY_HAND(false),
        /** The operator has given a wallet to a pool that had none. */
        WALLET_ADDED(false),
        /** A regional server is about to lose its journal, after which it cannot send its booked shares again. */
        BEFORE_REGION_LOSS(true),
        BACKED_UP(false),
        /** The pool is about to lose its data directory. */
        BEFORE_RESTORE(true),
        /** The data directory has been replaced by the newest backup. */
        RESTORED(false),
        /** The data directory has been replaced by any copy, old or current. */
        DISK_REPLACED(false),
        /** Every miner has been paid, and the pool is about to stop for good. */
        FINISHED(true);

        private final boolean needsRunningPool;

        Hook(boolean needsRunningPool) {
            this.needsRunningPool = needsRunningPool;
        }
    }

    /**
     * How a coin's balances are paid.
     *
     * @param threshold the balance below which a miner may stay unpaid
     * @param intervalSteps the time between two payouts
     * @param minersPayFees whether transaction fees are deducted from payments
     */
    public record PaymentTerms(long threshold, int intervalSteps, boolean minersPayFees) {}

    public World(Choices choices, Path directory) {
        this.choices = choices;
        this.directory = directory;
        this.settings = new Settings(choices.pick("entry", List.of(Settings.Entry.values())));
        this.operator = new Operator(this);
        this.restores = new Restores(this);
        this.host = new SingleHost(this);
    }

    public SimulatedTime time() {
        return time;
    }

    public HostClock clock() {
        return clock;
    }

    public Choices choices() {
        return choices;
    }

    public Path directory() {
        return directory;
    }

    public Settings settings() {
        return settings;
    }

    public Operator operator() {
        return operator;
    }

    public Restores restores() {
        return restores;
    }

    public Fleet fleet() {
        return fleet;
    }

    public Excuses excuses() {
        return excuses;
    }

    public Oracle oracle() {
        return oracle;
    }

    public Host host() {
        return host;
    }

    /** Returns the pool's issues, followed by those that the other sites report themselves. */
    public List<Issue> withIssuesOfSites(List<Issue> ownIssues) {
        return Stream.concat(ownIssues.stream(), fleet.sites().flatMap(site -> site.issues().stream()))
                .toList();
    }

    public void setHost(Host servers) {
        host = servers;
    }

    /** Stops the pool, so that it reads its settings again, and starts it as soon as it can start. */
    public void restart() {
        host.stopForRestart();
        supervise();
    }

    /** Keeps the supervisor from starting the pool for a number of steps. */
    public void keepDown(int steps) {
        downUntilStep = step + steps;
    }

    /** Starts the pool if it is not running and can start. Without its node or any work it would only give up. */
    public void supervise() {
        if (!host.isUp() && step >= downUntilStep && isReachable(coin()) && fleet.hasWorkingSource()) {
            fire(Hook.BEFORE_START);
            fire(Hook.STARTING);
            host.start();
            awaitFirstPayoutCheck();
            fire(Hook.STARTED);
        }
    }

    /** Fails unless the pool that has just started reports why it pays nothing of its primary coin. */
    public void requireHold(String reason) {
        awaitFirstPayoutCheck();
        if (!host.isUp()) {
            return;
        }
        Issue hold = Issue.of(host.health()).stream()
                .filter(issue -> issue.component().matches("(payments|restore).*")
                        && coinOf(issue).equals(coin()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("payouts go on although " + reason));
        note("the pool starts with " + hold.key());
    }

    /** Returns whether the running pool pays a customer at a payout address. */
    public boolean hasPayoutAddresses() {
        return payees.stream()
                .flatMap(name -> host.pool().accounts().registered(name).stream())
                .flatMap(account -> account.settings().payouts().values().stream())
                .anyMatch(payout -> !payout.payTo().isEmpty());
    }

    /** Time must not jump while that check runs, or it would look stalled. */
    private void awaitFirstPayoutCheck() {
        for (PoolCoin coin : host.pool().coins()) {
            coin.payouts().ifPresent(payouts -> time.runWithTimers(() -> awaitUnlessKilled(payouts.refresh())));
        }
    }

    /** A kill during a payment can hit the first check too. */
    private void awaitUnlessKilled(CompletableFuture<?> check) {
        try {
            check.join();
        } catch (CompletionException e) {
            if (host.isUp()) {
                throw e;
            }
        }
    }

    /** Adds a coin. The first one is the pool's primary coin. */
    public void addCoin(Coin coin) {
        coins.add(coin);
        onClose(coin::close);
        if (oracle == null) {
            oracle = new Oracle(coin);
        }
    }

    public Coin coin() {
        return coins.get(0);
    }

    public Scale scale() {
        return coin().scale();
    }

    public List<Coin> coins() {
        return coins;
    }

    /** Returns the running pool's view of a coin. */
    public PoolCoin poolCoin(Coin coin) {
        return host.pool().coin(coin.name()).orElseThrow();
    }

    /** Returns the coin that a health issue is about: a merged coin's components end with its ticker. */
    public Coin coinOf(Issue issue) {
        return coins.stream()
                .skip(1)
                .filter(coin -> issue.component().endsWith(" " + poolCoin(coin).ticker()))
                .findFirst()
                .orElse(coin());
    }

    /** Sends the operator's own coins to the pool's wallet, without telling the ledger. */
    public void fundWallet(Coin coin, long amount) {
        coin.send(coin.newWalletAddress(), amount);
        addOutsideFunds(coin, amount);
    }

    /** Notes money by which the wallet exceeds the ledger for a known reason; negative if it falls short. */
    public void addOutsideFunds(Coin coin, long amount) {
        outsideFunds.merge(coin, amount, Long::sum);
    }

    public long outsideFunds(Coin coin) {
        return outsideFunds.getOrDefault(coin, 0L);
    }

    public UndividedDebts undividedDebts(Coin coin) {
        return undividedDebts.computeIfAbsent(coin, absent -> new UndividedDebts());
    }

    public void setPaymentTerms(Coin coin, PaymentTerms terms) {
        paymentTerms.put(coin, terms);
    }

    public PaymentTerms paymentTerms(Coin coin) {
        return paymentTerms.get(coin);
    }

    public AccountTerms accountTerms() {
        return accountTerms;
    }

    /** Returns the account with which a miner logs in: its name if that is registered, and otherwise its address. */
    public String accountOf(Coin coin, String miner) {
        return oracle.destinations(coin).isNamed(miner) ? miner : coin.addressOf(miner);
    }

    /** Returns the pool's own account that keeps what is left of a coin's block rewards. */
    public String fundingAccount(Coin coin) {
        return coin.equals(coin()) && oracle.terms().paysPerShare() ? "pool:reserve" : "pool:fee";
    }

    /** Returns everybody whose income the oracle checks, for adding to. */
    public Set<String> payees() {
        return payees;
    }

    /** Returns whether the pool has a node of that coin that responds, and is at the tip. */
    public boolean isReachable(Coin coin) {
        return !unreachable.contains(coin) && !unsynced.contains(coin);
    }

    public void setSynced(Coin coin, boolean isSynced) {
        if (isSynced) {
            unsynced.remove(coin);
        } else {
            unsynced.add(coin);
        }
    }

    public synchronized void setReachable(Coin coin, boolean isReachable) {
        if (isReachable) {
            unreachable.remove(coin);
        } else {
            unreachable.add(coin);
        }
        coin.setReachable(isReachable && !isIsolated);
    }

    /** Cuts the pool off from all nodes and wallets, so that a killed pool can change nothing more. Thread-safe. */
    public synchronized void setIsolated(boolean isolated) {
        isIsolated = isolated;
        coins.forEach(coin -> coin.setReachable(!isIsolated && !unreachable.contains(coin)));
        isolationListeners.forEach(listener -> listener.accept(isolated));
    }

    /** Adds something else that {@link #setIsolated} cuts the pool off from. */
    public synchronized void onIsolation(Consumer<Boolean> listener) {
        isolationListeners.add(listener);
    }

    /** Offers something that can happen to this pool. It runs between two steps, while the pool is up. */
    public void addFault(String name, Consumer<SplittableRandom> fault) {
        faults.put(name, fault);
    }

    public Map<String, Consumer<SplittableRandom>> faults() {
        return faults;
    }

    /** Adds a fault to a drawn history at the given steps, because a uniform draw would seldom make it meet others. */
    public void aimFault(String name, IntPredicate steps) {
        aimedFaults.put(name, steps);
    }

    public Map<String, IntPredicate> aimedFaults() {
        return aimedFaults;
    }

    public void on(Hook hook, Runnable action) {
        hooks.computeIfAbsent(hook, absent -> new ArrayList<>()).add(action);
    }

    public void fire(Hook hook) {
        for (Runnable action : List.copyOf(hooks.getOrDefault(hook, List.of()))) {
            if (host.isUp() || !hook.needsRunningPool) {
                action.run();
            }
        }
    }

    /** Runs an action at the beginning of a later step, whether or not the pool is up. */
    public void after(int steps, Runnable action) {
        scheduled.computeIfAbsent(step + steps, absent -> new ArrayList<>()).add(action);
    }

    /** Returns whether some action is still to come, such as the end of a fault. */
    public boolean hasScheduledActions() {
        return !scheduled.isEmpty();
    }

    public void onClose(Runnable action) {
        closers.push(action);
    }

    /** Gives the chains a past, and lets step 0 begin at midnight UTC. */
    public void begin() {
        long day = Duration.ofDays(1).toMillis();
        startMillis = (time.trueMillis() / day + 2) * day;
        for (int blocksLeft = EARLY_BLOCKS; blocksLeft > 0; blocksLeft--) {
            time.skipTo(startMillis - blocksLeft * STEP.toMillis());
            coins.forEach(Coin::mineForeignBlock);
        }
        time.skipTo(startMillis);
        announceTip();
    }

    /** Returns the next step with a scheduled action or start, or {@link Integer#MAX_VALUE}. */
    public int nextScheduledStep() {
        return scheduled.keySet().stream().reduce(host.isUp() ? Integer.MAX_VALUE : downUntilStep, Math::min);
    }

    /** Moves the clock to a later step, not beyond the {@link #nextScheduledStep}, and mines its foreign blocks. */
    public void advanceTo(int next) {
        int blocks = Math.min(next - step, MOST_BLOCKS_PER_STEP);
        if (blocks > 1) {
            time.runLoops(); // A loop that is between two pauses would miss the jump, and seem to have hung for hours.
        }
        step = next;
        time.skipTo(stepStartMillis());
        // An action can make the pool check its payments, which must not see hours without a block.
        for (int i = 1; i < blocks; i++) {
            coins.forEach(Coin::mineForeignBlock);
        }
        List<Runnable> due = scheduled.remove(step);
        if (due != null) {
            due.forEach(Runnable::run);
        }
        coins.forEach(Coin::mineForeignBlock);
        announceTip();
    }

    /** Replaces the newest blocks of a chain with a longer branch of empty blocks. */
    public void reorganise(Coin coin, int depth) {
        if (oracle.hasOvertakenRound(coin)) {
            note("skipped because the rounds of " + coin.name() + " mature out of order");
            return;
        }
        note(depth + " blocks of " + coin.name() + " are replaced");
        lastReorganisationStep = step;
        coin.reorganise(depth);
        announceTip();
    }

    public int lastReorganisationStep() {
        return lastReorganisationStep;
    }

    public void runTimers() {
        fire(Hook.BEFORE_TIMERS);
        time.runTimers();
    }

    /**
     * Lets the pool and the features react to a new block. The pool polls its nodes first, or it would take the time that
     * has been skipped for an outage.
     */
    public void announceTip() {
        oracle.newTip(chain -> !unreachable.contains(chain) && !unsynced.contains(chain));
        fire(Hook.BEFORE_TIMERS);
        time.runLoops();
        fire(Hook.NEW_TIP);
    }

    public int step() {
        return step;
    }

    public long stepStartMillis() {
        return startMillisOf(step);
    }

    public long startMillisOf(int anyStep) {
        return startMillis + anyStep * STEP.toMillis();
    }

    /** Adds a line to the account of events that a failure prints. Thread-safe. */
    public void note(String event) {
        String line = "step " + step + ": " + event;
        if (notes.isEmpty() || !notes.get(notes.size() - 1).equals(line)) {
            notes.add(line);
            if (Boolean.getBoolean("simulation.verbose")) {
                System.out.println(line);
            }
        }
    }

    /** Like {@link #note}, for something that happens too often to list each time. */
    public void noteOnce(String event) {
        if (notedOnce.add(event)) {
            note(event);
        }
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    @Override
    public void close() {
        try {
            host.close();
        } finally {
            closers.forEach(Runnable::run);
        }
    }

    /** Reads a coin's ledger in the running pool. */
    public <T> T ask(Coin coin, Function<Accounting, T> question) {
        return poolCoin(coin).treasury().operatorLedger().preview(new OperatorAction<T>() {
            @Override
            public T preview(CoinLedger ledger) {
                return ledger.gate().ask(question);
            }

            @Override
            public T apply(CoinLedger ledger) {
                throw new UnsupportedOperationException("only a preview");
            }
        });
    }
}
