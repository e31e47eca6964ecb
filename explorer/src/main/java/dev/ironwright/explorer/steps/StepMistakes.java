package dev.ironwright.explorer.steps;

import static java.util.stream.Collectors.joining;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;

/// Creates the model errors for invalid action outcomes, such as sending to a nonexistent host.
public final class StepMistakes {

    private StepMistakes() {}

    /// An action over the shared variables alone has no host that could send.
    ///
    /// @throws MistakeException when it sends or writes
    public static void checkShared(BoundAction action, Move<?> move) {
        if (!move.sent().isEmpty() || move.shared().isPresent()) {
            throw Mistake.malformed(
                    action.action().getClass(),
                    "`send` and `write` require a host, but are used by the shared action "
                            + action.type().name(),
                    "Pass the new shared variables to `to`, and send packets from a"
                            + " host's action.");
        }
    }

    public static MistakeException noSuchHost(
            Outcome.Send send, BoundAction action, List<HostId> hosts) {
        return new Mistake(
                        Mistake.Kind.NO_SUCH_HOST,
                        Mistake.Site.of(action.action().getClass(), "step"),
                        "a packet is sent to %s, which does not exist; the hosts are %s"
                                .formatted(send.to(), hosts),
                        "Take host ids from `at`, from packets or from action"
                                + " parameters instead of computing them.")
                .asException();
    }

    /// Returns an exception's message after a colon, or an empty string if it has none.
    public static String detail(Throwable thrown) {
        return thrown.getMessage() == null ? "" : ": " + thrown.getMessage();
    }

    /// Formats an outcome like the model code that creates it.
    public static String describe(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Skip<?>(var reason) -> "skip(\"%s\")".formatted(reason);
            case Outcome.Stay<?> _ -> "stay()";
            case Outcome.OneOf<?>(var moves) ->
                    moves.stream()
                            .map(StepMistakes::describe)
                            .collect(joining(", ", "oneOf(", ")"));
            case Move<?> move ->
                    "to(%s)".formatted(move.next())
                            + move.sent().stream()
                                    .map(it -> ".send(%s, %s)".formatted(it.to(), it.message()))
                                    .collect(joining())
                            + move.shared().map(it -> ".write(%s)".formatted(it)).orElse("");
        };
    }
}
