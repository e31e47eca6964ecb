package dev.ironwright.diagrams;

import java.util.Optional;

/// The horizontal positions of a sequence diagram's lifelines, and of the tracks on which packets
/// wait next to them.
///
/// @param gutterWidth the width of the column of state numbers
/// @param sideMargin the space before the first lifeline
/// @param laneSpacing the distance between adjacent lifelines
record LaneGrid(
        int laneCount, double gutterWidth, double sideMargin, double laneSpacing, double width) {

    /// The number of tracks next to each lifeline. Track 0 is the lifeline itself.
    static final int TRACKS_PER_LANE = 3;

    private static final double FIRST_TRACK_OFFSET = 16;
    private static final double TRACK_GAP = 8;
    private static final double MIN_MARGIN = 38;

    /// Margins grow only after the lifelines are this far apart.
    private static final double PREFERRED_LANE_SPACING = 150;

    private LaneGrid(int laneCount, double gutterWidth, double sideMargin, double laneSpacing) {
        this(
                laneCount,
                gutterWidth,
                sideMargin,
                laneSpacing,
                gutterWidth + 2 * sideMargin + Math.max(0, laneCount - 1) * laneSpacing);
    }

    /// Returns a grid whose lifelines are at the given positions, if they leave enough room.
    Optional<LaneGrid> alignedWith(
            SequenceLayout.Columns columns, double paneWidth, double minSpacing) {
        var aligned =
                new LaneGrid(
                        laneCount,
                        gutterWidth,
                        columns.firstX() - gutterWidth,
                        columns.spacing(),
                        paneWidth);
        // On the left, the outermost track may use the free edge of the gutter.
        double margin =
                Math.min(
                        aligned.sideMargin + TRACK_GAP,
                        paneWidth - aligned.lifelineX(laneCount - 1));
        return margin >= MIN_MARGIN && columns.spacing() >= minSpacing
                ? Optional.of(aligned)
                : Optional.empty();
    }

    /// Fills the given width, or exceeds it if the lifelines would be closer than `minSpacing`.
    ///
    /// @param lastNameWidth the width of the last host's name, which extends into the margin
    static LaneGrid of(
            int laneCount,
            double gutterWidth,
            double width,
            double minSpacing,
            double lastNameWidth) {
        double minMargin = Math.clamp(lastNameWidth / 2, MIN_MARGIN, 1.5 * MIN_MARGIN);
        double availableWidth = Math.max(width - gutterWidth, 2 * minMargin + minSpacing);
        if (laneCount <= 1) {
            return new LaneGrid(laneCount, gutterWidth, availableWidth / 2, availableWidth);
        }
        double spareMargin = (availableWidth - (laneCount - 1) * PREFERRED_LANE_SPACING) / 2;
        double sideMargin =
                Math.max(minMargin, Math.min(spareMargin, availableWidth / laneCount / 2));
        return new LaneGrid(
                laneCount,
                gutterWidth,
                sideMargin,
                Math.max(minSpacing, (availableWidth - 2 * sideMargin) / (laneCount - 1)));
    }

    double lifelineX(int laneIndex) {
        return gutterWidth + sideMargin + laneIndex * laneSpacing;
    }

    /// Tracks are on the outer side of a lifeline, so that its steps can extend inwards.
    double trackX(int laneIndex, int trackIndex) {
        return trackIndex == 0
                ? lifelineX(laneIndex)
                : lifelineX(laneIndex)
                        - directionToCentre(laneIndex)
                                * (FIRST_TRACK_OFFSET + (trackIndex - 1) * TRACK_GAP);
    }

    /// Returns the direction from a lifeline to the centre: 1 for right, -1 for left.
    int directionToCentre(int laneIndex) {
        return 2 * laneIndex < laneCount ? 1 : -1;
    }
}
