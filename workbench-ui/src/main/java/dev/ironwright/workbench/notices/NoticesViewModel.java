package dev.ironwright.workbench.notices;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Holds the most recent notifications, including all otherwise unhandled exceptions.
///
/// Information expires once there has been time to read it. Faults do not expire, because the
/// user may need their details.
public final class NoticesViewModel {

    /// A notification for the user.
    ///
    /// @param details a stack trace for bug reports, or empty
    public record Notice(Kind kind, String text, String details) {}

    /// The severity of a notification.
    public enum Kind {
        INFORMATION,
        ERROR
    }

    private static final int MAX_NOTICES = 3;
    private static final Duration BASE_LIFETIME = Duration.ofSeconds(6);
    private static final Duration TIME_PER_CHARACTER = Duration.ofMillis(60);

    private final Map<Notice, Duration> remainingLifetimes = new HashMap<>();
    private final BooleanProperty paused = new SimpleBooleanProperty();
    private final ObservableList<Notice> notices = FXCollections.observableArrayList();

    /// Stored in a field, because the underlying list references this view only weakly.
    private final ObservableList<Notice> view = FXCollections.unmodifiableObservableList(notices);

    /// Returns the current notices, newest first.
    public ObservableList<Notice> notices() {
        return view;
    }

    /// Shows an informational notice.
    public void inform(String text) {
        add(new Notice(Kind.INFORMATION, text, ""));
    }

    /// Shows an error notice, with the stack trace as its details.
    public void reportError(Throwable thrown) {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        var message = thrown.getMessage();
        var text = message == null || message.isBlank() ? thrown.toString() : message;
        add(new Notice(Kind.ERROR, text, trace.toString()));
    }

    public void dismiss(Notice notice) {
        remainingLifetimes.remove(notice);
        notices.remove(notice);
    }

    /// Dismisses all error notices.
    public void dismissErrors() {
        notices.removeIf(notice -> notice.kind() == Kind.ERROR);
    }

    /// While true, no notice ages.
    public BooleanProperty pausedProperty() {
        return paused;
    }

    /// Ages the notices, and dismisses those that have expired.
    public void elapse(Duration time) {
        if (!paused.get()) {
            remainingLifetimes.replaceAll((_, timeLeft) -> timeLeft.minus(time));
            Map.copyOf(remainingLifetimes)
                    .forEach((notice, timeLeft) -> {
                        if (!timeLeft.isPositive()) {
                            dismiss(notice);
                        }
                    });
        }
    }

    private void add(Notice notice) {
        notices.removeIf(each -> each.kind() == notice.kind() && each.text().equals(notice.text()));
        if (notices.size() == MAX_NOTICES) {
            dismiss(
                    notices.reversed().stream()
                            .filter(each -> each.kind() == Kind.INFORMATION)
                            .findFirst()
                            .orElse(notices.getLast()));
        }
        if (notice.kind() == Kind.INFORMATION) {
            var readingTime = TIME_PER_CHARACTER.multipliedBy(notice.text().length());
            remainingLifetimes.put(notice, BASE_LIFETIME.plus(readingTime));
        }
        notices.addFirst(notice);
    }
}
