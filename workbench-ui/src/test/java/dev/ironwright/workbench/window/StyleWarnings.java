package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Collects JavaFX CSS warnings and fails the test if there are any.
final class StyleWarnings extends Handler {

    /// A strong reference, because an unreferenced logger is collected with its handlers.
    private static final Logger CSS = Logger.getLogger("javafx.css");

    private final List<String> messages = new CopyOnWriteArrayList<>();

    static {
        // The failing test reports the warnings, so do not print them.
        CSS.setUseParentHandlers(false);
    }

    /// Starts collecting warnings.
    StyleWarnings() {
        CSS.addHandler(this);
    }

    /// Runs a task with CSS warnings disabled. Call it on the JavaFX thread.
    static <T> T silently(Supplier<T> work) {
        CSS.setLevel(Level.OFF);
        try {
            return work.get();
        } finally {
            CSS.setLevel(null);
        }
    }

    @Override
    public void publish(LogRecord record) {
        if (!isLookup(record.getMessage())) {
            messages.add(record.getMessage());
        }
    }

    /// Returns true for a warning about an unresolved theme colour. Such warnings are ignored,
    /// because JavaFX sometimes logs them for nodes that are briefly outside a window.
    /// `ThemeColoursTest` checks that all colours are defined.
    private static boolean isLookup(String message) {
        return message.contains("while resolving lookups")
                || message.contains("java.lang.String cannot be cast to class javafx.scene.paint.");
    }

    @Override
    public void flush() {}

    /// Stops collecting, and fails the test if there was a warning.
    @Override
    public void close() {
        CSS.removeHandler(this);
        assertEquals(List.of(), messages);
    }
}
