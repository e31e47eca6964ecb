package dev.ironwright.invariants.report.diagram;

import dev.ironwright.protocols.Shape;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A shape of a state picture, with its computed size.
///
/// @param lines the lines of its label, truncated if very long
record MeasuredShape(
        Shape shape, List<String> lines, double width, double height, List<MeasuredShape> parts) {

    static final double TEXT = 13;
    static final double LINE = 17;
    static final double GAP = 5;
    static final double FRAME = 9;

    private static final int MAX_LINE_LENGTH = 80;
    private static final double PADDING = 8;
    private static final double SMALLEST_BOX = 28;
    private static final double SMALLEST_CIRCLE = 46;

    /// Measures shapes. The boxes of a row get the same size for all hosts of a role and in all
    /// states, so that entries such as log slots stay aligned.
    static final class Ruler {

        private final Map<String, double[]> cells = new HashMap<>();

        /// Records the box sizes of a shape that will be measured later.
        ///
        /// @param kind a key; the rows of shapes with the same key get equally sized boxes
        void register(String kind, Shape shape) {
            for (int i = 0; i < shape.parts().size(); i++) {
                var part = shape.parts().get(i);
                if (shape.form() == Shape.Form.ROW && part.form() == Shape.Form.BOX) {
                    var size = measure(kind, part);
                    var maxSize = cells.computeIfAbsent(kind, _ -> new double[2]);
                    maxSize[0] = Math.max(maxSize[0], size.width);
                    maxSize[1] = Math.max(maxSize[1], size.height);
                }
                register(kindOfPart(kind, shape, i), part);
            }
        }

        /// Returns the size key of a part. The parts of a row share a key, whereas each part
        /// of a column has its own.
        private static String kindOfPart(String kind, Shape shape, int part) {
            return kind + "/" + (shape.form() == Shape.Form.ROW ? "" : part);
        }

        MeasuredShape measure(String kind, Shape shape) {
            var lines = shape.label().lines().map(MeasuredShape::truncate).toList();
            double width =
                    1.06 * lines.stream().mapToDouble(it -> TextWidth.of(it, TEXT)).max().orElse(0);
            double height = lines.size() * LINE;
            return switch (shape.form()) {
                case NOTHING -> new MeasuredShape(shape, List.of(), 0, 0, List.of());
                case TEXT -> new MeasuredShape(shape, lines, width, height, List.of());
                case BOX ->
                        new MeasuredShape(
                                shape,
                                lines,
                                Math.max(SMALLEST_BOX, width + 2 * PADDING),
                                Math.max(SMALLEST_BOX, height + PADDING),
                                List.of());
                case CIRCLE -> {
                    double diameter =
                            Math.max(SMALLEST_CIRCLE, Math.hypot(width, height) + PADDING);
                    yield new MeasuredShape(shape, lines, diameter, diameter, List.of());
                }
                case ROW, COLUMN -> measureCompound(kind, shape);
            };
        }

        private MeasuredShape measureCompound(String kind, Shape shape) {
            boolean isRow = shape.form() == Shape.Form.ROW;
            var parts = new ArrayList<MeasuredShape>();
            for (int i = 0; i < shape.parts().size(); i++) {
                var part = measure(kindOfPart(kind, shape, i), shape.parts().get(i));
                boolean uniform = isRow && part.shape.form() == Shape.Form.BOX;
                var cell = cells.getOrDefault(kind, new double[] {part.width, part.height});
                if (part.shape.form() != Shape.Form.NOTHING) {
                    parts.add(uniform ? part.resized(cell[0], cell[1]) : part);
                }
            }
            double gaps = GAP * Math.max(0, parts.size() - 1);
            double widths = parts.stream().mapToDouble(MeasuredShape::width).sum();
            double heights = parts.stream().mapToDouble(MeasuredShape::height).sum();
            double widest = parts.stream().mapToDouble(MeasuredShape::width).max().orElse(0);
            double highest = parts.stream().mapToDouble(MeasuredShape::height).max().orElse(0);
            double frame = shape.colour().isPresent() ? 2 * FRAME : 0;
            return new MeasuredShape(
                    shape,
                    List.of(),
                    (isRow ? widths + gaps : widest) + frame,
                    (isRow ? highest : heights + gaps) + frame,
                    parts);
        }
    }

    private MeasuredShape resized(double newWidth, double newHeight) {
        return new MeasuredShape(shape, lines, newWidth, newHeight, parts);
    }

    private static String truncate(String line) {
        return line.length() <= MAX_LINE_LENGTH
                ? line
                : line.substring(0, MAX_LINE_LENGTH - 1) + "…";
    }
}
