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

    /// Kept here, since loggers that nobody refers to are forgotten with their handlers.
    private static final Logger CSS = Logger.getLogger("javafx.css");

    private final List<String> messages = new CopyOnWriteArrayList<>();

    static {
        // They are told by the test that fails, and not on the console.
        CSS.setUseParentHandlers(false);
    }

    /// Listens from now on.
    StyleWarnings() {
        CSS.addHandler(this);
    }

    /// Does something without any warning, on the fx thread.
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

    /// Whether a colour of the theme was looked up in vain. JavaFX does that for nodes that are in no window
    /// for a moment, which hangs on time, and says it in two ways: of a colour, and of one in a list of
    /// colours, where a name stands instead. That all names are defined has a test of its own.
    private static boolean isLookup(String message) {
        return message.contains("while resolving lookups")
                || message.contains("java.lang.String cannot be cast to class javafx.scene.paint.");
    }

    @Override
    public void flush() {}

    /// Ends with an error if there was a warning.
    @Override
    public void close() {
        CSS.removeHandler(this);
        assertEquals(List.of(), messages);
    }
}
