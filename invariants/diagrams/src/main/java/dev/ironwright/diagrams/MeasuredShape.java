package dev.ironwright.diagrams;

import dev.ironwright.protocols.Shape;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A shape of a state picture, with its computed size.
///
/// @param labelLines the lines of its label, truncated if very long
record MeasuredShape(
        Shape shape,
        List<String> labelLines,
        double width,
        double height,
        List<MeasuredShape> children) {

    static final double FONT_SIZE = 13;
    static final double LINE_HEIGHT = 17;
    static final double CHILD_GAP = 5;
    static final double FRAME_PADDING = 9;

    private static final int MAX_LINE_LENGTH = 80;
    private static final double PADDING = 8;
    private static final double MIN_BOX_SIZE = 28;
    private static final double MIN_CIRCLE_DIAMETER = 46;

    /// Measures shapes. The boxes of a row get the same size for all hosts of a role and in all
    /// states, so that entries such as log slots stay aligned.
    static final class ShapeMeasurer {

        private final Map<String, double[]> boxSizesByKey = new HashMap<>();

        /// Records the box sizes of a shape that will be measured later.
        ///
        /// @param sizeKey a key; the rows of shapes with the same key get equally sized boxes
        void recordBoxSizes(String sizeKey, Shape shape) {
            for (int i = 0; i < shape.parts().size(); i++) {
                var child = shape.parts().get(i);
                if (shape.form() == Shape.Form.ROW && child.form() == Shape.Form.BOX) {
                    var measuredChild = measure(sizeKey, child);
                    var maxSize = boxSizesByKey.computeIfAbsent(sizeKey, _ -> new double[2]);
                    maxSize[0] = Math.max(maxSize[0], measuredChild.width);
                    maxSize[1] = Math.max(maxSize[1], measuredChild.height);
                }
                recordBoxSizes(sizeKeyOfChild(sizeKey, shape, i), child);
            }
        }

        /// Returns the map key under which the size of a shape's child is stored. Children
        /// laid out in a row share one key, so that they all get the same size. Children laid
        /// out in a column each have their own key.
        private static String sizeKeyOfChild(String sizeKey, Shape shape, int childIndex) {
            return sizeKey + "/" + (shape.form() == Shape.Form.ROW ? "" : childIndex);
        }

        MeasuredShape measure(String sizeKey, Shape shape) {
            var labelLines = shape.label().lines().map(MeasuredShape::truncate).toList();
            double width =
                    1.06
                            * labelLines.stream()
                                    .mapToDouble(it -> TextWidth.inPixels(it, FONT_SIZE))
                                    .max()
                                    .orElse(0);
            double height = labelLines.size() * LINE_HEIGHT;
            return switch (shape.form()) {
                case NOTHING -> new MeasuredShape(shape, List.of(), 0, 0, List.of());
                case TEXT -> new MeasuredShape(shape, labelLines, width, height, List.of());
                case BOX ->
                        new MeasuredShape(
                                shape,
                                labelLines,
                                Math.max(MIN_BOX_SIZE, width + 2 * PADDING),
                                Math.max(MIN_BOX_SIZE, height + PADDING),
                                List.of());
                case CIRCLE -> {
                    double diameter =
                            Math.max(MIN_CIRCLE_DIAMETER, Math.hypot(width, height) + PADDING);
                    yield new MeasuredShape(shape, labelLines, diameter, diameter, List.of());
                }
                case ROW, COLUMN -> measureCompound(sizeKey, shape);
            };
        }

        private MeasuredShape measureCompound(String sizeKey, Shape shape) {
            boolean isRow = shape.form() == Shape.Form.ROW;
            var children = new ArrayList<MeasuredShape>();
            for (int i = 0; i < shape.parts().size(); i++) {
                var child = measure(sizeKeyOfChild(sizeKey, shape, i), shape.parts().get(i));
                boolean hasUniformSize = isRow && child.shape.form() == Shape.Form.BOX;
                var boxSize =
                        boxSizesByKey.getOrDefault(
                                sizeKey, new double[] {child.width, child.height});
                if (child.shape.form() != Shape.Form.NOTHING) {
                    children.add(hasUniformSize ? child.resized(boxSize[0], boxSize[1]) : child);
                }
            }
            double totalGap = CHILD_GAP * Math.max(0, children.size() - 1);
            double totalWidth = children.stream().mapToDouble(MeasuredShape::width).sum();
            double totalHeight = children.stream().mapToDouble(MeasuredShape::height).sum();
            double maxWidth = children.stream().mapToDouble(MeasuredShape::width).max().orElse(0);
            double maxHeight = children.stream().mapToDouble(MeasuredShape::height).max().orElse(0);
            double frameSize = shape.colour().isPresent() ? 2 * FRAME_PADDING : 0;
            return new MeasuredShape(
                    shape,
                    List.of(),
                    (isRow ? totalWidth + totalGap : maxWidth) + frameSize,
                    (isRow ? maxHeight : totalHeight + totalGap) + frameSize,
                    children);
        }
    }

    private MeasuredShape resized(double newWidth, double newHeight) {
        return new MeasuredShape(shape, labelLines, newWidth, newHeight, children);
    }

    private static String truncate(String line) {
        return line.length() <= MAX_LINE_LENGTH
                ? line
                : line.substring(0, MAX_LINE_LENGTH - 1) + "…";
    }
}
