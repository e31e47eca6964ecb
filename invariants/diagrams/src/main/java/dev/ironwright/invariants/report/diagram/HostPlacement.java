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
    private static final double MAX_ROW_WIDTH = 1000;

    /// The vertical gap between hosts in a single column.
    private static final double COLUMN_ROW_GAP = 22;

    /// A host or variable in a picture, with its maximum size over all states.
    record Framed(Subject subject, double width, double height) {}

    /// The items that are laid out together as one grid, ring or row.
    private record Group(String name, List<Framed> members) {}

    private final Map<Subject, Framed> frames;
    private final List<Map<Subject, Optional<Place>>> positionsByState;
    private final double horizontalGap;
    private final double verticalGap;

    /// @param positionsByState the subjects of each state, with their requested positions
    /// @param horizontalGap the horizontal gap between subjects
    /// @param verticalGap the vertical gap between subjects
    HostPlacement(
            Map<Subject, Framed> frames,
            List<Map<Subject, Optional<Place>>> positionsByState,
            double horizontalGap,
            double verticalGap) {
        this.frames = frames;
        this.positionsByState = positionsByState;
        this.horizontalGap = horizontalGap;
        this.verticalGap = verticalGap;
    }

    /// Returns the bounds of each subject in each state.
    List<Map<Subject, Rectangle2D>> all() {
        var groups = groups();
        var boundsByState = new ArrayList<Map<Subject, Rectangle2D>>();
        positionsByState.forEach(_ -> boundsByState.add(new LinkedHashMap<>()));
        double top = 0;
        for (var group : groups) {
            var boundsBySubject = layOut(group);
            double minY = 0;
            double maxY = 0;
            double left = 0;
            double right = 0;
            for (var state : boundsBySubject) {
                for (var bounds : state.values()) {
                    minY = Math.min(minY, bounds.getMinY());
                    maxY = Math.max(maxY, bounds.getMaxY());
                    left = Math.min(left, bounds.getMinX());
                    right = Math.max(right, bounds.getMaxX());
                }
            }
            for (int i = 0; i < boundsBySubject.size(); i++) {
                double x = -(left + right) / 2;
                double y = top - minY;
                var state = boundsByState.get(i);
                boundsBySubject
                        .get(i)
                        .forEach((subject, bounds) -> state.put(subject, translated(bounds, x, y)));
            }
            top += maxY - minY + verticalGap;
        }
        return boundsByState;
    }

    private List<Group> groups() {
        var groups = new LinkedHashMap<String, Set<Framed>>();
        for (var frame : frames.values()) {
            groups.computeIfAbsent(groupName(frame.subject()), _ -> new LinkedHashSet<>())
                    .add(frame);
        }
        return groups.entrySet().stream()
                .map(group -> new Group(group.getKey(), List.copyOf(group.getValue())))
                .toList();
    }

    private String groupName(Subject subject) {
        return switch (requestedPosition(subject).orElse(null)) {
            case Place.Cell _ -> "grid";
            case Place.Ring _ -> "ring " + role(subject);
            case null -> isOnRing(role(subject)) ? "ring " + role(subject) : role(subject);
        };
    }

    private static String role(Subject subject) {
        return subject instanceof Subject.Host(var id, var _) ? id.role() : "";
    }

    /// Returns whether the model's picture places any host of a role on a ring. If so, all
    /// hosts of that role are drawn on the ring.
    private boolean isOnRing(String role) {
        return !role.isEmpty()
                && frames.keySet().stream()
                        .filter(subject -> role(subject).equals(role))
                        .anyMatch(subject ->
                                requestedPosition(subject).orElse(null) instanceof Place.Ring);
    }

    /// Returns the position that the model's picture specifies for a host or variable, from
    /// the first state that specifies one.
    private Optional<Place> requestedPosition(Subject subject) {
        return positionsByState.stream()
                .flatMap(state -> state.getOrDefault(subject, Optional.empty()).stream())
                .findFirst();
    }

    private List<Map<Subject, Rectangle2D>> layOut(Group group) {
        if (group.name.equals("grid")) {
            return positionsByState.stream().map(state -> layOutGrid(group, state)).toList();
        }
        var fixedBounds = group.name.startsWith("ring ") ? layOutRing(group) : layOutRows(group);
        return positionsByState.stream().map(_ -> fixedBounds).toList();
    }

    private Map<Subject, Rectangle2D> layOutRows(Group group) {
        var boundsBySubject = new LinkedHashMap<Subject, Rectangle2D>();
        double totalWidth =
                group.members.stream().mapToDouble(it -> it.width() + horizontalGap).sum();
        double rowWidth = totalWidth / Math.ceil(totalWidth / MAX_ROW_WIDTH);
        double maxHeight = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double x = 0;
        double y = 0;
        for (var member : group.members) {
            if (x > 0 && x + member.width() > rowWidth + 1) {
                x = 0;
                y += maxHeight + verticalGap;
            }
            boundsBySubject.put(
                    member.subject(),
                    new Rectangle2D.Double(x, y, member.width(), member.height()));
            x += member.width() + horizontalGap;
        }
        return boundsBySubject;
    }

    /// Places hosts on the smallest circle that keeps them apart, with the first at the top.
    private Map<Subject, Rectangle2D> layOutRing(Group group) {
        int hostCount = group.members.size();
        double width = group.members.stream().mapToDouble(Framed::width).max().orElse(0);
        double height = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double radius = 0;
        for (int i = 1; i < hostCount; i++) {
            for (int j = 0; j < i; j++) {
                double x = Math.abs(Math.sin(angle(i, hostCount)) - Math.sin(angle(j, hostCount)));
                double y = Math.abs(Math.cos(angle(i, hostCount)) - Math.cos(angle(j, hostCount)));
                radius =
                        Math.max(
                                radius,
                                Math.min((width + horizontalGap) / x, (height + verticalGap) / y));
            }
        }
        var boundsBySubject = new LinkedHashMap<Subject, Rectangle2D>();
        for (int i = 0; i < hostCount; i++) {
            var member = group.members.get(i);
            boundsBySubject.put(
                    member.subject(),
                    new Rectangle2D.Double(
                            radius * Math.sin(angle(i, hostCount)) - member.width() / 2,
                            -radius * Math.cos(angle(i, hostCount)) - member.height() / 2,
                            member.width(),
                            member.height()));
        }
        return boundsBySubject;
    }

    private static double angle(int position, int hostCount) {
        return Math.TAU * position / hostCount;
    }

    /// Places each host or variable in the grid cell that the model's picture specifies. If
    /// that cell is occupied, the next free cell below is used.
    private Map<Subject, Rectangle2D> layOutGrid(Group group, Map<Subject, Optional<Place>> state) {
        double width = group.members.stream().mapToDouble(Framed::width).max().orElse(0);
        double height = group.members.stream().mapToDouble(Framed::height).max().orElse(0);
        double rowGap = isSingleColumn(group) ? Math.min(verticalGap, COLUMN_ROW_GAP) : verticalGap;
        var boundsBySubject = new HashMap<Subject, Rectangle2D>();
        for (var member : group.members) {
            var position =
                    state.getOrDefault(member.subject(), Optional.empty())
                            .or(() -> requestedPosition(member.subject()));
            if (position.orElse(null) instanceof Place.Cell(double column, double row)) {
                Rectangle2D bounds =
                        new Rectangle2D.Double(
                                column * (width + horizontalGap),
                                row * (height + rowGap),
                                member.width(),
                                member.height());
                while (boundsBySubject.values().stream().anyMatch(bounds::intersects)) {
                    bounds = translated(bounds, 0, height + rowGap);
                }
                boundsBySubject.put(member.subject(), bounds);
            }
        }
        return boundsBySubject;
    }

    /// Returns whether all members of a group are drawn in the same grid column.
    private boolean isSingleColumn(Group group) {
        return group.members.stream()
                        .flatMap(member -> requestedPosition(member.subject()).stream())
                        .map(position -> position instanceof Place.Cell cell ? cell.column() : -1)
                        .distinct()
                        .count()
                == 1;
    }

    private static Rectangle2D translated(Rectangle2D bounds, double x, double y) {
        return new Rectangle2D.Double(
                bounds.getX() + x, bounds.getY() + y, bounds.getWidth(), bounds.getHeight());
    }
}
