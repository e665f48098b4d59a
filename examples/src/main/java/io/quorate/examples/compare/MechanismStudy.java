package io.quorate.examples.compare;

import static io.quorate.examples.compare.ChangeTrial.USUAL_WAIT;
import static io.quorate.examples.compare.MechanismTrial.DURATION;
import static io.quorate.examples.compare.MechanismTrial.WAIT;

import io.quorate.examples.compare.MechanismTrial.Leaving;
import io.quorate.examples.compare.MechanismTrial.Plan;
import io.quorate.spi.ProtocolFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Separates a stop-sign from joint consensus: by the voters that leave, the length of the links, and a lost leader. */
record MechanismStudy(List<ProtocolFactory> protocols) implements Study {
    private static final int DISTANT_MILLIS = 80;

    @Override
    public String heading() {
        return "Replacing voters on near and distant links";
    }

    @Override
    public List<String> method() {
        return List.of(
                String.format(
                        Locale.ROOT,
                        "The cluster has %d voters. The new nodes are learners that have already caught up, and the first"
                                + " of them requests the change. On near links, a frame takes less than 1 ms. On distant"
                                + " links, each frame has a random delay of up to %d ms, and frames stay in order.",
                        MechanismTrial.VOTERS,
                        DISTANT_MILLIS),
                "\"Lose the leader\" replaces a follower, and the leader's machine dies within 1 ms after the leader has"
                        + " appended and sent the change.",
                String.format(
                        Locale.ROOT,
                        "Clients use the voters that stay and survive, or else the new nodes. They write to these in"
                                + " turn, once every %d ms, without waiting for answers. The"
                                + " longest wait is that of the slowest write until %d ms after the change. For comparison,"
                                + " the last column has the longest wait in the %d ms before the change. A wait or a change"
                                + " has no end if it has not succeeded after %d s.",
                        MechanismTrial.WRITE_MILLIS,
                        MechanismTrial.AFTERMATH_MILLIS,
                        -MechanismTrial.WINDOW.from(),
                        MechanismTrial.TIMEOUT_MILLIS / 1_000));
    }

    @Override
    public List<Experiment> experiments() {
        List<Experiment> all = new ArrayList<>();
        for (int delay : List.of(0, DISTANT_MILLIS)) {
            all.add(experiment("Replace a follower", new Plan(Leaving.FOLLOWER, false, delay)));
            all.add(experiment("Replace the leader", new Plan(Leaving.LEADER, false, delay)));
            all.add(experiment("Replace all voters", new Plan(Leaving.ALL, false, delay)));
            all.add(experiment("Lose the leader", new Plan(Leaving.FOLLOWER, true, delay)));
        }
        return all;
    }

    private Experiment experiment(String title, Plan plan) {
        return new Experiment(
                title + (plan.delayMillis() == 0 ? ", near" : ", distant"), Mechanism.trials(protocols, plan::play));
    }

    @Override
    public List<List<Measure>> tables() {
        return List.of(List.of(WAIT, DURATION, USUAL_WAIT));
    }

    @Override
    public Window window() {
        return MechanismTrial.WINDOW;
    }

    @Override
    public List<Conclusions> conclusions(List<Results> results) {
        return List.of(
                Conclusions.of("Stop-sign or joint consensus: how long do clients wait?", results, WAIT),
                Conclusions.of("Stop-sign or joint consensus: how long does the change take?", results, DURATION));
    }
}
