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
    /// @param stackTrace a stack trace for bug reports, or empty
    public record Notice(NoticeKind kind, String text, String stackTrace) {}

    /// The severity of a notification.
    public enum NoticeKind {
        INFORMATION,
        ERROR
    }

    private static final int MAX_NOTICES = 3;
    private static final Duration BASE_LIFETIME = Duration.ofSeconds(6);
    private static final Duration READING_TIME_PER_CHARACTER = Duration.ofMillis(60);

    private final Map<Notice, Duration> remainingLifetimes = new HashMap<>();
    private final BooleanProperty expiryPaused = new SimpleBooleanProperty();
    private final ObservableList<Notice> notices = FXCollections.observableArrayList();

    /// Stored in a field, because the underlying list references this view only weakly.
    private final ObservableList<Notice> readOnlyNotices =
            FXCollections.unmodifiableObservableList(notices);

    /// Returns the current notices, newest first.
    public ObservableList<Notice> notices() {
        return readOnlyNotices;
    }

    /// Shows an informational notice.
    public void showInformation(String text) {
        add(new Notice(NoticeKind.INFORMATION, text, ""));
    }

    /// Shows an error notice, with the stack trace as its details.
    public void reportError(Throwable failure) {
        var stackTraceWriter = new StringWriter();
        failure.printStackTrace(new PrintWriter(stackTraceWriter));
        var message = failure.getMessage();
        var text = message == null || message.isBlank() ? failure.toString() : message;
        add(new Notice(NoticeKind.ERROR, text, stackTraceWriter.toString()));
    }

    public void dismiss(Notice notice) {
        remainingLifetimes.remove(notice);
        notices.remove(notice);
    }

    /// Dismisses all error notices.
    public void dismissErrors() {
        notices.removeIf(notice -> notice.kind() == NoticeKind.ERROR);
    }

    /// While true, no notice ages.
    public BooleanProperty expiryPausedProperty() {
        return expiryPaused;
    }

    /// Ages the newest notice, which is the only visible one, and dismisses it if it has expired.
    public void ageNotices(Duration elapsedTime) {
        if (!expiryPaused.get() && !notices.isEmpty()) {
            var notice = notices.getFirst();
            var timeLeft =
                    remainingLifetimes.computeIfPresent(notice, (_, it) -> it.minus(elapsedTime));
            if (timeLeft != null && !timeLeft.isPositive()) {
                dismiss(notice);
            }
        }
    }

    private void add(Notice notice) {
        notices.removeIf(existingNotice ->
                existingNotice.kind() == notice.kind()
                        && existingNotice.text().equals(notice.text()));
        if (notices.size() == MAX_NOTICES) {
            dismiss(
                    notices.reversed().stream()
                            .filter(existingNotice ->
                                    existingNotice.kind() == NoticeKind.INFORMATION)
                            .findFirst()
                            .orElse(notices.getLast()));
        }
        if (notice.kind() == NoticeKind.INFORMATION) {
            var readingTime = READING_TIME_PER_CHARACTER.multipliedBy(notice.text().length());
            remainingLifetimes.put(notice, BASE_LIFETIME.plus(readingTime));
        }
        notices.addFirst(notice);
    }
}
