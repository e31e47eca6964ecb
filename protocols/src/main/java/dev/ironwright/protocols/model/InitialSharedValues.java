package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Setup;

import java.util.Collection;
import java.util.List;

/// Decides whether a collection passed to [Setup#shared] is one initial value or lists several.
final class InitialSharedValues {

    private InitialSharedValues() {}

    /// Returns the setup with the collection's elements as its initial values, unless the actions
    /// accept the collection itself as the shared variables.
    ///
    /// @throws MistakeException if that leaves no initial value
    static Setup expandCollection(Model model, Setup setup) {
        if (setup.shared().size() != 1
                || !(setup.shared().getFirst() instanceof Collection<?> values)
                || model.actions().stream()
                        .flatMap(action -> action.shared().stream())
                        .allMatch(sharedType -> sharedType.isInstance(values))) {
            return setup;
        }
        if (values.isEmpty()) {
            throw new Mistake(
                            Mistake.Kind.NO_INITIAL_STATE,
                            Mistake.Site.of(model.type(), "setup"),
                            "there is no initial state: the collection passed to `shared` is empty",
                            "Pass at least one initial value, and check whether a bound is 0.")
                    .asException();
        }
        return new Setup(
                setup.roles(),
                setup.network(),
                List.<Object>copyOf(values),
                setup.ghost(),
                setup.agreements(),
                setup.assumptions());
    }
}
