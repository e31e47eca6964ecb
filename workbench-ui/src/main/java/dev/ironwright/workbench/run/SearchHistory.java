package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Census;

import java.util.ArrayList;
import java.util.List;

/// A bounded time series of search statistics. When full, it drops every second sample.
public final class SearchHistory {

    /// The search statistics at one point in time.
    ///
    /// @param isExplicitSearch false for a search over sets, which has no queue or depth to plot
    public record Sample(
            double elapsedSeconds,
            long distinctStateCount,
            long queuedStateCount,
            int depth,
            boolean isExplicitSearch) {

        static Sample of(Census searchStatistics) {
            return new Sample(
                    searchStatistics.elapsed().toNanos() / 1e9,
                    searchStatistics.distinct(),
                    searchStatistics.queued(),
                    searchStatistics.depth(),
                    searchStatistics.symbolic().isEmpty());
        }
    }

    private static final int MAX_SAMPLES = 600;

    private final List<Sample> samples = new ArrayList<>();
    private double minSpacingSeconds;

    /// Adds a sample unless it is too close to the previous one.
    void addSample(Census searchStatistics) {
        var sample = Sample.of(searchStatistics);
        if (samples.isEmpty()
                || sample.elapsedSeconds() - samples.getLast().elapsedSeconds()
                        >= minSpacingSeconds) {
            samples.add(sample);
        }
        if (samples.size() > MAX_SAMPLES) {
            dropEverySecondSample();
        }
    }

    /// Adds the final sample unconditionally.
    void addFinalSample(Census searchStatistics) {
        samples.add(Sample.of(searchStatistics));
    }

    void restore(List<Sample> storedSamples) {
        clear();
        samples.addAll(storedSamples);
    }

    void clear() {
        samples.clear();
        minSpacingSeconds = 0;
    }

    public List<Sample> samples() {
        return List.copyOf(samples);
    }

    private void dropEverySecondSample() {
        for (int i = samples.size() - 2; i > 0; i -= 2) {
            samples.remove(i);
        }
        minSpacingSeconds = 2 * samples.getLast().elapsedSeconds() / MAX_SAMPLES;
    }
}
