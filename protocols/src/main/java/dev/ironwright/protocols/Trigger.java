package dev.ironwright.protocols;

import java.util.Locale;
import java.util.regex.Pattern;

/// What causes an action in manual exploration and in servers; see [Triggered].
public enum Trigger {
    /// The host takes the action as soon as it is enabled. This is the default for actions that
    /// receive packets.
    AUTOMATIC,
    /// The action models an expired timer. This is the default for other actions whose name contains
    /// `Timeout`, `TimesOut` or `Expire`.
    TIMEOUT,
    /// The action models an outside event, such as a client request. This is the default for all
    /// remaining actions.
    MANUAL,

    /// The action repeats at a fixed interval. This is the default for an action that is neither
    /// automatic nor a timeout, and whose name contains `Heartbeat`.
    PERIODIC,

    /// The application that embeds a server triggers the action, and supplies its parameters. A
    /// server never takes it on its own. In manual exploration, it is like [#MANUAL].
    APPLICATION;

    private static final Pattern TIMEOUT_NAME = Pattern.compile("timeout|timesout|expire");

    /// Returns what causes the actions of a class.
    public static Trigger of(Class<?> actionClass) {
        var annotation = actionClass.getAnnotation(Triggered.class);
        if (annotation != null) {
            return annotation.value();
        }
        if (Receive.class.isAssignableFrom(actionClass)
                || ReadInbox.class.isAssignableFrom(actionClass)) {
            return AUTOMATIC;
        }
        var name = actionClass.getSimpleName().toLowerCase(Locale.ROOT);
        if (TIMEOUT_NAME.matcher(name).find()) {
            return TIMEOUT;
        }
        return name.contains("heartbeat") ? PERIODIC : MANUAL;
    }
}
