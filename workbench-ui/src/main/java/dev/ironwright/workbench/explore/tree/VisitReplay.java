package dev.ironwright.workbench.explore.tree;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace.Transition;
import dev.ironwright.invariants.report.Event;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.StateChange;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.steps.Interventions;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Replays an exploration tree against an edited model, recording why any step is no longer
/// enabled. Values are compared structurally because each model version has its own classes.
public final class VisitReplay {

    private final Instance old;
    private final Instance next;
    private final ExploredModel model;
    private final Map<ExplorationNode, ExplorationNode> followed = new HashMap<>();

    public VisitReplay(Instance old, ExploredModel model) {
        this.old = old;
        this.model = model;
        next = model.instance(false);
    }

    /// The same visits, standing on the same one or, where it is no longer reached, on the last before it.
    ///
    /// @param initial the initial states of the new version; at least one
    public ExplorationTree replay(ExplorationTree visits, List<GlobalState> initial) {
        var tree = new ExplorationTree(nearest(visits.roots().getFirst().state(), initial));
        for (var root : visits.roots()) {
            tree.begin(nearest(root.state(), initial));
            follow(root, tree.current());
        }
        var here = visits.current().way().reversed().stream().map(followed::get);
        tree.go(here.filter(Objects::nonNull).findFirst().orElse(tree.current()));
        return tree;
    }

    private void follow(ExplorationNode from, ExplorationNode to) {
        followed.put(from, to);
        from.remarks().forEach(to::remark);
        var withheld = from.interventions();
        var hosts = Set.copyOf(next.hosts());
        var dropped = withheld.dropped().stream().map(Trees::of).toList();
        to.intervene(
                new Interventions(
                        Sets.intersection(withheld.stopped(), hosts),
                        Sets.intersection(withheld.isolated(), hosts),
                        Sets.filter(
                                Set.copyOf(to.state().network()),
                                packet -> dropped.contains(Trees.of(packet)))));
        for (var child : from.children()) {
            var step = child.transition().orElseThrow();
            var event = Event.of(step.step(), old);
            var same =
                    model.successors(to.state(), to.beyond()).stream()
                            .filter(each -> alike(event, Event.of(each.transition().step(), next)))
                            .min(Comparator.comparingInt(it -> distance(step, it.transition())));
            same.ifPresentOrElse(
                    it -> follow(child, to.child(it.transition(), it.beyond())),
                    () -> to.lose(lost(event, to, child)));
        }
    }

    /// What a step sends may have changed.
    private static boolean alike(Event old, Event now) {
        return old instanceof Event.Taken(var host, var action, var values, var received, var _)
                        && now
                                instanceof
                                Event.Taken(
                                        var itsHost,
                                        var itsAction,
                                        var itsValues,
                                        var itsReceived,
                                        var _)
                ? host.equals(itsHost)
                        && action.equals(itsAction)
                        && values.equals(itsValues)
                        && received.equals(itsReceived)
                : old.equals(now);
    }

    private int distance(Transition before, Transition now) {
        return distance(before.after(), now.after());
    }

    private int distance(GlobalState before, GlobalState now) {
        return StateChange.between(
                        Snapshot.of(before, old.setup().network()),
                        Snapshot.of(now, next.setup().network()))
                .size();
    }

    private GlobalState nearest(GlobalState state, List<GlobalState> among) {
        return among.stream()
                .min(Comparator.comparingInt(each -> distance(state, each)))
                .orElseThrow();
    }

    private String lost(Event event, ExplorationNode at, ExplorationNode child) {
        long after = count(child) - 1;
        return "%s is no longer possible: %s%s"
                .formatted(
                        event.words(),
                        why(event, at.state(), at.beyond()),
                        after == 0 ? "" : " (later states omitted: %,d)".formatted(after));
    }

    private String why(Event event, GlobalState state, boolean beyond) {
        if (!(event instanceof Event.Taken(var host, var action, var _, var received, var _))) {
            return "the step is disabled in the edited model";
        }
        if (next.model().actions().stream().noneMatch(type -> type.name().equals(action))) {
            return "the action no longer exists";
        }
        var packets = state.network().stream().map(Trees::of).toList();
        if (received.filter(packet -> !packets.contains(packet)).isPresent()) {
            return "its packet is not in the network";
        }
        var reasons =
                model.exploration(beyond).disabled(state).stream()
                        .filter(each -> each.host().map(Object::toString).equals(host))
                        .filter(each -> each.action().getClass().getSimpleName().equals(action))
                        .filter(each -> concerns(each, received))
                        .map(Disabled::reason)
                        .distinct()
                        .collect(Collectors.joining("; "));
        return reasons.isEmpty() ? "the action's parameters have changed" : reasons;
    }

    private static boolean concerns(Disabled disabled, Optional<Tree> received) {
        return received.isEmpty()
                || disabled.packet().isEmpty()
                || disabled.packet().map(Trees::of).equals(received);
    }

    /// How much was visited from a visit on, with itself.
    private static long count(ExplorationNode from) {
        return 1 + from.children().stream().mapToLong(VisitReplay::count).sum();
    }
}
