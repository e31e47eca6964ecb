package dev.ironwright.invariants.induction;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A random model whose steps and claims use the elements of shared lists and maps in many styles.
public final class TinyElements implements Protocol<TinyElements.Bounds> {
    static final int READ_STYLES = 18;
    static final int WRITE_STYLES = 7;

    record Bounds(
            @Default("0") long seed, @Default("0") int readStyle, @Default("0") int writeStyle) {
        List<Integer> ids() {
            return List.of(0, 1);
        }

        boolean flip(int first, int second, boolean third) {
            return new SplittableRandom(seed * 1_000 + first * 100L + second * 2L + (third ? 1 : 0))
                    .nextBoolean();
        }
    }

    enum Color {
        RED,
        BLUE
    }

    sealed interface Cell {}

    record Empty() implements Cell {}

    record Full() implements Cell {}

    record Node(boolean flag) {}

    interface Lookup {
        boolean test(List<Cell> cells, Cell cell);
    }

    record Board(boolean flag, List<Cell> cells, List<Color> colors, Map<Color, Boolean> marks) {
        Board {
            cells = List.copyOf(cells);
            marks = ImmutableMap.copyOf(marks);
        }

        Board with(List<Cell> newCells) {
            return new Board(flag, newCells, colors, marks);
        }

        boolean read(int style, int id) {
            var full = List.<Cell>of(new Full(), new Full());
            return switch (style) {
                case 0 -> cells.get(id) instanceof Full;
                case 1 -> colors.get(id) == Color.BLUE;
                case 2 -> Stream.of(id).map(cells::get).anyMatch(Full.class::isInstance);
                case 3 -> marks.getOrDefault(colors.get(id), false);
                case 4 -> Stream.of(Color.RED).map(marks::get).anyMatch(Boolean.TRUE::equals);
                case 5 -> cells.contains(new Full());
                case 6 -> full.equals(cells);
                case 7 -> marks.containsValue(true);
                case 8 -> equals(with(full));
                case 9 -> ("" + cells).contains("Full");
                case 10 -> Stream.of(id).map(_ -> cells).anyMatch(full::equals);
                case 11 -> Stream.generate(this::cells).limit(1).anyMatch(full::equals);
                case 12 -> new ArrayList<>(cells).set(id, new Empty()) instanceof Full;
                case 13 -> ((Lookup) List::contains).test(cells, new Full());
                case 14 -> Arrays.equals(new Object[] {full}, new Object[] {cells});
                case 15 -> readCatching(id);
                case 16 ->
                        List.of(flag)
                                .get(
                                        cells.get(id) instanceof Full
                                                        && colors.get(1 - id) == Color.BLUE
                                                ? 1
                                                : 0);
                default -> flag ? cells.getLast() instanceof Full : cells.size() == id;
            };
        }

        private boolean readCatching(int id) {
            try {
                return cells.get(id) instanceof Full;
            } catch (Throwable _) {
                return false;
            }
        }

        Board write(int style, int id, boolean value) {
            Cell cell = value ? new Full() : new Empty();
            var newCells = new ArrayList<>(cells);
            var newMarks = new LinkedHashMap<>(marks);
            switch (style) {
                case 0 -> newCells.set(id, cell);
                case 1 -> {
                    return new Board(
                            value,
                            cells,
                            Values.replace(colors, id, value ? Color.BLUE : Color.RED),
                            marks);
                }
                case 2 -> {
                    return new Board(flag, cells, colors, Values.put(marks, colors.get(id), value));
                }
                case 3 -> newMarks.put(Color.BLUE, value);
                case 4 -> Collections.swap(newCells, 0, 1);
                case 5 -> newCells.set(id, cells.get(1 - id));
                default -> {
                    return with(List.of(cell, cell));
                }
            }
            return new Board(flag, newCells, colors, newMarks);
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Node.class, 1, _ -> Outcome.to(new Node(false)))
                .shared(
                        new Board(
                                false,
                                List.of(new Empty(), new Empty()),
                                List.of(Color.RED, Color.RED),
                                ImmutableMap.of(Color.RED, false, Color.BLUE, false)));
    }

    record Update(int id, Bounds bounds) implements SharedAction<Board> {
        @Override
        public Outcome<Board> step(Board board) {
            boolean value = board.read(bounds.readStyle, id);
            return bounds.flip(0, id, board.flag) && !value
                    ? skip("is disabled")
                    : to(
                            board.write(
                                    bounds.writeStyle, id, value ^ bounds.flip(1, id, board.flag)));
        }
    }

    record Exchange(int id, Bounds bounds) implements HostSharedAction<Node, Board> {
        @Override
        public Outcome<Node> step(Node self, Board board, Local at) {
            var move = to(new Node(board.read(bounds.readStyle, at.host(Node.class).index())));
            return bounds.flip(2, id, self.flag)
                    ? move
                    : oneOf(move, move.write(board.write(bounds.writeStyle, id, self.flag)));
        }
    }

    record Gather(int id, Bounds bounds) implements ReadHosts<Board, Node> {
        @Override
        public Outcome<Board> step(Board board, Hosts<Node> nodes) {
            return bounds.flip(3, id, board.flag)
                    ? stay()
                    : to(board.write(bounds.writeStyle, id, nodes.states().anyMatch(Node::flag)));
        }
    }

    record Single(Board board, At<Node> node, int id, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return node.state().flag == (id == 0)
                    || board.read(bounds.readStyle, id) == bounds.flip(4, id, board.flag);
        }
    }

    record WithHosts(Board board, Hosts<Node> nodes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return board.read(bounds.readStyle, 1) == nodes.states().anyMatch(Node::flag);
        }
    }
}
