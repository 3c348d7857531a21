package io.otedama.simulation.year;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Trouble;
import io.otedama.health.HealthCode;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.WatchedSettings;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Action;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Fails the run for every health issue, hold and notification that no event has declared to be true. */
final class Alarms {
    /** Together with the wait for the pool's threads, these pauses make the 30 seconds after which the operator is notified. */
    private static final List<Integer> GRACE_SECONDS = List.of(0, 1, 4, 10, 10);

    private static final Duration THREAD_WAIT = Duration.ofSeconds(5);

    private static final int TEMPLATE_POLLS = 5;

    /** Together longer than the operator has for booking an outflow. */
    private static final List<Duration> WATCHED_PAUSES = List.of(Duration.ofMinutes(1), Duration.ofMinutes(3));

    private final World world;
    private final List<Truth> truths = new ArrayList<>();
    private final Webhook webhook;

    /** The codes that were true at the last check, or have been since. */
    private final Set<String> notifiable = new HashSet<>();

    private WatchedSettings settings;
    private boolean awaitsOperator;

    /** @param remedy null if the issue lasts for as long as the operator intends */
    private record Truth(HealthCode code, Predicate<Issue> isTrue, Consumer<Issue> remedy) {}

    Alarms(World world) {
        this.world = world;
        this.webhook = new Webhook(world);
    }

    void install() {
        world.excuses().replaceWith(issue -> truthOf(issue).isPresent());
        world.operator().on(Set.of(HealthCode.values()), this::follow);
        webhook.install();
        world.on(World.Hook.STARTED, () -> {
            settings =
                    new WatchedSettings(world.host().pool(), world.directory().resolve("pool.yaml"));
            // The query store catches up in real time, so no time may be skipped meanwhile.
            SimulatedTime.waitFor(() -> find(HealthCode.STORE_CATCHING_UP).isEmpty(), SimulatedTime.PATIENCE);
            world.poolCoin(world.coin()).treasury().operatorLedger().awaitBackup();
        });
        if (world.choices().isChosen("upstreams")) {
            world.on(World.Hook.BEFORE_MINING, this::awaitTemplate);
        }
        world.on(World.Hook.BEFORE_TIMERS, this::awaitBackup);
        world.on(World.Hook.BEFORE_MINING, this::check);
        world.on(World.Hook.FINISHED, this::watch);
    }

    /** The backup works in real time. A notifier that looked at it just after two jumps would see it late for all the time between. */
    private void awaitBackup() {
        world.time().runLoops();
        world.time().awaitQueuedTasks("otedama-backup-base");
    }

    /** No miner waits for a hosting pool's node. Skipping time while its template is in transit would look like a node that lags. */
    private void awaitTemplate() {
        String height = String.valueOf(((RegtestCoin) world.coin()).template().height());
        BooleanSupplier hasArrived = () -> world.host().health().components().stream()
                .anyMatch(component -> height.equals(component.facts().get("workHeight")));
        for (int second = 0;
                second < TEMPLATE_POLLS && !SimulatedTime.waitFor(hasArrived, Duration.ofMillis(20L << (2 * second)));
                second++) {
            pass(Duration.ofSeconds(1));
        }
        world.time().skip(Duration.ofSeconds(1));
        world.time().runTasks("otedama-jobs");
    }

    void declare(HealthCode code, Predicate<Issue> isTrue, Consumer<Issue> remedy) {
        truths.add(new Truth(code, isTrue, remedy));
    }

    /** Declares an issue that describes what the operator is doing on purpose, and asks for nothing else. */
    void declareIntended(HealthCode code, BooleanSupplier isTrue) {
        declare(
                code,
                issue -> isTrue.getAsBoolean() && commandsIn(issue.detail()).isEmpty(),
                null);
    }

    /** Allows the notification of an issue that has ended before health is checked. */
    void allowNotification(HealthCode code) {
        notifiable.add(code.name());
    }

    private Optional<Truth> truthOf(Issue issue) {
        return truths.stream()
                .filter(truth -> truth.code.name().equals(issue.code()) && truth.isTrue.test(issue))
                .findFirst();
    }

    private List<Issue> issues() {
        return Issue.of(world.host().health());
    }

    Optional<Issue> find(HealthCode code) {
        return issues().stream().filter(issue -> issue.isAnyOf(Set.of(code))).findFirst();
    }

    private List<Issue> falseAlarms() {
        return issues().stream().filter(issue -> truthOf(issue).isEmpty()).toList();
    }

    boolean awaitsOperator() {
        return awaitsOperator;
    }

    /** Lets some minutes pass without a block, because some checks report only what two consecutive readings show. */
    void watch() {
        for (int i = 0; i < WATCHED_PAUSES.size() && world.host().isUp(); i++) {
            pass(WATCHED_PAUSES.get(i));
            check();
        }
    }

    void pass(Duration time) {
        awaitBackup();
        world.time().skip(time);
        world.fire(World.Hook.NEW_TIP); // Upstreams keep sending jobs.
        world.runTimers();
    }

    /** Lets the pool look at its settings file. */
    void pollSettings() {
        world.time().runWithTimers(settings::poll);
    }

    private void check() {
        world.time().awaitQueuedTasks("otedama-backup-base");
        for (int seconds : GRACE_SECONDS) {
            List<Issue> unexplained = falseAlarms();
            if (unexplained.isEmpty()) {
                break;
            }
            world.note("not an alarm yet: " + unexplained);
            pass(Duration.ofSeconds(seconds));
        }
        if (!SimulatedTime.waitFor(() -> falseAlarms().isEmpty(), THREAD_WAIT)) {
            throw new AssertionError("false alarm: " + falseAlarms());
        }
        List<Truth> current =
                issues().stream().flatMap(issue -> truthOf(issue).stream()).toList();
        awaitsOperator = current.stream().anyMatch(truth -> truth.remedy != null);
        world.host().pool().payouts().map(PayoutRun::status).ifPresent(status -> {
            if (status.state() == PayoutStatus.State.HELD
                    && find(HealthCode.PAYMENTS_PAUSED).isEmpty()
                    && find(HealthCode.PAYMENTS_UNBOOKED).isEmpty()) {
                throw new AssertionError("needless hold: " + status);
            }
        });
        checkNotifications(current.stream().map(truth -> truth.code.name()).toList());
    }

    private void checkNotifications(List<String> trueCodes) {
        notifiable.addAll(trueCodes);
        for (JsonNode event : webhook.takeProblems()) {
            String code = event.path("code").asText();
            if (!notifiable.contains(code)) {
                throw new AssertionError("false notification: " + event);
            }
            world.note("the operator is notified of " + code);
        }
        notifiable.retainAll(trueCodes);
    }

    /** Carries out the remedy of a true issue, if it has one. */
    void follow(Issue issue) {
        truthOf(issue).map(Truth::remedy).ifPresent(remedy -> {
            remedy.accept(issue);
            watch();
        });
    }

    /** Returns the commands in a text, each without the program's name. */
    static List<String> commandsIn(String text) {
        return Action.in(text).stream().map(Action::toString).toList();
    }

    /** Returns the words of the first command in an issue's detail, or else in its remedy. */
    String[] printedCommand(Issue issue) {
        String remedies = world.host().health().troubles().stream()
                .filter(trouble -> trouble.code().equals(issue.code()))
                .map(Trouble::remedy)
                .collect(Collectors.joining(" "));
        List<Action> commands = Action.in(issue.detail() + remedies);
        assertThat(commands).as("the commands of %s", issue).isNotEmpty();
        return commands.get(0).words().toArray(String[]::new);
    }
}
