package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Progress;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.time.Duration;
import java.util.Optional;

/// Holds the subject of an operation's latest search, once that search has taken long enough that
/// it may never end.
public final class LongSearch {
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);

    private final ReadOnlyObjectWrapper<Optional<ConfiguredModel>> subject =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    public ReadOnlyObjectProperty<Optional<ConfiguredModel>> subjectProperty() {
        return subject.getReadOnlyProperty();
    }

    /// Call this when a search starts.
    public void reset() {
        subject.set(Optional.empty());
    }

    public void onProgress(ConfiguredModel searched, Progress.Snapshot snapshot) {
        if (snapshot.census().elapsed().compareTo(MIN_DURATION) >= 0) {
            report(searched);
        }
    }

    /// Reports a search regardless of its duration.
    void report(ConfiguredModel searched) {
        // A search from a selected state may ignore the model's bounds.
        if (subject.get().isEmpty() && searched.prefixTrace().isEmpty()) {
            subject.set(Optional.of(searched));
        }
    }
}
