package dev.ironwright.invariants.report.diagram;

/// The horizontal positions of a sequence diagram's lifelines, and of the tracks on which packets
/// wait next to them.
///
/// @param gutter the width of the column of step numbers
/// @param margin the space outside the first and the last lifeline
/// @param spacing the distance between adjacent lifelines
record LaneGrid(int lanes, double gutter, double margin, double spacing) {

    /// The number of tracks next to each lifeline. Track 0 is the lifeline itself.
    static final int TRACKS = 3;

    private static final double FIRST_TRACK_OFFSET = 16;
    private static final double TRACK_GAP = 6;
    private static final double MIN_MARGIN = 38;

    /// Margins grow only after the lifelines are this far apart.
    private static final double COMFORTABLE_SPACING = 150;

    /// Fills the given width, or exceeds it if the lifelines would be closer than `minSpacing`.
    ///
    /// @param lastNameWidth the width of the last host's name, which extends into the margin
    static LaneGrid of(
            int lanes, double gutter, double width, double minSpacing, double lastNameWidth) {
        double minMargin = Math.clamp(lastNameWidth / 2, MIN_MARGIN, 1.5 * MIN_MARGIN);
        double availableWidth = Math.max(width - gutter, 2 * minMargin + minSpacing);
        if (lanes <= 1) {
            return new LaneGrid(lanes, gutter, availableWidth / 2, availableWidth);
        }
        double spareMargin = (availableWidth - (lanes - 1) * COMFORTABLE_SPACING) / 2;
        double margin = Math.max(minMargin, Math.min(spareMargin, availableWidth / lanes / 2));
        return new LaneGrid(
                lanes,
                gutter,
                margin,
                Math.max(minSpacing, (availableWidth - 2 * margin) / (lanes - 1)));
    }

    double width() {
        return gutter + 2 * margin + Math.max(0, lanes - 1) * spacing;
    }

    double x(int lane) {
        return gutter + margin + lane * spacing;
    }

    /// Tracks are on the outer side of a lifeline, so that its steps can extend inwards.
    double x(int lane, int track) {
        return track == 0
                ? x(lane)
                : x(lane) - inward(lane) * (FIRST_TRACK_OFFSET + (track - 1) * TRACK_GAP);
    }

    /// Returns the direction from a lifeline to the centre: 1 for right, -1 for left.
    int inward(int lane) {
        return 2 * lane < lanes ? 1 : -1;
    }
}
