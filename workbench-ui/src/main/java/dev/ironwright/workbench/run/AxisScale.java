package dev.ironwright.workbench.run;

import java.util.Locale;

/// Chooses and formats round values for chart axes.
final class AxisScale {

    private AxisScale() {}

    private static final double[] ROUND_STEP_FACTORS = {1, 1.5, 2, 2.5, 3, 4, 5, 6, 8};

    /// Returns the smallest axis maximum that covers a value and has round integer quarters.
    static double roundedMaximum(double maximum) {
        double minTickStep = Math.max(1, maximum / 4);
        double powerOfTen = Math.pow(10, Math.floor(Math.log10(minTickStep)));
        for (double stepFactor : ROUND_STEP_FACTORS) {
            double roundedStep = stepFactor * powerOfTen;
            if (roundedStep >= minTickStep && roundedStep == Math.rint(roundedStep)) {
                return 4 * roundedStep;
            }
        }
        return 40 * powerOfTen;
    }

    /// Formats an axis value compactly, such as `25k`.
    static String formatTickLabel(double value) {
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
