package dev.ironwright.workbench.trace.sequence;

import javafx.scene.text.Font;
import javafx.scene.text.Text;

import java.util.LinkedHashMap;
import java.util.Map;

/// Measures and truncates text for canvas drawing. Use only on the JavaFX thread.
final class CanvasText {

    private static final String DOTS = "…";

    private static final int MOST = 10_000;

    private static final Map<Written, Double> WIDTHS =
            new LinkedHashMap<>() {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Written, Double> eldest) {
                    return size() > MOST;
                }
            };

    private CanvasText() {}

    /// Remembered, since measuring takes longer than painting.
    static double width(String text, Font font) {
        return WIDTHS.computeIfAbsent(new Written(text, font), CanvasText::measure);
    }

    private static double measure(Written written) {
        var node = new Text(written.text());
        node.setFont(written.font());
        return node.getLayoutBounds().getWidth();
    }

    private record Written(String text, Font font) {}

    /// The name, or as much of it as fits: its end is what tells it from others, so dots stand before
    /// that.
    static String cutName(String name, Font font, double room) {
        int end = name.length();
        while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        var tail = name.substring(end);
        return width(name, font) <= room
                ? name
                : cut(name.substring(0, end), font, room - width(tail, font)) + tail;
    }

    /// The text, or as much of it as fits, with dots.
    static String cut(String text, Font font, double room) {
        if (width(text, font) <= room) {
            return text;
        }
        int fits = 0;
        int fitsNot = text.length();
        while (fitsNot - fits > 1) {
            int middle = (fits + fitsNot) / 2;
            if (width(text.substring(0, middle) + DOTS, font) <= room) {
                fits = middle;
            } else {
                fitsNot = middle;
            }
        }
        return text.substring(0, fits) + DOTS;
    }
}
