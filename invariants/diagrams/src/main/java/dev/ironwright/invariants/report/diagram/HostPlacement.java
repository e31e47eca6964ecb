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

    /// The width at which a row of hosts wraps.
    private static final double WIDEST_ROW = 1000;

    /// The vertical gap between hosts in a single column.
    private static final double LIST_GAP = 22;

    /// A host or variable in a picture, with its maximum size over all states.
    record Framed(Subject subject, double width, double height) {}

    /// The items that are laid out together as one grid, ring or row.
    private record Group(String name, List<Framed> members) {}

    private final Map<Subject, Framed> frames;
    private final List<Map<Subject, Optional<Place>>> states;
    private final double horizontalGap;
    private final double verticalGap;

    /// @param states the subjects of each state, with their requested positions
    /// @param horizontalGap the horizontal gap between subjects
    /// @param verticalGap the vertical gap between subjects
    HostPlacement(
            Map<Subject, Framed> frames,
            List<Map<Subject, Optional<Place>>> states,
            double horizontalGap,
            double verticalGap) {
        this.frames = frames;
        this.states = states;
        this.horizontalGap = horizontalGap;
        this.verticalGap = verticalGap;
    }

    /// Returns the bounds of each subject in each state.
    List<Map<Subject, Rectangle2D>> all() {
        var groups = groups();
        var boundsByState = new ArrayList<Map<Subject, Rectangle2D>>();
        states.forEach(_ -> boundsByState.add(new LinkedHashMap<>()));
        double top = 0;
        for (var group : groups) {
            var placed = layOut(group);
            double minY = 0;
            double maxY = 0;
            double left = 0;
            double right = 0;
            for (var state : placed) {
                for (var bounds : state.values()) {
                    minY = Math.min(minY, bounds.getMinY());
                    maxY = Math.max(maxY, bounds.getMaxY());
                    left = Math.min(left, bounds.getMinX());
                    right = Math.max(right, bounds.getMaxX());
                }
            }
            for (int i = 0; i < placed.size(); i++) {
                double x = -(left + right) / 2;
                double y = top - minY;
                var state = boundsByState.get(i);
                placed.get(i).forEach((subject, bounds) -> state.put(subject, moved(bounds, x, y)));
            }
            top += maxY - minY + verticalGap;
        }
        return boundsByState;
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
        return switch (requestedPlace(subject).orElse(null)) {
            case Place.Cell _ -> "grid";
            case Place.Ring _ -> "ring " + role(subject);
            case null -> isOnRing(role(subject)) ? "ring " + role(subject) : role(subject);
        };
    }

    private static String role(Subject subject) {
        return subject instanceof Subject.Host(var id, var _) ? id.role() : "";
    }

    /// Returns whether any host of a role requests a ring. The role's other hosts then join
    /// that ring.
    private boolean isOnRing(String role) {
        return !role.isEmpty()
                && frames.keySet().stream()
                        .filter(subject -> role(subject).equals(role))
                        .anyMatch(subject ->
                                requestedPlace(subject).orElse(null) instanceof Place.Ring);
    }

    /// Returns the first position that a subject requests in any state.
    private Optional<Place> requestedPlace(Subject subject) {
        return states.stream()
                .flatMap(state -> state.getOrDefault(subject, Optional.empty()).stream())
                .findFirst();
    }

    private List<Map<Subject, Rectangle2D>> layOut(Group group) {
        if (group.name.equals("grid")) {
            return states.stream().map(state -> grid(group, state)).toList();
        }
        var fixed = group.name.startsWith("ring ") ? ring(group) : rows(group);
        return states.stream().map(_ -> fixed).toList();
    }

    private Map<Subject, Rectangle2D> rows(Group group) {
        var placed = new LinkedHashMap<Subject, Rectangle2D>();
        double totalWidth =
                group.members.stream().mapToDouble(it -> it.width() + horizontalGap).sum();
        double rowWidth = totalWidth / Math.ceil(totalWidth / WIDEST_ROW);
        double highest = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double x = 0;
        double y = 0;
        for (var member : group.members) {
            if (x > 0 && x + member.width() > rowWidth + 1) {
                x = 0;
                y += highest + verticalGap;
            }
            placed.put(
                    member.subject(),
                    new Rectangle2D.Double(x, y, member.width(), member.height()));
            x += member.width() + horizontalGap;
        }
        return placed;
    }

    /// Places hosts on the smallest circle that keeps them apart, with the first at the top.
    private Map<Subject, Rectangle2D> ring(Group group) {
        int hosts = group.members.size();
        double width = group.members.stream().mapToDouble(Framed::width).max().orElse(0);
        double height = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double radius = 0;
        for (int i = 1; i < hosts; i++) {
            for (int j = 0; j < i; j++) {
                double x = Math.abs(Math.sin(angle(i, hosts)) - Math.sin(angle(j, hosts)));
                double y = Math.abs(Math.cos(angle(i, hosts)) - Math.cos(angle(j, hosts)));
                radius =
                        Math.max(
                                radius,
                                Math.min((width + horizontalGap) / x, (height + verticalGap) / y));
            }
        }
        var placed = new LinkedHashMap<Subject, Rectangle2D>();
        for (int i = 0; i < hosts; i++) {
            var member = group.members.get(i);
            placed.put(
                    member.subject(),
                    new Rectangle2D.Double(
                            radius * Math.sin(angle(i, hosts)) - member.width() / 2,
                            -radius * Math.cos(angle(i, hosts)) - member.height() / 2,
                            member.width(),
                            member.height()));
        }
        return placed;
    }

    private static double angle(int place, int hosts) {
        return Math.TAU * place / hosts;
    }

    /// Places each subject in its requested grid cell, or in the next free cell below if that
    /// one is occupied.
    private Map<Subject, Rectangle2D> grid(Group group, Map<Subject, Optional<Place>> state) {
        double width = group.members.stream().mapToDouble(Framed::width).max().orElse(0);
        double height = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double rowGap = isSingleColumn(group) ? Math.min(verticalGap, LIST_GAP) : verticalGap;
        var placed = new HashMap<Subject, Rectangle2D>();
        for (var member : group.members) {
            var place =
                    state.getOrDefault(member.subject(), Optional.empty())
                            .or(() -> requestedPlace(member.subject()));
            if (place.orElse(null) instanceof Place.Cell(double column, double row)) {
                Rectangle2D bounds =
                        new Rectangle2D.Double(
                                column * (width + horizontalGap),
                                row * (height + rowGap),
                                member.width(),
                                member.height());
                while (placed.values().stream().anyMatch(bounds::intersects)) {
                    bounds = moved(bounds, 0, height + rowGap);
                }
                placed.put(member.subject(), bounds);
            }
        }
        return placed;
    }

    /// Returns whether all subjects of a group are in one column, so that arrows run next to
    /// it.
    private boolean isSingleColumn(Group group) {
        return group.members.stream()
                        .flatMap(member -> requestedPlace(member.subject()).stream())
                        .map(place -> place instanceof Place.Cell cell ? cell.column() : -1)
                        .distinct()
                        .count()
                == 1;
    }

    private static Rectangle2D moved(Rectangle2D bounds, double x, double y) {
        return new Rectangle2D.Double(
                bounds.getX() + x, bounds.getY() + y, bounds.getWidth(), bounds.getHeight());
    }
}
