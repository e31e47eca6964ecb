package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.picture.StatePicture.Subject;
import dev.ironwright.protocols.Shape.Place;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Positions the hosts and variables in a series of state pictures, without overlap and
/// consistently across states.
///
/// Items use the grid cell or ring that the model specifies; the others form one row per role.
/// The grid, rings and rows are stacked vertically.
final class HostPlacement {

    /// A row is broken before it gets wider.
    private static final double WIDEST_ROW = 1000;

    /// The room between the lines of a list.
    private static final double LINES = 22;

    /// A host or variable in a picture, with its maximum size over all states.
    record Framed(Subject subject, double width, double height) {}

    /// The items that are laid out together as one grid, ring or row.
    private record Group(String name, List<Framed> members) {}

    private final Map<Subject, Framed> frames;
    private final List<Map<Subject, Optional<Place>>> states;
    private final double across;
    private final double down;

    /// @param states the subjects of each state, with the places that they say
    /// @param across the room between two subjects side by side
    /// @param down the room between two, one below the other
    HostPlacement(
            Map<Subject, Framed> frames,
            List<Map<Subject, Optional<Place>>> states,
            double across,
            double down) {
        this.frames = frames;
        this.states = states;
        this.across = across;
        this.down = down;
    }

    /// The frames of each state.
    List<Map<Subject, Rectangle2D>> all() {
        var groups = groups();
        var all = new ArrayList<Map<Subject, Rectangle2D>>();
        states.forEach(_ -> all.add(new LinkedHashMap<>()));
        double top = 0;
        for (var group : groups) {
            var placed = placed(group);
            double high = 0;
            double low = 0;
            double left = 0;
            double right = 0;
            for (var state : placed) {
                for (var at : state.values()) {
                    high = Math.min(high, at.getMinY());
                    low = Math.max(low, at.getMaxY());
                    left = Math.min(left, at.getMinX());
                    right = Math.max(right, at.getMaxX());
                }
            }
            for (int i = 0; i < placed.size(); i++) {
                double x = -(left + right) / 2;
                double y = top - high;
                var state = all.get(i);
                placed.get(i).forEach((subject, at) -> state.put(subject, moved(at, x, y)));
            }
            top += low - high + down;
        }
        return all;
    }

    private List<Group> groups() {
        var groups = new LinkedHashMap<String, Set<Framed>>();
        for (var frame : frames.values()) {
            groups.computeIfAbsent(group(frame.subject()), _ -> new LinkedHashSet<>()).add(frame);
        }
        return groups.entrySet().stream()
                .map(group -> new Group(group.getKey(), List.copyOf(group.getValue())))
                .toList();
    }

    private String group(Subject subject) {
        return switch (said(subject).orElse(null)) {
            case Place.Cell _ -> "grid";
            case Place.Ring _ -> "ring " + role(subject);
            case null -> isOnRing(role(subject)) ? "ring " + role(subject) : role(subject);
        };
    }

    private static String role(Subject subject) {
        return subject instanceof Subject.Host(var id, var _) ? id.role() : "";
    }

    /// A host that says nothing goes with the others of its role.
    private boolean isOnRing(String role) {
        return !role.isEmpty()
                && frames.keySet().stream()
                        .filter(subject -> role(subject).equals(role))
                        .anyMatch(subject -> said(subject).orElse(null) instanceof Place.Ring);
    }

    /// The place that a subject says in any state.
    private Optional<Place> said(Subject subject) {
        return states.stream()
                .flatMap(state -> state.getOrDefault(subject, Optional.empty()).stream())
                .findFirst();
    }

    private List<Map<Subject, Rectangle2D>> placed(Group group) {
        if (group.name.equals("grid")) {
            return states.stream().map(state -> grid(group, state)).toList();
        }
        var fixed = group.name.startsWith("ring ") ? ring(group) : rows(group);
        return states.stream().map(_ -> fixed).toList();
    }

    private Map<Subject, Rectangle2D> rows(Group group) {
        var placed = new LinkedHashMap<Subject, Rectangle2D>();
        double whole = group.members.stream().mapToDouble(it -> it.width() + across).sum();
        double room = whole / Math.ceil(whole / WIDEST_ROW);
        double highest = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double x = 0;
        double y = 0;
        for (var member : group.members) {
            if (x > 0 && x + member.width() > room + 1) {
                x = 0;
                y += highest + down;
            }
            placed.put(
                    member.subject(),
                    new Rectangle2D.Double(x, y, member.width(), member.height()));
            x += member.width() + across;
        }
        return placed;
    }

    /// Hosts in a circle, the first at the top, as far apart as they have to be.
    private Map<Subject, Rectangle2D> ring(Group group) {
        int hosts = group.members.size();
        double width = group.members.stream().mapToDouble(Framed::width).max().orElse(0);
        double height = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double radius = 0;
        for (int i = 1; i < hosts; i++) {
            for (int j = 0; j < i; j++) {
                double x = Math.abs(Math.sin(turn(i, hosts)) - Math.sin(turn(j, hosts)));
                double y = Math.abs(Math.cos(turn(i, hosts)) - Math.cos(turn(j, hosts)));
                radius = Math.max(radius, Math.min((width + across) / x, (height + down) / y));
            }
        }
        var placed = new LinkedHashMap<Subject, Rectangle2D>();
        for (int i = 0; i < hosts; i++) {
            var member = group.members.get(i);
            placed.put(
                    member.subject(),
                    new Rectangle2D.Double(
                            radius * Math.sin(turn(i, hosts)) - member.width() / 2,
                            -radius * Math.cos(turn(i, hosts)) - member.height() / 2,
                            member.width(),
                            member.height()));
        }
        return placed;
    }

    private static double turn(int place, int hosts) {
        return Math.TAU * place / hosts;
    }

    /// Each in the cell that it says; where that is taken, in the next free one below.
    private Map<Subject, Rectangle2D> grid(Group group, Map<Subject, Optional<Place>> state) {
        double width = group.members.stream().mapToDouble(Framed::width).max().orElse(0);
        double height = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double below = isList(group) ? Math.min(down, LINES) : down;
        var placed = new HashMap<Subject, Rectangle2D>();
        for (var member : group.members) {
            var place =
                    state.getOrDefault(member.subject(), Optional.empty())
                            .or(() -> said(member.subject()));
            if (place.orElse(null) instanceof Place.Cell(double column, double row)) {
                Rectangle2D at =
                        new Rectangle2D.Double(
                                column * (width + across),
                                row * (height + below),
                                member.width(),
                                member.height());
                while (placed.values().stream().anyMatch(at::intersects)) {
                    at = moved(at, 0, height + below);
                }
                placed.put(member.subject(), at);
            }
        }
        return placed;
    }

    /// True when everything stands in one column: arrows go beside it then.
    private boolean isList(Group group) {
        return group.members.stream()
                        .flatMap(member -> said(member.subject()).stream())
                        .map(place -> place instanceof Place.Cell cell ? cell.column() : -1)
                        .distinct()
                        .count()
                == 1;
    }

    private static Rectangle2D moved(Rectangle2D at, double x, double y) {
        return new Rectangle2D.Double(at.getX() + x, at.getY() + y, at.getWidth(), at.getHeight());
    }
}
