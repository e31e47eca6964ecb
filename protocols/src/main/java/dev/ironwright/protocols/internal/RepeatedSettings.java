package dev.ironwright.protocols.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the calls in a model's `setup` that configure a setting for the second time.
public final class RepeatedSettings {

    private static final ScopedValue<Set<String>> FOUND = ScopedValue.newInstance();

    private static final Set<String> BUILDERS =
            Set.of(
                    RepeatedSettings.class.getName(),
                    "dev.ironwright.protocols.Setup",
                    "dev.ironwright.protocols.Faults");

    private RepeatedSettings() {}

    /// Runs `setup` and returns the location, effect and remedy of each repeated call.
    public static List<String> in(Runnable setup) {
        var found = new LinkedHashSet<String>();
        ScopedValue.where(FOUND, found).run(setup);
        return List.copyOf(found);
    }

    /// Reports a call that replaces an earlier value, if `isRepeated` is true.
    public static void replaces(boolean isRepeated, String method) {
        report(isRepeated, method, "replaces the earlier value. Keep only one of the calls");
    }

    /// Reports a call and its effect, if `isRepeated` is true. Does nothing outside [#in].
    public static void report(boolean isRepeated, String method, String effect) {
        if (isRepeated && FOUND.isBound()) {
            var message = "%sa second .%s(…) %s".formatted(location(), method, effect);
            FOUND.get().add(message);
        }
    }

    private static String location() {
        return StackWalker.getInstance()
                .walk(all -> all.filter(it -> !BUILDERS.contains(it.getClassName())).findFirst())
                .filter(frame -> frame.getFileName() != null)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber() + ": ")
                .orElse("");
    }
}
