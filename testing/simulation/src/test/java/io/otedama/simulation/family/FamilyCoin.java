package io.otedama.simulation.family;

import io.otedama.chain.Hash256;
import io.otedama.simulation.world.Coin;
import io.otedama.spi.PaymentOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The network, daemon and wallet of the {@link SimulatedFamily}. A family brings its own adapters, so there is no RPC to
 * exercise: they call this object, which they find by the port of its URL. Thread-safe.
 */
final class FamilyCoin implements Coin {
    static final String WALLET_ADDRESS = "toypool";

    private static final int ADDRESS_LETTERS = 12;
    private static final Map<Integer, FamilyCoin> BY_PORT = new ConcurrentHashMap<>();

    private final Chain chain = new Chain();
    private final WalletFile walletFile = new WalletFile();
    private final VerificationCost verificationCost = new VerificationCost();
    private final Set<Runnable> tipListeners = ConcurrentHashMap.newKeySet();
    private final Queue<String> submittedBlocks = new ConcurrentLinkedQueue<>();
    private final Map<PaymentStage, Runnable> paymentActions = new ConcurrentHashMap<>();
    private final AtomicInteger outsidePayments = new AtomicInteger();

    /** Reserves the port. */
    private final ServerSocket socket;

    private volatile boolean isReachable = true;
    private volatile boolean isCongested;

    FamilyCoin() {
        try {
            socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        BY_PORT.put(socket.getLocalPort(), this);
    }

    static FamilyCoin at(URI url) {
        return Objects.requireNonNull(BY_PORT.get(url.getPort()), "no simulated daemon has this URL");
    }

    Chain chain() {
        return chain;
    }

    WalletFile walletFile() {
        return walletFile;
    }

    VerificationCost verificationCost() {
        return verificationCost;
    }

    /** Returns the actions that run after each change of the tip, for adding to and removing from. */
    Set<Runnable> tipListeners() {
        return tipListeners;
    }

    boolean isReachable() {
        return isReachable;
    }

    @Override
    public boolean isCongested() {
        return isCongested;
    }

    /** Returns whether the block has become the tip. */
    boolean submit(Hash256 block, Hash256 parent, long boot) {
        boolean isAdded = chain.addPoolBlock(block, parent, boot);
        if (isAdded) {
            submittedBlocks.add(block.toString());
            tipListeners.forEach(Runnable::run);
        }
        return isAdded;
    }

    void reach(PaymentStage stage) {
        Optional.ofNullable(paymentActions.remove(stage)).ifPresent(Runnable::run);
    }

    @Override
    public String name() {
        return SimulatedFamily.NAME;
    }

    @Override
    public int decimals() {
        return SimulatedFamily.DECIMALS;
    }

    @Override
    public long blockWork() {
        return SimulatedFamily.BLOCK_WORK;
    }

    @Override
    public long subsidy() {
        return SimulatedFamily.SUBSIDY;
    }

    @Override
    public int maturity() {
        return SimulatedFamily.MATURITY;
    }

    @Override
    public int walletMaturity() {
        return maturity();
    }

    @Override
    public String tip() {
        return chain.tip().toString();
    }

    /** Every second one of the numbered miners needs a transaction of its own. */
    @Override
    public String addressOf(String miner) {
        StringBuilder address =
                new StringBuilder(miner.matches(".*[2468]") ? SimulatedFamily.PAYS_ALONE_PREFIX : "toya");
        byte[] hash = SimulatedFamily.hash(miner).toBytes();
        for (int i = 0; i < ADDRESS_LETTERS; i++) {
            address.append((char) ('a' + Math.floorMod(hash[i], 26)));
        }
        return address.toString();
    }

    @Override
    public String newWalletAddress() {
        return WALLET_ADDRESS;
    }

    @Override
    public String url() {
        return "http://127.0.0.1:" + socket.getLocalPort();
    }

    @Override
    public void mineForeignBlock() {
        chain.addForeignBlock(transaction -> !isCongested);
        tipListeners.forEach(Runnable::run);
    }

    @Override
    public void reorganise(int depth) {
        chain.reorganise(depth);
        tipListeners.forEach(Runnable::run);
    }

    @Override
    public String send(String address, long amount) {
        String text = "outside payment " + outsidePayments.incrementAndGet();
        Transaction transaction = address.equals(WALLET_ADDRESS)
                ? Transaction.fromOutside(text, List.of(), amount)
                : Transaction.fromOutside(
                        text, List.of(new PaymentOutput(address.getBytes(StandardCharsets.US_ASCII), amount)), 0);
        chain.addToMempool(transaction);
        return transaction.id().toString();
    }

    @Override
    public long walletBalance() {
        return chain.unspent().stream().mapToLong(Chain.Mined::amount).sum();
    }

    @Override
    public Optional<String> takeSubmittedBlock() {
        return Optional.ofNullable(submittedBlocks.poll());
    }

    @Override
    public void setReachable(boolean reachable) {
        isReachable = reachable;
    }

    @Override
    public void setCongested(boolean congested) {
        isCongested = congested;
    }

    @Override
    public void onNextPayment(PaymentStage stage, Runnable action) {
        paymentActions.put(stage, action);
    }

    @Override
    public int confirmations(String block) {
        return chain.confirmations(Hash256.ofDisplay(block));
    }

    @Override
    public long coinbaseOutput(String block, String miner) {
        return 0;
    }

    @Override
    public boolean coinbasePays(String block, String miner) {
        return false;
    }

    @Override
    public long reward(String block) {
        return subsidy();
    }

    @Override
    public long received(String miner) {
        String address = addressOf(miner);
        return chain.minedTransactions().stream()
                .flatMap(transaction -> transaction.payees().stream())
                .filter(payee -> Transaction.addressOf(payee.script()).equals(address))
                .mapToLong(PaymentOutput::amount)
                .sum();
    }

    @Override
    public long transactionFees() {
        return chain.minedTransactions().stream().mapToLong(Transaction::fee).sum();
    }

    @Override
    public void close() {
        BY_PORT.remove(socket.getLocalPort());
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
