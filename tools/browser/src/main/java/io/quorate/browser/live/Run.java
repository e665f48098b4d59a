package io.quorate.browser.live;

import io.quorate.browser.nodes.Nodes;
import io.quorate.browser.nodes.RealNodes;
import io.quorate.browser.nodes.SimulatedNodes;
import io.quorate.browser.report.Chart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** One cluster for each protocol, under the same load and the same actions. Time passes in steps. Not thread-safe. */
final class Run implements AutoCloseable {
    static final long STEP_MILLIS = 50;

    /** The number of samples in a chart: 20 seconds. */
    private static final int WINDOW = 80;

    private final List<Side> sides = new ArrayList<>();
    private Script script;
    /** The number of actions of the script that have happened. */
    private int performed;

    private long millis;

    /** Starts all clusters, and waits until they serve clients. */
    Run(Script script, Protocols protocols, boolean real) {
        this.script = script;
        try {
            for (String protocol : protocols.names()) {
                Nodes nodes = real
                        ? new RealNodes(protocol, script.voters(), script.autopilot())
                        : new SimulatedNodes(
                                protocol, script.voters(), script.seed(), protocols.names(), script.autopilot());
                sides.add(new Side(protocol, protocols, nodes, script.autopilot()));
            }
            sides.forEach(Side::awaitStart);
            // In two passes, so that real clusters wait at the same time.
            sides.forEach(side -> side.autopilot.ifPresent(pilot -> pilot.startStandbys(script.nodes())));
            sides.forEach(side -> side.autopilot.ifPresent(AutopilotWatch::awaitStandbys));
            sides.forEach(side -> side.clients.send());
            performDue();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    long millis() {
        return millis;
    }

    /** Adds an action to the script, and performs it now. */
    void perform(Action action) {
        script = script.with(millis, action);
        performDue();
    }

    void step() {
        sides.forEach(Side::step);
        millis += STEP_MILLIS;
        performDue();
    }

    private void performDue() {
        while (performed < script.actions().size()
                && script.actions().get(performed).millis() <= millis) {
            Action action = script.actions().get(performed++).action();
            List<String> changing =
                    sides.stream().filter(Side::isChanging).map(Side::name).toList();
            if (action.isChange() && !changing.isEmpty()) {
                // Otherwise only the faster clusters would get this change.
                String reason = "a change is still under way in " + String.join(", ", changing)
                        + "; try again when it has finished";
                sides.forEach(side -> side.refuse(action, reason));
            } else {
                sides.forEach(side -> side.perform(action));
            }
        }
    }

    View view() {
        return new View(
                millis,
                View.Inputs.of(script),
                sides.stream().map(Side::view).toList(),
                chart("Throughput: commands per second", false, Clients.Sample::perSecond),
                chart("Latency: longest wait, in ms", true, Clients.Sample::longestMillis));
    }

    private Chart chart(String title, boolean logarithmic, ToDoubleFunction<Clients.Sample> value) {
        int count = (int) (millis / Clients.SAMPLE_MILLIS);
        int first = Math.max(0, count - WINDOW);
        List<Integer> window = IntStream.range(first, first + WINDOW).boxed().toList();
        Map<String, List<Double>> lines = new LinkedHashMap<>();
        for (Side side : sides) {
            lines.put(
                    side.name(),
                    window.stream()
                            .map(i -> i < count
                                    ? value.applyAsDouble(side.clients.samples().get(i))
                                    : Double.NaN)
                            .toList());
        }
        List<Chart.Mark> marks = script.actions().stream()
                .limit(performed)
                .map(one -> new Chart.Mark(one.millis() / 1e3, one.action().inWords()))
                .toList();
        return new Chart(
                title,
                logarithmic,
                window.stream().map(i -> (i + 1) * Clients.SAMPLE_MILLIS / 1e3).toList(),
                lines,
                marks);
    }

    @Override
    public void close() {
        sides.forEach(side -> side.nodes.close());
    }
}
