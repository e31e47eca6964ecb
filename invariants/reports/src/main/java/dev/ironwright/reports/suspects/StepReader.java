package dev.ironwright.reports.suspects;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.explain.OutcomeLines;
import dev.ironwright.reports.explain.StepInputs;
import dev.ironwright.reports.suspects.LocalStep.Branch;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Creates the [LocalStep]s of an instance, from its tables or from its traces. Thread-safe.
final class StepReader {
    private static final Branch CRASH = new Branch(Step.Crash.class, Optional.empty(), List.of());

    private final Instance instance;
    private final OutcomeLines lines;

    /// Equal branches are identical, which makes their frequent comparison fast.
    private final Interner<Branch> branches = Interners.newStrongInterner();

    StepReader(Instance instance, OutcomeLines lines) {
        this.instance = instance;
        this.lines = lines;
    }

    Instance instance() {
        return instance;
    }

    LocalStep of(LocalCell cell, Outcome.Move<?> move) {
        var local = instance.local(cell.key().host());
        return of(new StepInputs(cell.action().action(), cell.state(), cell.read(), local), move);
    }

    /// Returns the local steps that produce a transition. A trace does not record the partner of a
    /// pair action, so there can be several. Of the faults, only a crash has one.
    List<LocalStep> of(GlobalState before, Trace.Transition transition) {
        if (transition.step() instanceof Step.Crash(var host)) {
            int index = instance.indexOf(host);
            var after = transition.after().hosts().get(index).state();
            return List.of(ofCrash(host, before.hosts().get(index).state(), after));
        }
        return Values.map(
                StepInputs.allOf(instance, before, transition),
                it -> of(it, it.moveOf(before, transition).orElseThrow()));
    }

    /// The model decides what survives a crash, so a crash can be faulty. Other faults cannot.
    static LocalStep ofCrash(HostId host, Object before, Object after) {
        return new LocalStep(
                LocalStep.NOT_STORED, CRASH, host, null, before, before, Outcome.to(after));
    }

    private LocalStep of(StepInputs inputs, Outcome.Move<?> move) {
        var sentTypes = new TreeSet<String>();
        for (var send : move.sent()) {
            sentTypes.add(send.message().getClass().getSimpleName());
        }
        var type = inputs.action().getClass();
        return new LocalStep(
                LocalStep.NOT_STORED,
                branches.intern(new Branch(type, lines.of(inputs), List.copyOf(sentTypes))),
                ActionType.isOfNoHost(type) ? null : inputs.local().self(),
                inputs.action(),
                inputs.state(),
                inputs.input(),
                move);
    }
}
