package dev.ironwright.workbench.run;

import java.util.Locale;

/// Chooses and formats round values for chart axes.
final class AxisScale {

    private AxisScale() {}

    private static final double[] QUARTERS = {1, 1.5, 2, 2.5, 3, 4, 5, 6, 8};

    /// Returns the smallest axis maximum that covers a value and has round integer quarters.
    static double roundedMaximum(double maximum) {
        double quarter = Math.max(1, maximum / 4);
        double power = Math.pow(10, Math.floor(Math.log10(quarter)));
        for (double factor : QUARTERS) {
            double roundedStep = factor * power;
            if (roundedStep >= quarter && roundedStep == Math.rint(roundedStep)) {
                return 4 * roundedStep;
            }
        }
        return 40 * power;
    }

    /// Formats an axis value compactly, such as `25k`.
    static String label(double value) {
        if (value < 10_000) {
            return value == Math.rint(value)
                    ? String.format(Locale.ROOT, "%,.0f", value)
                    : String.format(Locale.ROOT, "%.1f", value);
        }
        return value < 1e6
                ? String.format(Locale.ROOT, "%.0fk", value / 1e3)
                : String.format(Locale.ROOT, "%.1fM", value / 1e6);
    }
}
