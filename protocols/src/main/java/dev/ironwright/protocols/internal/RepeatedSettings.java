package dev.ironwright.protocols.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the calls in a model's `setup` that configure a setting for the second time.
public final class RepeatedSettings {

    private static final ScopedValue<Set<String>> COLLECTED_WARNINGS = ScopedValue.newInstance();

    private static final Set<String> BUILDER_CLASS_NAMES =
            Set.of(
                    RepeatedSettings.class.getName(),
                    "dev.ironwright.protocols.Setup",
                    "dev.ironwright.protocols.Faults");

    private RepeatedSettings() {}

    /// Runs `setupCode` and returns the location, effect and remedy of each repeated call.
    public static List<String> collectWarnings(Runnable setupCode) {
        var warnings = new LinkedHashSet<String>();
        ScopedValue.where(COLLECTED_WARNINGS, warnings).run(setupCode);
        return List.copyOf(warnings);
    }

    /// Reports a call that replaces an earlier value, if `isRepeated` is true.
    public static void reportIfReplaced(boolean isRepeated, String methodName) {
        reportIfRepeated(
                isRepeated, methodName, "replaces the earlier value. Keep only one of the calls");
    }

    /// Reports a call and its effect, if `isRepeated` is true. Does nothing outside
    /// [#collectWarnings].
    public static void reportIfRepeated(
            boolean isRepeated, String methodName, String effectDescription) {
        if (isRepeated && COLLECTED_WARNINGS.isBound()) {
            var message =
                    "%sa second .%s(…) %s"
                            .formatted(callerLocation(), methodName, effectDescription);
            COLLECTED_WARNINGS.get().add(message);
        }
    }

    private static String callerLocation() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.filter(it -> !BUILDER_CLASS_NAMES.contains(it.getClassName()))
                                .findFirst())
                .filter(frame -> frame.getFileName() != null)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber() + ": ")
                .orElse("");
    }
}
