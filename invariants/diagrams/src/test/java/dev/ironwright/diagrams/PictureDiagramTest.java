package dev.ironwright.diagrams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests that state pictures follow the model's placement and have no overlapping text.
class PictureDiagramTest {

    /// A protocol whose hosts broadcast, and are positioned as the bounds specify.
    static final class Crowd implements Protocol<Crowd.Limits> {
        record Limits(@Default("3") int hosts, @Default("row") String place) {}

        record Host(int count) {}

        record Word(String text) implements Message {}

        record Say(Limits bounds) implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return to(new Host(self.count + 1)).broadcast(at.peers(), new Word("hello"));
            }
        }

        record Hear() implements Receive<Host, Word> {
            @Override
            public Outcome<Host> step(Host self, Packet<Word> in, Local at) {
                return in.message().text.isEmpty() ? skip("") : to(new Host(self.count + 1));
            }
        }

        @Override
        public Setup setup(Limits bounds) {
            return new Setup().hosts(Host.class, bounds.hosts, at -> Outcome.to(new Host(0)));
        }

        record HostPicture(At<Host> host, Limits bounds) implements Picture {
            @Override
            public Shape shape() {
                int index = host.id().index();
                var shape = row(box(host.state().count), box("<b>&amp;</b>").colour(index));
                return switch (bounds.place) {
                    case "ring" -> shape.onRing();
                    case "list" -> shape.at(0, index);
                    case "one" -> shape.at(0, 0);
                    case "throws" -> index == 1 ? shape(List.of()) : shape;
                    default -> shape;
                };
            }

            private static Shape shape(List<Shape> none) {
                return none.getFirst();
            }
        }

        record WordPicture(Packet<Word> word) implements Picture {
            @Override
            public Shape shape() {
                return text(word.message().text);
            }
        }
    }

    private static Instance instance(int hosts, String place) {
        return Model.of(Crowd.class)
                .within(Map.of("hosts", String.valueOf(hosts), "place", place), Optional.empty());
    }

    /// Returns a state with one packet in flight for each combination of sender, receiver and
    /// string in `words`.
    private static GlobalState state(Instance instance, String... words) {
        var packets = new ArrayList<Packet<?>>();
        for (var from : instance.hosts()) {
            for (var to : instance.hosts()) {
                for (var word : words) {
                    packets.add(new Packet<>(from, to, new Crowd.Word(word)));
                }
            }
        }
        return new GlobalState(
                instance.hosts().stream()
                        .<At<?>>map(id -> new At<>(id, new Crowd.Host(7)))
                        .toList(),
                packets,
                Optional.empty(),
                Optional.empty());
    }

    private static PictureDiagram diagram(Instance instance, GlobalState state) {
        return PictureDiagram.layOutAll(StatePictures.drawStates(instance, List.of(state)))
                .getFirst();
    }

    /// A pen that records each text with its bounds.
    private static final class RecordingPen implements Pen {
        private final Map<Rectangle2D, String> texts = new java.util.HashMap<>();

        @Override
        public void drawLine(
                Point2D from, Point2D to, double width, boolean dashed, Color colour) {}

        @Override
        public void drawPolyline(List<Point2D> points, double width, Color colour) {}

        @Override
        public void fillPolygon(List<Point2D> corners, Color fill) {}

        @Override
        public void drawRoundedBox(Bounds at, Color fill, Color border) {}

        @Override
        public void drawOval(Bounds at, Color fill, Color border) {}

        @Override
        public void drawText(String text, Point2D at, TextStyle type, String whole) {
            double width = TextWidth.inPixels(text, type.fontSize());
            texts.put(
                    new Rectangle2D.Double(
                            at.getX() - type.horizontalAnchor() * width,
                            at.getY() - type.fontSize() / 2,
                            width,
                            type.fontSize()),
                    text);
        }
    }

    private static RecordingPen render(PictureDiagram diagram) {
        var pen = new RecordingPen();
        new PictureDrawing(diagram, PictureColours.DARK).draw(pen);
        return pen;
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"row", "ring", "list", "one"})
    void textsDoNotOverlapInAnyLayout(String place) {
        for (int hosts = 1; hosts <= 6; hosts++) {
            var instance = instance(hosts, place);
            var diagram = diagram(instance, state(instance, "hello", "and good morning to you"));
            var texts = List.copyOf(render(diagram).texts.entrySet());
            assertTrue(texts.size() >= 3 * hosts + 2, place + hosts);
            var pictureBounds = new Rectangle2D.Double(0, 0, diagram.width(), diagram.height());
            for (int i = 0; i < texts.size(); i++) {
                assertTrue(pictureBounds.contains(texts.get(i).getKey()), texts.get(i).getValue());
                for (int j = 0; j < i; j++) {
                    assertFalse(
                            texts.get(i).getKey().intersects(texts.get(j).getKey()),
                            "%s, %d hosts: %s lies on %s"
                                    .formatted(place, hosts, texts.get(i), texts.get(j)));
                }
            }
        }
    }

    @Test
    void hostPictureWhoseDrawingCodeThrowsIsReplacedByAnErrorBox() {
        var instance = instance(3, "throws");
        var texts = render(diagram(instance, state(instance))).texts.values();
        assertTrue(texts.stream().anyMatch(text -> text.contains("HostPicture threw")));
        assertEquals(2, texts.stream().filter("7"::equals).count());
        assertTrue(texts.containsAll(List.of("host0", "host1", "host2")));
    }

    @Test
    void markupInLabelsIsEscapedInSvg() {
        var instance = instance(2, "row");
        var drawing = new PictureDrawing(diagram(instance, state(instance)), PictureColours.LIGHT);
        var svg = SvgPen.renderSvg(drawing);
        assertTrue(svg.contains("&lt;b&gt;&amp;amp;&lt;/b&gt;"));
        assertFalse(svg.contains("<b>"));
    }

    @Test
    void packetsThatNoActionAcceptsAreNotDrawn() {
        var instance = instance(2, "row");
        var texts = render(diagram(instance, state(instance, "", "news"))).texts.values();
        assertEquals(4, texts.stream().filter("news"::equals).count());
        assertFalse(texts.contains(""));
    }

    @Test
    void hostsKeepTheirPositionsAcrossStates() {
        var instance = instance(3, "ring");
        var both =
                PictureDiagram.layOutAll(
                        StatePictures.drawStates(
                                instance,
                                List.of(state(instance), state(instance, "a long greeting"))));
        assertEquals(both.getFirst().hostLabels(), both.getLast().hostLabels());
        assertEquals(both.getFirst().width(), both.getLast().width());
    }
}
