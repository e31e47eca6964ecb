package dev.ironwright.protocols.generator.internal;

import com.google.common.base.CaseFormat;

import dev.ironwright.protocols.Fault;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.runtime.ActionTimer;
import dev.ironwright.runtime.HostCode;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds server actions whose names suggest a fault or an attacker, but which lack [Fault].
public final class FaultActions {

    /// Matches a name in snake case, with an optional subject such as `node_`.
    private static final Pattern FAULT_NAME =
            Pattern.compile(
                    "(\\w+_)?(crash(es)?|reboots?|byzantine|malicious|attack(s|er)?|adversary"
                            + "|intruder|equivocates?|forges?|tampers?|corrupts?|amnesia)(_\\w+)?"
                            + "|(\\w+_)?(fails?|restarts?|dies?)"
                            + "|(fail|restart|kill)_(node|server|host|replica|process|leader)"
                            + "|(lose|drop|duplicate)_(message|msg|packet|state|disk)s?"
                            + "|lose|drop|duplicate");

    /// Matches the name of an action that reacts to a fault.
    private static final Pattern REACTION_NAME =
            Pattern.compile("(on|handle|detect|suspect|report|recover|receive|notice)_\\w+");

    private FaultActions() {}

    /// Returns a warning for each such action.
    public static List<String> warnings(Instance instance) {
        var model = instance.model();
        return model.actions().stream()
                .filter(it -> !model.isOfSearch(it) && !instance.setup().isOutside(it.state()))
                .filter(it -> it.shared().isEmpty() && it.other().isEmpty())
                .filter(it -> !it.record().isAnnotationPresent(Fault.class))
                .map(ActionType::name)
                .filter(FaultActions::suggestsFault)
                .map(name ->
                        name
                                + " seems to model a fault, but servers take it like any other"
                                + " action. Mark it @Fault, or @Fault(false) if it is part of the"
                                + " protocol.")
                .toList();
    }

    /// Returns a warning that names the actions which servers take whenever they are enabled. If a
    /// request is not answered, one of them may be a fault with an unsuspicious name.
    static Optional<String> spontaneousActionsWarning(Instance instance, HostCode code) {
        var model = instance.model();
        var timed = code.timers().stream().map(ActionTimer::action).toList();
        return model.actions().stream()
                .filter(it -> !model.isOfSearch(it) && !instance.setup().isOutside(it.state()))
                .filter(it -> it.message().isEmpty() && !timed.contains(it.name()))
                .filter(it -> !it.record().isAnnotationPresent(Fault.class))
                .filter(it -> Trigger.of(it.record()) != Trigger.APPLICATION)
                .map(ActionType::name)
                .reduce((first, next) -> first + ", " + next)
                .map(names ->
                        "servers take these actions whenever they are enabled: "
                                + names
                                + ". If one of them models a fault, mark it @Fault.");
    }

    private static boolean suggestsFault(String actionName) {
        var words = CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, actionName);
        return FAULT_NAME.matcher(words).matches() && !REACTION_NAME.matcher(words).matches();
    }
}
