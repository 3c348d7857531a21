package io.otedama.pool.data.simulate;

import io.otedama.pool.data.simulate.Document.Figure;
import io.otedama.pool.data.simulate.SvgPlot.Point;
import io.otedama.simulator.SchemeReport;
import io.otedama.simulator.SchemeReport.Band;
import io.otedama.simulator.SimulationReport;
import io.otedama.simulator.Spread;
import io.otedama.simulator.Strategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** Draws the plots of a synthetic simulation: one per scheme, side by side on the same scale. */
record SimulationPlots(SimulationReport report, List<MinerGroup> groups, NumberText numbers) {
    private static final int PERCENT = 100;

    List<Figure> earnings() {
        return figures(scheme -> {
            SvgPlot plot = SvgPlot.ofRows("percent of expected value").withReference(PERCENT * scheme.fairPart());
            for (MinerGroup group : groups) {
                Spread earnings = group.in(scheme).earnings();
                plot.addRow(
                        group.name(),
                        PERCENT * earnings.p5().value(),
                        PERCENT * earnings.mean().value(),
                        PERCENT * earnings.p95().value());
            }
            return Optional.of(plot);
        });
    }

    List<Figure> credited() {
        return figures(scheme -> Optional.of(
                SvgPlot.ofCurve("day", "percent of expected value", points(scheme.credited(), part -> PERCENT * part))
                        .withReference(PERCENT * scheme.fairPart())));
    }

    List<Figure> reserve() {
        return figures(scheme -> {
            SchemeReport.Operator operator = scheme.operator();
            SchemeReport.Risk risk = operator.risk();
            SvgPlot plot = SvgPlot.ofCurve("day", numbers.symbol(), points(operator.reserve(), numbers::toCoins));
            if (risk != null && risk.chanceOfRuin().value() > 0) {
                return Optional.of(plot.withReference(-numbers.toCoins((double) risk.deposit())));
            }
            boolean moves = operator.reserve().stream().anyMatch(band -> band.p5() != 0 || band.p95() != 0);
            return moves ? Optional.of(plot) : Optional.empty();
        });
    }

    List<Figure> hopping() {
        return figures(scheme -> Stream.ofNullable(scheme.strategies())
                .flatMap(strategies -> strategies.hoppers().stream())
                .filter(hopper -> hopper.strategy() == Strategy.EARLY_IN_ROUND)
                .filter(hopper -> Double.isFinite(hopper.gain().high()))
                .findFirst()
                .map(hopper -> hopper.trials().stream()
                        .map(trial -> new Point(
                                PERCENT * trial.threshold(),
                                PERCENT * trial.gain().low(),
                                PERCENT * trial.gain().value(),
                                PERCENT * trial.gain().high()))
                        .toList())
                .map(points -> SvgPlot.ofCurve("effort of the round, in percent", "gain in percent", points)
                        .withReference(0)));
    }

    private static List<Point> points(List<Band> bands, DoubleUnaryOperator scale) {
        return bands.stream()
                .map(band -> new Point(
                        band.day(),
                        scale.applyAsDouble(band.p5()),
                        scale.applyAsDouble(band.median()),
                        scale.applyAsDouble(band.p95())))
                .toList();
    }

    private List<Figure> figures(Function<SchemeReport, Optional<SvgPlot>> plotOfScheme) {
        List<Figure> figures = new ArrayList<>();
        for (int i = 0; i < report.schemes().size(); i++) {
            SchemeReport scheme = report.schemes().get(i);
            int series = i;
            plotOfScheme.apply(scheme).ifPresent(plot -> figures.add(new Figure(scheme.payout(), series, plot)));
        }
        return figures;
    }
}
