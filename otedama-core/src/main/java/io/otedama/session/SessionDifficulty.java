package io.otedama.session;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.job.JobTable;
import io.otedama.spi.Firmware;
import io.otedama.spi.MiningJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Difficulty of one session: what is wanted, what is in force, and for which job. Event loop only.
 *
 * <p>Whose word counts for the difficulty; the first that spoke decides:
 *
 * <pre>
 *   1  the operator, of this worker         Worker.fixDifficulty
 *   2  the operator, of this port           PortDifficulty.fixed
 *   3  d= in the password                   fixes it
 *   4  suggest_difficulty, sd= in the password, the nominal hash rate of Stratum V2: the start; the latest counts
 *   5  the last difficulty of the same worker, after a reconnect or a restart: the start
 *   6  the start of the port's policy       PortDifficulty.policy
 *   7  what its firmware starts with        Firmware.first
 *   8  the start of the pool's policy
 *   from there the port's policy, or the pool's, follows the miner, unless 1, 2 or 3 spoke
 *   never below   the firmware's minimum, or else the pool's; the latest minimum-difficulty and md=, max_target of Stratum V2; for 2 to 8 the
 *                 port's minimum
 *   never above   the pool's maximum, the difficulty of the easiest network; a ceiling wins over a floor, but for max_target
 *   powers of two what nobody asked for is rounded down to one: 5, and what takes the place of a difficulty above the network's
 *   a change      takes effect with the next job that is sent
 * </pre>
 */
@SuppressWarnings("removal")
final class SessionDifficulty {
    private final SessionTerms terms;
    private final PortDifficulty port;
    private final VardiffPolicy policy;
    private final TargetHistory history = new TargetHistory();

    private @Nullable Vardiff vardiff;
    private Difficulty wanted;
    private @Nullable Difficulty lastSuggestion;
    private Difficulty floor;
    private @Nullable Difficulty extensionFloor;
    private @Nullable Difficulty passwordFloor;
    private @Nullable Difficulty clientFloor;
    private boolean fixed;
    private boolean startChosen;
    private boolean startRemembered;
    private @Nullable ShareTarget current;
    private @Nullable Worker worker;
    private Difficulty network = Difficulty.MAX;
    private Difficulty underNetwork = Difficulty.MAX;
    private @Nullable Target networkTarget;
    private long lastJob = -1;
    private boolean toBeRepeated;

    SessionDifficulty(SessionTerms terms, PortDifficulty port) {
        this.terms = terms;
        this.port = port;
        this.policy = port.policyOr(terms.vardiff());
        this.wanted = policy.startDifficulty();
        this.floor = terms.minDifficulty();
        Difficulty ports = port.fixed();
        if (ports != null) {
            fix(ports);
        }
    }

    private void fix(Difficulty difficulty) {
        fixed = true;
        startChosen = true;
        wanted = difficulty;
    }

    void applyPassword(PasswordOptions options) {
        if (options.minimum() != null) {
            passwordFloor = options.minimum();
        }
        if (options.fixed() != null && port.fixed() == null) {
            fix(options.fixed());
        } else if (options.start() != null) {
            suggest(options.start());
        }
        requestIfPending();
    }

    /** A miner that repeats itself, to show that it lives, says nothing new. */
    void suggest(Difficulty suggested) {
        boolean repeated = lastSuggestion != null && suggested.equals(lastSuggestion);
        if (!fixed && !repeated) {
            lastSuggestion = suggested;
            startChosen = true;
            wanted = suggested;
            requestIfPending();
        }
    }

    /** {@code minimum-difficulty}, instead of the one before. */
    void extensionFloor(Difficulty minimum) {
        extensionFloor = minimum;
        requestIfPending();
    }

    /** Takes over the bounds of the client's firmware, and its start unless somebody has chosen one. */
    void suit(Firmware firmware) {
        if (firmware.lowest() != null) {
            floor = firmware.lowest();
        }
        if (firmware.first() != null && !startChosen && !startRemembered && port.policy() == null) {
            wanted = firmware.first();
        }
        requestIfPending();
    }

    /** The next job, which is asked for, comes with its difficulty, new or not. */
    void sayAgain() {
        toBeRepeated = current != null;
        requestIfPending();
    }

    /** The client's own floor, instead of the one it asked for before. */
    void clientFloor(Difficulty minimum) {
        clientFloor = minimum;
        requestIfPending();
    }

    /** Starts where this worker's last connection was, unless somebody chose a start. */
    void remember(Worker authorized) {
        if (worker == null) {
            worker = authorized;
            Difficulty last = authorized.rememberedDifficulty(terms.clock().epochMillis());
            if (last != null && !startChosen) {
                startRemembered = true;
                wanted = last.equals(policy.startDifficulty()) ? last : last.toPowerOfTwo();
                requestIfPending();
            }
        }
    }

    boolean assign(MiningJob job) {
        if (job.number() <= lastJob) {
            return false; // known to the miner under another target already: no second meaning
        }
        lastJob = job.number();
        Target easiest = job.easiestTarget();
        if (!Objects.equals(networkTarget, easiest)) { // to divide for each session would delay a new block's job
            networkTarget = easiest;
            underNetwork = Difficulty.powerOfTwoFor(easiest, terms.multiplier());
            network = Difficulty.of(Difficulty.exactly(easiest, terms.multiplier()))
                    .max(underNetwork);
        }
        Difficulty next = clamp(wanted);
        ShareTarget before = current;
        boolean repeated = toBeRepeated;
        toBeRepeated = false;
        if (before != null && before.difficulty().equals(next)) {
            return repeated;
        }
        ShareTarget target = ShareTarget.of(next, terms.multiplier());
        current = target;
        history.add(job.number(), target);
        long now = terms.clock().nanoTime();
        if (vardiff == null) {
            vardiff = policy.open(now);
        } else {
            vardiff.onChanged(now);
        }
        return true;
    }

    @Nullable
    ShareTarget current() {
        return current;
    }

    @Nullable
    ShareTarget targetFor(long jobNumber) {
        return history.forJob(jobNumber);
    }

    boolean isPending() {
        return current != null && (toBeRepeated || !current.difficulty().equals(clamp(wanted)));
    }

    /**
     * A good share came.
     *
     * @param credited false when the pool could not keep or pay it: that shows the miner's speed all the same, and a miner that got
     *     easier meanwhile would flood a pool in trouble
     */
    void onShare(ShareTarget target, boolean credited) {
        if (worker != null && credited) {
            worker.rememberDifficulty(target.difficulty(), terms.clock().epochMillis());
        }
        // shares of an older difficulty are credited but say nothing about the one in force
        if (vardiff != null && !fixed && target.equals(current)) {
            long now = terms.clock().nanoTime();
            vardiff.onShare(now);
            evaluate(now);
        }
    }

    void onTick() {
        requestIfPending(); // the operator may have spoken
        if (vardiff != null && !fixed) {
            evaluate(terms.clock().nanoTime());
        }
    }

    private void evaluate(long now) {
        if (vardiff == null || current == null) {
            return;
        }
        Difficulty proposed = vardiff.propose(current.difficulty(), now);
        if (proposed != null) {
            wanted = proposed;
            requestIfPending();
        }
    }

    private void requestIfPending() {
        if (isPending()) {
            terms.redifficulty().run();
        }
    }

    /**
     * Within all bounds. The operator's word for this worker comes before what anybody else wants, and before what he said
     * of the port in general.
     */
    private Difficulty clamp(Difficulty d) {
        Difficulty ordered = worker == null ? null : worker.fixedDifficulty();
        Difficulty least = extensionFloor == null ? floor : floor.max(extensionFloor);
        least = passwordFloor == null ? least : least.max(passwordFloor);
        Difficulty ports = ordered == null ? port.minimum() : null;
        least = ports == null ? least : least.max(ports);
        Difficulty asked = ordered == null ? d : ordered;
        boolean tooHard = asked.min(terms.maxDifficulty()).compareTo(network) > 0;
        Difficulty ceiling = least.min(terms.maxDifficulty()).compareTo(network) > 0 ? underNetwork : network;
        return DifficultyBounds.of(least, clientFloor, terms.maxDifficulty(), ceiling)
                .clamp(tooHard ? underNetwork : asked);
    }

    /**
     * Which target holds for which job of one session: the target belongs to the job as it was sent, so old jobs keep the old
     * one. Change points only, oldest first, none that is older than every job of the table; event loop only.
     */
    static final class TargetHistory {
        /** Change points kept; jobs older than the oldest one are no longer credited. */
        static final int MAX_CHANGES = 256;

        private record Change(long fromJob, ShareTarget target) {}

        private final List<Change> changes = new ArrayList<>(4);

        /**
         * From this job on {@code target} holds. Job numbers only grow. Drops targets whose last job has left the table, and the oldest one
         * when there is no room.
         */
        void add(long jobNumber, ShareTarget target) {
            long lastGone = jobNumber - JobTable.MAX_JOBS;
            while (size() == MAX_CHANGES || (size() > 1 && changes.get(1).fromJob() <= lastGone)) {
                changes.remove(0);
            }
            changes.add(new Change(jobNumber, target));
        }

        int size() {
            return changes.size();
        }

        /** The target of a job, or null when the session never had one for it. */
        @Nullable
        ShareTarget forJob(long jobNumber) {
            for (int i = size() - 1; i >= 0; i--) {
                if (changes.get(i).fromJob() <= jobNumber) {
                    return changes.get(i).target();
                }
            }
            return null;
        }
    }
}
