package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.domain.Cube;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.StepRunner;

import java.util.Objects;
import java.util.Optional;

/// The inputs of one evaluation of an action, as ids; -1 marks an unused input.
///
/// @param inbox the packets that must be present or absent, if the action reads an inbox
record StepReads(BoundAction action, int host, int state, int shared, int packet, Cube inbox) {

    StepReads(BoundAction action, int host, int state, int shared, int packet) {
        this(action, host, state, shared, packet, Cube.ANY);
    }

    StepReads finding(Cube there) {
        return new StepReads(action, host, state, shared, packet, there);
    }

    /// The step, and the state of the host that takes it.
    Mistake.Site site(StateSpace space) {
        var actor =
                host < 0
                        ? Optional.<String>empty()
                        : Optional.of(
                                "%s = %s"
                                        .formatted(
                                                space.instance().hosts().get(host),
                                                space.value(host, state)));
        return new Mistake.Site(
                action.action().getClass().getName(),
                "step",
                0,
                Optional.of(action.type().name()),
                actor);
    }

    /// What the step does; of a step that reads an inbox, [#answer(StateSpace, Inbox)] tells.
    Outcome<?> answer(StateSpace space) {
        return switch (action.action()) {
            case HostAction<?> _ -> answer(space, value(space), value(space));
            case Receive<?, ?> _ -> answer(space, value(space), space.packet(packet));
            case HostSharedAction<?, ?> _ -> answer(space, value(space), variables(space));
            case SharedAction<?> _ -> answer(space, variables(space), variables(space));
            case ReadInbox<?, ?> _, PairAction<?, ?> _, ReadHosts<?, ?> _ ->
                    throw new IllegalStateException(
                            "an inbox or other hosts' states are required to evaluate action "
                                    + action.type().name());
        };
    }

    /// What the step does with what it finds in its inbox.
    Outcome<?> answer(StateSpace space, Inbox<?> found) {
        return answer(space, value(space), found);
    }

    private Outcome<?> answer(StateSpace space, Object self, Object read) {
        var instance = space.instance();
        var at = instance.local(host);
        var answer = StepRunner.answer(action.action(), self, read, at);
        return space.steps()
                .taken(
                        action.action(),
                        self,
                        read,
                        at,
                        Objects.requireNonNull(answer, "the step returned null"));
    }

    private Object value(StateSpace space) {
        return space.value(host, state);
    }

    private Object variables(StateSpace space) {
        return space.value(space.sharedSlot(), shared);
    }
}
