package io.otedama.simulation.world;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Network;
import io.otedama.internal.ByteArrays;
import io.otedama.node.regtest.OutPoint;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestChainBuilder;
import io.otedama.node.regtest.RegtestInternals;
import io.otedama.node.regtest.RegtestTransaction;
import io.otedama.node.regtest.TxInput;
import io.otedama.node.regtest.TxOutput;
import io.otedama.pow.ProofOfWorks;
import io.otedama.simulation.oracle.JobValue;
import io.otedama.simulation.time.SimulatedTime;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Bitcoin-like coin on the validating regtest chain, which the pool reaches over JSON-RPC. */
public final class RegtestCoin implements Coin {
    /** The fee of each transaction that the operator sends from the pool's wallet. */
    public static final long OPERATOR_FEE = 6_000;

    static final int MAX_OPERATOR_INPUTS = 50;
    private static final long OUTSIDE_FEE = 10_000;
    private static final long THEFT_FEE = 200_000;
    private static final int VERSION = 0x20000000;

    /** With lock time 0, this is what {@code walletcreatefundedpsbt} gives an input, and so does the pool. */
    private static final int REPLACEABLE = 0xfffffffd;

    /** The rewards that {@link #payFee} leaves for the operator's deposits and payments. */
    private static final int RESERVED_REWARDS = 50;

    private final Network network;
    private final Schedule schedule;
    private final RegtestChain chain;
    private final Daemon daemon;
    private final Set<String> addressOwners = ConcurrentHashMap.newKeySet();

    /** The rewards of other miners, oldest first. They fund all payments from outside. */
    private final Deque<RegtestBlock> unspentRewards = new ArrayDeque<>();

    private final Map<Hash256, Map<ByteBuffer, Long>> outputsByBlock = new HashMap<>();

    /** The totals up to {@link #summedTip}. One audit asks for every address that an account has ever had. */
    private final Map<ByteBuffer, Long> receivedByScript = new HashMap<>();

    private Hash256 summedTip = Hash256.ZERO;

    /** The fees that {@link #payFee} has offered, by transaction id. */
    private final Map<Hash256, Long> otherPeoplesFees = new HashMap<>();

    private final Map<Hash256, Integer> heights = new HashMap<>();

    private int builtBlocks;
    private final List<Hash256> thefts = new ArrayList<>();
    private final List<Hash256> replacements = new ArrayList<>();

    private final Map<Hash256, OperatorSend> operatorSends = new HashMap<>();

    /** The consolidations and sweeps whose fees the operator has booked. */
    private final Set<Hash256> bookedFees = new HashSet<>();

    private boolean usesPsbts;

    /** Why the operator spends from the pool's wallet. */
    public enum Purpose {
        CONSOLIDATION,
        WITHDRAWAL,
        COLD_STORAGE
    }

    /** @param amount what leaves the wallet, without the fee */
    private record OperatorSend(Purpose purpose, long amount) {}

    public RegtestCoin(Network network, Schedule schedule, RegtestChainBuilder builder) {
        this.network = network;
        this.schedule = schedule;
        this.chain = builder.network(withMaturity(network, walletMaturity()))
                .proofOfWork(new ForeignBlocksAreFree(ProofOfWorks.byName(network.algorithm())))
                .startHeight(schedule.startHeight())
                .bits(schedule.bits())
                .retarget(Schedule.RETARGET_HEIGHT, schedule.laterBits())
                .clock(SimulatedTime.instance().trueClock())
                .transactionsPerBlock(0)
                .build();
        this.daemon = new Daemon(chain);
    }

    /**
     * A regtest wallet counts a reward as soon as consensus allows, but Bitcoin Core's waits for one more block. The pool relies on
     * that, so the chain gets the wallet's maturity.
     */
    private static Network withMaturity(Network network, int confirmations) {
        return new Network(
                network.name(),
                network.genesis(),
                network.algorithm(),
                network.p2pkhVersion(),
                network.p2shVersions(),
                network.bech32Prefix(),
                network.subsidyHalvingInterval(),
                network.test(),
                network.rules().withMaturity(confirmations));
    }

    /** Returns the template for the next block, on which upstream pools build their jobs. It has no transactions. */
    public BlockTemplate template() {
        BlockTemplate full = chain.template();
        return BlockTemplate.builder()
                .version(full.version())
                .previousBlock(full.previousBlock())
                .height(full.height())
                .bits(full.bits())
                .minTime(full.minTime())
                .curTime(full.curTime())
                .coinbaseValue(subsidy())
                .build();
    }

    /** Returns the most transaction fees in any template that the pool has fetched, such as those of its own payments. */
    public long highestTemplateFees() {
        return Math.max(0, daemon.highestCoinbaseValue() - subsidy());
    }

    @Override
    public String name() {
        return network.name();
    }

    @Override
    public long blockWork() {
        return schedule.blockWork(chain.height() + 1);
    }

    @Override
    public long subsidy() {
        return schedule.subsidy(chain.height() + 1);
    }

    /** Returns whether the next block is the last before the halving or the retarget, or the first after it. */
    public boolean isAtBoundary() {
        return IntStream.of(Schedule.HALVING_HEIGHT, Schedule.RETARGET_HEIGHT)
                .map(boundary -> boundary - chain.height())
                .anyMatch(blocksLeft -> blocksLeft == 1 || blocksLeft == 2);
    }

    @Override
    public Scale scale() {
        return schedule.scale();
    }

    /**
     * Returns what a job is worth, after checking it against the schedule. That covers the coinbase-only jobs, whose
     * difficulty and subsidy the pool derives itself.
     */
    JobValue valueOf(Hash256 parent, int bits, long coinbaseValue, boolean hasTransactions) {
        int height = heights.computeIfAbsent(
                        parent,
                        hash -> daemon.callForJson("getblockheader", hash.toString())
                                .path("height")
                                .asInt())
                + 1;
        long fees = coinbaseValue - schedule.subsidy(height);
        if (bits != schedule.bits(height) || fees < 0 || (fees > 0 && !hasTransactions)) {
            throw new AssertionError("a job for height " + height + " has the bits " + Hex.encode8(bits) + " and pays "
                    + coinbaseValue + (hasTransactions ? " with" : " without") + " transactions");
        }
        return new JobValue(schedule.blockWork(height), schedule.subsidy(height), fees);
    }

    @Override
    public int maturity() {
        return network.rules().coinbaseMaturity();
    }

    @Override
    public int walletMaturity() {
        return maturity() + 1;
    }

    @Override
    public String tip() {
        return chain.tip().hash().toString();
    }

    @Override
    public String addressOf(String miner) {
        addressOwners.add(miner);
        return Address.ofScript(scriptOf(miner), network).orElseThrow().toString();
    }

    /** Returns how many addresses outside the wallet the run has used so far. */
    public int addressCount() {
        return addressOwners.size();
    }

    private static byte[] scriptOf(String miner) {
        byte[] keyHash = Arrays.copyOf(Headers.sha256d(miner.getBytes(StandardCharsets.UTF_8)), 20);
        return ByteArrays.concat(new byte[] {0, 20}, keyHash);
    }

    @Override
    public String newWalletAddress() {
        return daemon.call("getnewaddress");
    }

    @Override
    public String url() {
        return urlFor("pool");
    }

    @Override
    public String urlFor(String server) {
        return daemon.url(server);
    }

    /** Starts a second node, and returns its URL. */
    public String openStandby() {
        return daemon.openStandby();
    }

    /** Returns the URL of one host's node, which can also fail alone. */
    public String openOwnNode(String host, BooleanSupplier isUp) {
        return daemon.openOwnNode(host, isUp);
    }

    /** Starts a node for a signer's host, and returns its URL. */
    public String openSignersNode(BooleanSupplier isUp) {
        return daemon.openSignersNode(isUp);
    }

    /** Makes the first node serve templates whose blocks every node rejects, or repairs it. */
    public void setTemplatesInvalid(boolean areInvalid) {
        daemon.setTemplatesInvalid(areInvalid);
    }

    /** Returns the number of blocks that the pool has found on such templates. */
    public int invalidBlocks() {
        return daemon.invalidBlocks().size();
    }

    @Override
    public void mineForeignBlock() {
        unspentRewards.add(
                daemon.isCongested()
                        ? mineEmptyBlock(chain.tip(), chain.height() + 1)
                        : chain.mineBlock(RegtestInternals.anyoneCanSpend()));
    }

    @Override
    public void reorganise(int depth) {
        int fork = chain.height() - depth;
        RegtestBlock parent = chain.blockAt(fork).orElseThrow();
        for (int i = 1; i <= depth + 1; i++) {
            parent = mineEmptyBlock(parent, fork + i);
        }
    }

    private RegtestBlock mineEmptyBlock(RegtestBlock parent, int height) {
        return mineBlock(parent, height, List.of(), 0);
    }

    /** Mines a foreign block with exactly these transactions, whatever the mempool has. */
    private RegtestBlock mineBlock(RegtestBlock parent, int height, List<RegtestTransaction> others, long fees) {
        byte[] script = ByteArrays.concat(
                RegtestInternals.heightPush(height),
                ByteBuffer.allocate(4).putInt(++builtBlocks).array());
        List<RegtestTransaction> all = new ArrayList<>(others);
        all.add(
                0,
                RegtestInternals.committingTo(
                        others,
                        new TxInput(OutPoint.NONE, script, TxInput.FINAL_SEQUENCE, List.of()),
                        new TxOutput(schedule.subsidy(height) + fees, RegtestInternals.anyoneCanSpend())));

        int time = (int) Math.max(template().curTime(), parent.time() + 1);
        Hash256 root =
                MerkleTree.root(all.stream().map(RegtestTransaction::txid).toList());
        ByteBuffer header =
                Headers.header(VERSION, parent.hash().toBytes(), root.toBytes(), time, schedule.bits(height), 0);
        byte[] body = all.stream()
                .map(RegtestTransaction::toBytes)
                .reduce(new byte[] {(byte) all.size()}, ByteArrays::concat);
        RegtestBlock block = RegtestBlock.parse(ByteArrays.concat(header.array(), body));

        String reason = chain.submit(block).reason();
        if (chain.block(block.hash()).isEmpty()) {
            throw new IllegalStateException("the simulated network rejected its own block: " + reason);
        }
        return block;
    }

    @Override
    public String send(String address, long amount) {
        return send(address, amount, OUTSIDE_FEE);
    }

    /** Lets somebody else send a transaction with this fee, if other miners have the rewards to spare. */
    public void payFee(long fee) {
        if (unspentRewards.size() > RESERVED_REWARDS) {
            otherPeoplesFees.put(Hash256.ofDisplay(send(addressOf("a merchant"), OUTSIDE_FEE, fee)), fee);
        }
    }

    private String send(String address, long amount, long fee) {
        List<TxInput> inputs = new ArrayList<>();
        long change = -amount - fee;
        while (change < OUTSIDE_FEE) {
            RegtestBlock block = unspentRewards.remove();
            if (chain.confirmations(block.hash()) > 0) {
                OutPoint reward = new OutPoint(block.coinbase().txid(), 0);
                inputs.add(new TxInput(reward, new byte[0], TxInput.FINAL_SEQUENCE, List.of()));
                change += block.coinbase().outputs().get(0).value();
            }
        }
        RegtestTransaction transaction = RegtestInternals.transaction(
                inputs,
                List.of(
                        new TxOutput(amount, Address.parse(address, network).script()),
                        new TxOutput(change, scriptOf("somebody else"))));
        return daemon.call("sendrawtransaction", Hex.encode(transaction.toBytes()));
    }

    @Override
    public long walletBalance() {
        return toBaseUnits(daemon.callForJson("getbalance"));
    }

    private long toBaseUnits(JsonNode coins) {
        return new BigDecimal(coins.asText()).movePointRight(decimals()).longValueExact();
    }

    /** Sends all that the pool's wallet can spend to a stranger. */
    public void emptyWallet() {
        List<TxInput> inputs = new ArrayList<>();
        long amount = -THEFT_FEE;
        for (JsonNode utxo : daemon.callForJson("listunspent")) {
            inputs.add(spending(utxo));
            amount += toBaseUnits(utxo.path("amount"));
        }
        if (amount > THEFT_FEE) {
            daemon.call("sendrawtransaction", Hex.encode(theft(inputs, amount).toBytes()));
        }
    }

    /** Makes the operator's transactions look like the pool's own. */
    public void setUsesPsbts(boolean psbts) {
        usesPsbts = psbts;
    }

    public boolean usesPsbts() {
        return usesPsbts;
    }

    /** Spends the wallet's confirmed UTXOs on a withdrawal or a sweep, unless that is 0, and one new UTXO. Empty if they do not suffice. */
    public Optional<Hash256> spendAsOperator(Purpose purpose, long withdrawal) {
        List<JsonNode> utxos = daemon.callForJson("listunspent")
                .valueStream()
                .limit(MAX_OPERATOR_INPUTS)
                .toList();
        long rest = utxos.stream()
                        .mapToLong(utxo -> toBaseUnits(utxo.path("amount")))
                        .sum()
                - withdrawal
                - OPERATOR_FEE;
        if (rest < OPERATOR_FEE) {
            return Optional.empty();
        }
        String own = newWalletAddress();
        if (withdrawal == 0) {
            daemon.call("setlabel", own, ""); // As a daemon's getnewaddress does, so that the history lists the send.
        }
        List<TxOutput> outputs = Stream.of(
                        new TxOutput(rest, Address.parse(own, network).script()),
                        new TxOutput(withdrawal, scriptOf("the operator")))
                .filter(output -> output.value() > 0)
                .toList();
        RegtestTransaction transaction = signed(
                utxos.stream().map(RegtestCoin::spending).toList(),
                outputs,
                usesPsbts ? REPLACEABLE : TxInput.FINAL_SEQUENCE);
        daemon.call("sendrawtransaction", Hex.encode(transaction.toBytes()));
        operatorSends.put(transaction.txid(), new OperatorSend(purpose, withdrawal));
        return Optional.of(transaction.txid());
    }

    private static TxInput spending(JsonNode utxo) {
        OutPoint outPoint = new OutPoint(
                Hash256.ofDisplay(utxo.path("txid").asText()), utxo.path("vout").asInt());
        return new TxInput(outPoint, new byte[0], TxInput.FINAL_SEQUENCE, List.of());
    }

    /** Counts the fee of a consolidation or a sweep as {@link #withdrawn} while the ledger has its booking. */
    public void setFeeBooked(Hash256 transfer, boolean isBooked) {
        if (isBooked) {
            bookedFees.add(transfer);
        } else {
            bookedFees.remove(transfer);
        }
    }

    /** Returns nothing unless the transaction is one of {@link #spendAsOperator}. */
    public Optional<Purpose> purposeOf(Hash256 txid) {
        return Optional.ofNullable(operatorSends.get(txid)).map(OperatorSend::purpose);
    }

    /** Returns the transactions of {@link #spendAsOperator}. */
    public List<Hash256> operatorSends() {
        return List.copyOf(operatorSends.keySet());
    }

    @Override
    public long withdrawn() {
        return bestChain()
                .flatMap(block -> block.transactions().stream())
                .map(RegtestTransaction::txid)
                .filter(operatorSends::containsKey)
                .mapToLong(this::withdrawnBy)
                .sum();
    }

    /** The pool bears the fee of a transfer by itself, without a withdrawal. */
    private long withdrawnBy(Hash256 txid) {
        OperatorSend send = operatorSends.get(txid);
        return send.amount + (send.purpose == Purpose.WITHDRAWAL || bookedFees.contains(txid) ? OPERATOR_FEE : 0);
    }

    private RegtestTransaction theft(List<TxInput> inputs, long amount) {
        RegtestTransaction theft = signed(inputs, List.of(new TxOutput(amount, scriptOf(thief(thefts.size() + 1)))));
        thefts.add(theft.txid());
        return theft;
    }

    public Daemon daemon() {
        return daemon;
    }

    public void unlockAllUtxos() {
        daemon.call("lockunspent", true);
    }

    /** Returns the transactions with which strangers have taken coins from the pool's wallet. */
    public List<Hash256> thefts() {
        return List.copyOf(thefts);
    }

    private RegtestTransaction signed(List<TxInput> inputs, List<TxOutput> outputs) {
        return signed(inputs, outputs, TxInput.FINAL_SEQUENCE);
    }

    private RegtestTransaction signed(List<TxInput> inputs, List<TxOutput> outputs, int sequence) {
        List<TxInput> unsigned = inputs.stream()
                .map(input -> new TxInput(input.previous(), new byte[0], sequence, List.of()))
                .toList();
        String raw = Hex.encode(RegtestInternals.transaction(unsigned, outputs).toBytes());
        return RegtestTransaction.parse(Hex.decode(daemon.callForJson("signrawtransactionwithwallet", raw)
                .path("hex")
                .asText()));
    }

    /** Mines a block that sends one input of a pending payment to a stranger, and returns false if none is pending. */
    public boolean stealPendingInput() {
        Optional<TxInput> input = pendingPayments()
                .flatMap(payment -> payment.inputs().stream())
                .filter(candidate -> valueOf(candidate) > 2 * THEFT_FEE)
                .findFirst();
        input.ifPresent(stolen -> confirm(theft(List.of(stolen), valueOf(stolen) - THEFT_FEE)));
        return input.isPresent();
    }

    /**
     * Mines a block that spends a pending payment's inputs on half of each of its amounts, and returns false if none is
     * pending. The pool would take the same amounts for a fee bump.
     */
    public boolean replacePendingPayment() {
        Optional<RegtestTransaction> pending = pendingPayments()
                .filter(payment ->
                        payment.outputs().stream().filter(this::isChange).count() == 1)
                .findFirst();
        pending.ifPresent(payment -> {
            RegtestTransaction replacement = signed(payment.inputs(), halved(payment.outputs()));
            replacements.add(replacement.txid());
            confirm(replacement);
        });
        return pending.isPresent();
    }

    /** Returns the transactions of {@link #replacePendingPayment}, which no signer has signed. */
    public List<Hash256> replacements() {
        return List.copyOf(replacements);
    }

    private List<TxOutput> halved(List<TxOutput> outputs) {
        long withheld = outputs.stream()
                .filter(output -> !isChange(output))
                .mapToLong(output -> output.value() / 2)
                .sum();
        return outputs.stream()
                .map(output -> new TxOutput(
                        output.value() + (isChange(output) ? withheld : -(output.value() / 2)), output.script()))
                .toList();
    }

    /** Bypasses the mempool, which accepts no conflicting transaction. */
    private void confirm(RegtestTransaction transaction) {
        long fee = transaction.inputs().stream().mapToLong(this::valueOf).sum() - transaction.outputValue();
        mineBlock(chain.tip(), chain.height() + 1, List.of(transaction), fee);
    }

    private boolean isChange(TxOutput output) {
        String script = Hex.encode(output.script());
        return daemon.callForJson("listunspent", 0)
                .valueStream()
                .anyMatch(utxo -> utxo.path("scriptPubKey").asText().equals(script));
    }

    /** Returns the wallet's transactions in the mempool that have no relatives there. */
    private Stream<RegtestTransaction> pendingPayments() {
        List<RegtestTransaction> mempool = daemon.callForJson("getrawmempool")
                .valueStream()
                .map(txid -> RegtestTransaction.parse(Hex.decode(daemon.call("getrawtransaction", txid.asText()))))
                .toList();
        List<Hash256> parents = mempool.stream()
                .flatMap(transaction -> transaction.inputs().stream())
                .map(input -> input.previous().txid())
                .toList();
        return mempool.stream()
                .filter(transaction ->
                        !parents.contains(transaction.txid()) && !operatorSends.containsKey(transaction.txid()))
                .filter(transaction ->
                        transaction.inputs().stream().allMatch(input -> isSigned(input) && valueOf(input) > 0));
    }

    /** Other people's coins need no signature. */
    private static boolean isSigned(TxInput input) {
        return input.script().length > 0 || !input.witness().isEmpty();
    }

    /** Returns 0 for an input that is not confirmed. */
    private long valueOf(TxInput input) {
        JsonNode utxo = daemon.callForJson(
                "gettxout", input.previous().txid().toString(), input.previous().index(), false);
        return utxo.has("value") ? toBaseUnits(utxo.path("value")) : 0;
    }

    private static String thief(int theft) {
        return "wallet thief " + theft;
    }

    @Override
    public long stolen() {
        return IntStream.rangeClosed(1, thefts.size())
                .mapToLong(theft -> received(thief(theft)))
                .filter(amount -> amount > 0)
                .map(amount -> amount + THEFT_FEE)
                .sum();
    }

    @Override
    public boolean isMergeMinedBy(String coinbase) {
        return daemon.candidatesOnTip().stream()
                .anyMatch(hash -> coinbase.contains(new String(Hex.decode(hash), StandardCharsets.ISO_8859_1)));
    }

    @Override
    public Optional<String> takeSubmittedBlock() {
        return daemon.takeSubmittedBlock();
    }

    @Override
    public void setReachable(boolean isReachable) {
        daemon.setReachable(isReachable);
    }

    @Override
    public boolean isCongested() {
        return daemon.isCongested();
    }

    @Override
    public boolean isCatchingUp() {
        return daemon.isCatchingUp();
    }

    @Override
    public void setCongested(boolean isCongested) {
        daemon.setCongested(isCongested);
    }

    @Override
    public void onNextPayment(PaymentStage stage, Runnable action) {
        daemon.onNextPayment(stage, action);
    }

    @Override
    public int confirmations(String block) {
        return Math.max(0, chain.confirmations(Hash256.ofDisplay(block)));
    }

    @Override
    public long reward(String block) {
        return coinbaseOf(block).outputValue();
    }

    @Override
    public long coinbaseOutput(String block, String miner) {
        byte[] script = scriptOf(miner);
        return coinbaseOf(block).outputs().stream()
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(output -> output.value())
                .sum();
    }

    @Override
    public boolean coinbasePays(String block, String miner) {
        byte[] script = scriptOf(miner);
        return coinbaseOf(block).outputs().stream().anyMatch(output -> Arrays.equals(output.script(), script));
    }

    private RegtestTransaction coinbaseOf(String block) {
        return chain.block(Hash256.ofDisplay(block))
                .or(() -> Optional.ofNullable(daemon.invalidBlocks().get(block)))
                .orElseThrow()
                .coinbase();
    }

    @Override
    public long received(String miner) {
        Hash256 tip = chain.tip().hash();
        if (!tip.equals(summedTip)) {
            receivedByScript.clear();
            bestChain()
                    .map(this::outputsOf)
                    .forEach(outputs ->
                            outputs.forEach((script, sum) -> receivedByScript.merge(script, sum, Long::sum)));
            summedTip = tip;
        }
        return receivedByScript.getOrDefault(ByteBuffer.wrap(scriptOf(miner)), 0L);
    }

    /** Returns what each address has received in a number of blocks, apart from their coinbases. */
    public Map<String, Long> paidInNewestBlocks(int count) {
        Map<String, Long> paid = new HashMap<>();
        IntStream.range(0, count)
                .mapToObj(depth -> chain.blockAt(chain.height() - depth).orElseThrow())
                .flatMap(block -> block.transactions().stream().skip(1))
                .flatMap(transaction -> transaction.outputs().stream())
                .forEach(output -> Address.ofScript(output.script(), network)
                        .ifPresent(address -> paid.merge(address.toString(), output.value(), Long::sum)));
        return paid;
    }

    private Map<ByteBuffer, Long> outputsOf(RegtestBlock block) {
        return outputsByBlock.computeIfAbsent(block.hash(), hash -> {
            Map<ByteBuffer, Long> sums = new HashMap<>();
            block.transactions().stream()
                    .flatMap(transaction -> transaction.outputs().stream())
                    .forEach(output -> sums.merge(ByteBuffer.wrap(output.script()), output.value(), Long::sum));
            return sums;
        });
    }

    @Override
    public long transactionFees() {
        return bestChain()
                        .mapToLong(block -> block.coinbase().outputValue() - otherPeoplesFees(block))
                        .sum()
                - minedHeights().mapToLong(schedule::subsidy).sum();
    }

    /** Returns the fees of the wallet's mined and pending transactions, and the most that the next one can need. */
    public long feesOfWallet() {
        return sendsOfWallet().values().stream().reduce(daemon.highestFundedFee(), Long::sum);
    }

    /** Returns the highest fee of a transaction that the wallet has sent or funded. */
    public long highestFee() {
        return sendsOfWallet().values().stream().reduce(daemon.highestFundedFee(), Math::max);
    }

    /** Returns the fee of each transaction that the wallet has sent and that no block conflicts with, by txid. */
    public Map<String, Long> sendsOfWallet() {
        Map<String, Long> fees = new HashMap<>();
        for (JsonNode entry : daemon.callForJson("listsinceblock").path("transactions")) {
            if (entry.has("fee") && entry.path("confirmations").asInt() >= 0) {
                fees.put(entry.path("txid").asText(), -toBaseUnits(entry.path("fee")));
            }
        }
        return fees;
    }

    public Set<Hash256> confirmedOrPendingSends() {
        return sendsOfWallet().keySet().stream().map(Hash256::ofDisplay).collect(Collectors.toSet());
    }

    /** Returns whether a send is in the best chain, and has replaced no other. */
    public boolean isConfirmedWithoutRival(Hash256 txid) {
        JsonNode send = daemon.callForJson("gettransaction", txid.toString());
        return send.path("confirmations").asInt() > 0
                && send.path("walletconflicts").isEmpty();
    }

    private long otherPeoplesFees(RegtestBlock block) {
        return block.transactions().stream()
                .mapToLong(transaction -> otherPeoplesFees.getOrDefault(transaction.txid(), 0L))
                .sum();
    }

    private Stream<RegtestBlock> bestChain() {
        return minedHeights().mapToObj(height -> chain.blockAt(height).orElseThrow());
    }

    private IntStream minedHeights() {
        return IntStream.rangeClosed(schedule.startHeight() + 1, chain.height());
    }

    @Override
    public void close() {
        daemon.close();
        chain.close();
    }
}
