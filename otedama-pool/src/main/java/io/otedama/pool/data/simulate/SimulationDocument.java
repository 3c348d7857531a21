package io.otedama.pool.data.simulate;

import static io.otedama.pool.data.simulate.NumberText.cell;
import static io.otedama.pool.data.simulate.NumberText.gain;
import static io.otedama.pool.data.simulate.NumberText.significant;
import static io.otedama.pool.data.simulate.NumberText.withPrefix;

import io.otedama.pool.data.simulate.Document.Cell;
import io.otedama.pool.data.simulate.Document.Figure;
import io.otedama.pool.data.simulate.Document.Section;
import io.otedama.simulator.SchemeReport;
import io.otedama.simulator.SchemeReport.Hopper;
import io.otedama.simulator.SchemeReport.Operator;
import io.otedama.simulator.SchemeReport.Strategies;
import io.otedama.simulator.SimulationReport;
import io.otedama.simulator.SimulationReport.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Arranges the report of a synthetic simulation. */
final class SimulationDocument {
    private final SimulationReport report;
    private final Setting setting;
    private final NumberText numbers;
    private final DoubleFunction<String> coins;
    private final SimulationPlots plots;
    private final List<MinerGroup> groups;

    private SimulationDocument(SimulationReport report) {
        this.report = report;
        this.setting = report.setting();
        this.numbers = NumberText.of(setting.chain());
        this.coins = numbers.coins((double) setting.subsidy());
        this.groups = MinerGroup.of(report.schemes().get(0));
        this.plots = new SimulationPlots(report, groups, numbers);
    }

    static Document of(SimulationReport report) {
        return new SimulationDocument(report).document();
    }

    private Document document() {
        List<Section> sections = Stream.of(
                        miners(), credits(), hopping(), withholding(), operator(), risk(), planning())
                .filter(section -> !section.rows().isEmpty())
                .toList();
        return new Document("Payout simulation", summary(), sections, report.notes());
    }

    private List<String> summary() {
        return List.of(
                (setting.established() ? "An established " : "A new ") + setting.chain() + " pool with "
                        + withPrefix(setting.hashrate(), "H/s") + " of the network's "
                        + withPrefix(setting.networkHashrate(), "H/s") + " finds a block every "
                        + significant(setting.daysPerBlock()) + " days.",
                "A block pays " + coins.apply((double) setting.subsidy()) + " " + numbers.symbol() + " and "
                        + coins.apply((double) setting.meanFees()) + " in fees. " + setting.runs() + " runs of "
                        + setting.days() + " days, steps of " + step() + ", seed " + setting.seed() + ".",
                "Brackets are 95 % confidence intervals.");
    }

    private String step() {
        double hours = setting.stepSeconds() / Duration.ofHours(1).toSeconds();
        return hours >= 1 ? significant(hours) + " h" : significant(setting.stepSeconds()) + " s";
    }

    private Section miners() {
        return section(
                "What miners earn, in percent of their shares' expected value",
                "This includes what blocks after the last day pay for these shares. In the plots, the dot is the mean, the bar"
                        + " covers nine runs in ten, and the dashed line is the expected value less the pool's fee.",
                List.of("miner", ">mean", ">5th percentile", ">95th percentile"),
                scheme -> groups.stream().map(group -> {
                    SchemeReport.Miner miner = group.in(scheme);
                    return List.of(
                            Cell.of(group.label()),
                            cell(miner.earnings().mean(), NumberText::percent),
                            cell(miner.earnings().p5(), NumberText::percent),
                            cell(miner.earnings().p95(), NumberText::percent));
                }),
                plots.earnings());
    }

    private Section credits() {
        return section(
                "When miners are credited",
                "The plots show how much of the whole period's expected value has become payable: the line is the median, and"
                        + " the band covers nine runs in ten. The table has the median wait, and the mean part that is earned"
                        + " when the last day ends.",
                List.of("miner", ">days to the first credit", ">percent earned by the last day"),
                scheme -> groups.stream()
                        .map(group -> List.of(
                                Cell.of(group.label()),
                                cell(
                                        group.in(scheme).daysToFirstCredit(),
                                        NumberText::significant,
                                        "none in most runs"),
                                cell(group.in(scheme).earningsByLastDay(), NumberText::percent))),
                plots.credited());
    }

    private Section hopping() {
        return section(
                "What a pool hopper gains over a steady miner, in percent",
                "Each threshold is chosen on one half of the runs and measured on the other. A gain is not shown if its"
                        + " interval includes zero. The plots show a hopper who leaves when a round reaches that effort,"
                        + " with the 95 % interval. At an effort of 100 %, a round has the expected work of a block.",
                List.of("the hopper mines", ">gain"),
                scheme -> Stream.ofNullable(scheme.strategies())
                        .flatMap(strategies -> strategies.hoppers().stream()
                                .map(hopper -> List.of(Cell.of(describe(hopper, strategies)), gain(hopper.gain())))),
                plots.hopping());
    }

    private String describe(Hopper hopper, Strategies all) {
        String percent = significant(hopper.threshold() * 100) + " %";
        String fees = coins.apply(hopper.threshold()) + " " + numbers.symbol();
        String when = switch (hopper.strategy()) {
            case EARLY_IN_ROUND -> "until a round's effort is " + percent;
            case LATE_IN_ROUND -> "once a round's effort is " + percent;
            case AFTER_RETARGET -> "until " + percent + " of a retarget interval";
            case BEFORE_RETARGET -> "from " + percent + " of a retarget interval";
            case HIGH_FEES -> "while fees exceed " + fees;
            case LOW_FEES -> "while fees are at most " + fees;
        };
        return when + (hopper.equals(all.best()) && hopper.gain().low() > 0 ? " (best)" : "");
    }

    private Section withholding() {
        return section(
                "What changes if a tenth of the hashrate withholds its blocks, in percent",
                "The miners' changes are relative to what they would have earned, and the operator's to the expected value of"
                        + " all shares.",
                List.of(">the withholder", ">honest miners", ">the operator"),
                scheme -> Stream.ofNullable(scheme.strategies())
                        .map(Strategies::withholding)
                        .map(result -> List.of(
                                gain(result.withholderGain()),
                                gain(result.honestMinersGain()),
                                gain(result.operatorGain()))),
                List.of());
    }

    private Section operator() {
        return section(
                "What the operator has when the last day ends, in " + numbers.symbol(),
                "Schemes that pay per share leave their fee in the reserve. The plots show how the reserve changes: the line"
                        + " is the median, the band covers nine runs in ten, and at the dashed line the deposit has run out.",
                List.of(">mean fee income", ">mean gain of the reserve", ">5th percentile", ">95th percentile"),
                scheme -> {
                    Operator operator = scheme.operator();
                    return Stream.of(List.of(
                            cell(operator.feeIncome().mean(), coins),
                            cell(operator.reserveChange().mean(), coins),
                            cell(operator.reserveChange().p5(), coins),
                            cell(operator.reserveChange().p95(), coins)));
                },
                plots.reserve());
    }

    private Section risk() {
        DoubleFunction<String> reserve = baseUnits -> significant(numbers.toCoins(baseUnits));
        return section(
                "The risk of ruin, and the reserve in " + numbers.symbol() + " for a risk of 1 in 1,000",
                "Ruin means that the deposit runs out before the last day ends. The upper limit of the reserve for the period"
                        + " needs 3,700 runs. The reserve for an unlimited time assumes that all profits stay in it,"
                        + " and that the block reward never falls.",
                List.of(">deposit", ">ruin in percent", ">reserve for the period", ">reserve for all time"),
                scheme -> Stream.ofNullable(scheme.operator().risk())
                        .map(risk -> List.of(
                                Cell.of(reserve.apply((double) risk.deposit())),
                                cell(risk.chanceOfRuin(), NumberText::percent),
                                cell(risk.reserveForPeriod(), reserve),
                                cell(risk.reserveForever(), reserve, "none is enough"))),
                List.of());
    }

    private Section planning() {
        return section(
                "The first block, the window, and the journal that it keeps at " + setting.shareRate()
                        + " shares per second",
                "What miners do not get of the first block goes to the pool's fee or stays in the reserve. The pool cannot"
                        + " delete shares that its scheme may still read.",
                List.of(">percent of first block to miners", ">window in days", ">journal in days", ">on disk"),
                scheme -> {
                    SchemeReport.Planning planning = scheme.planning();
                    boolean isBounded = Double.isFinite(planning.retainedDays());
                    return Stream.of(List.of(
                            cell(scheme.operator().firstBlockPart(), NumberText::percent),
                            Cell.of(planning.windowDays() == 0 ? "-" : significant(planning.windowDays())),
                            Cell.of(isBounded ? significant(planning.retainedDays()) : "all"),
                            Cell.of(isBounded ? withPrefix(planning.retainedBytes(), "B") : "all")));
                },
                List.of());
    }

    /** Returns a table whose rows begin with their scheme. */
    private Section section(
            String title,
            String explanation,
            List<String> headings,
            Function<SchemeReport, Stream<List<Cell>>> rowsOfScheme,
            List<Figure> figures) {
        List<String> labels = SchemeLabels.of(
                report.schemes().stream().map(SchemeReport::payout).toList());
        List<List<Cell>> rows = new ArrayList<>();
        for (int i = 0; i < labels.size(); i++) {
            Cell label = Cell.of(labels.get(i));
            rowsOfScheme
                    .apply(report.schemes().get(i))
                    .forEach(cells -> rows.add(
                            Stream.concat(Stream.of(label), cells.stream()).toList()));
        }
        return new Section(
                title,
                explanation,
                Stream.concat(Stream.of("scheme"), headings.stream()).toList(),
                rows,
                figures);
    }
}
