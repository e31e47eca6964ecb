package dev.ironwright.diagrams;

import dev.ironwright.diagrams.picture.StatePicture.DepictedSubject;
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
    record SizedSubject(DepictedSubject subject, double width, double height) {}

    /// The items that are laid out together as one grid, ring or row.
    private record LayoutGroup(Layout layout, List<SizedSubject> members) {}

    private enum Layout {
        GRID,
        RING,
        ROWS
    }

    /// @param roleName is empty for the grid, which all roles share
    private record GroupKey(Layout layout, String roleName) {}

    private final Map<DepictedSubject, SizedSubject> sizedSubjects;
    private final List<Map<DepictedSubject, Optional<Place>>> positionsByState;
    private final double horizontalGap;
    private final double verticalGap;

    /// @param positionsByState the subjects of each state, with their requested positions
    /// @param horizontalGap the horizontal gap between subjects
    /// @param verticalGap the vertical gap between subjects
    HostPlacement(
            Map<DepictedSubject, SizedSubject> sizedSubjects,
            List<Map<DepictedSubject, Optional<Place>>> positionsByState,
            double horizontalGap,
            double verticalGap) {
        this.sizedSubjects = sizedSubjects;
        this.positionsByState = positionsByState;
        this.horizontalGap = horizontalGap;
        this.verticalGap = verticalGap;
    }

    /// Returns the bounds of each subject in each state.
    List<Map<DepictedSubject, Rectangle2D>> computeBoundsByState() {
        var groups = buildGroups();
        var boundsByState = new ArrayList<Map<DepictedSubject, Rectangle2D>>();
        positionsByState.forEach(_ -> boundsByState.add(new LinkedHashMap<>()));
        double groupTopY = 0;
        for (var group : groups) {
            var groupBoundsByState = layOut(group);
            double minY = 0;
            double maxY = 0;
            double minX = 0;
            double maxX = 0;
            for (var subjectBounds : groupBoundsByState) {
                for (var bounds : subjectBounds.values()) {
                    minY = Math.min(minY, bounds.getMinY());
                    maxY = Math.max(maxY, bounds.getMaxY());
                    minX = Math.min(minX, bounds.getMinX());
                    maxX = Math.max(maxX, bounds.getMaxX());
                }
            }
            for (int i = 0; i < groupBoundsByState.size(); i++) {
                double offsetX = -(minX + maxX) / 2;
                double offsetY = groupTopY - minY;
                var subjectBounds = boundsByState.get(i);
                groupBoundsByState
                        .get(i)
                        .forEach((subject, bounds) ->
                                subjectBounds.put(subject, translated(bounds, offsetX, offsetY)));
            }
            groupTopY += maxY - minY + verticalGap;
        }
        return boundsByState;
    }

    private List<LayoutGroup> buildGroups() {
        var membersByGroup = new LinkedHashMap<GroupKey, Set<SizedSubject>>();
        for (var sizedSubject : sizedSubjects.values()) {
            membersByGroup
                    .computeIfAbsent(groupOf(sizedSubject.subject()), _ -> new LinkedHashSet<>())
                    .add(sizedSubject);
        }
        return membersByGroup.entrySet().stream()
                .map(group ->
                        new LayoutGroup(group.getKey().layout(), List.copyOf(group.getValue())))
                .toList();
    }

    private GroupKey groupOf(DepictedSubject subject) {
        var roleName = roleNameOf(subject);
        return switch (requestedPosition(subject).orElse(null)) {
            case Place.Cell _ -> new GroupKey(Layout.GRID, "");
            case Place.Ring _ -> new GroupKey(Layout.RING, roleName);
            case null -> new GroupKey(isOnRing(roleName) ? Layout.RING : Layout.ROWS, roleName);
        };
    }

    private static String roleNameOf(DepictedSubject subject) {
        return subject instanceof DepictedSubject.Host(var hostId, var _) ? hostId.role() : "";
    }

    /// Returns whether the model's drawing code requests a circular layout for any host of the
    /// given role. If so, all hosts of that role are drawn on the circle.
    private boolean isOnRing(String roleName) {
        return !roleName.isEmpty()
                && sizedSubjects.keySet().stream()
                        .filter(subject -> roleNameOf(subject).equals(roleName))
                        .anyMatch(subject ->
                                requestedPosition(subject).orElse(null) instanceof Place.Ring);
    }

    /// Returns the position that the model's drawing code requests for a host or variable. If
    /// it requests a position in several states, the first state decides.
    private Optional<Place> requestedPosition(DepictedSubject subject) {
        return positionsByState.stream()
                .flatMap(statePositions ->
                        statePositions.getOrDefault(subject, Optional.empty()).stream())
                .findFirst();
    }

    private List<Map<DepictedSubject, Rectangle2D>> layOut(LayoutGroup group) {
        if (group.layout == Layout.GRID) {
            return positionsByState.stream()
                    .map(statePositions -> layOutGrid(group, statePositions))
                    .toList();
        }
        var fixedBounds = group.layout == Layout.RING ? layOutRing(group) : layOutRows(group);
        return positionsByState.stream().map(_ -> fixedBounds).toList();
    }

    private Map<DepictedSubject, Rectangle2D> layOutRows(LayoutGroup group) {
        var boundsBySubject = new LinkedHashMap<DepictedSubject, Rectangle2D>();
        double totalWidth =
                group.members.stream().mapToDouble(it -> it.width() + horizontalGap).sum();
        double rowWidth = totalWidth / Math.ceil(totalWidth / MAX_ROW_WIDTH);
        double maxHeight = group.members.stream().mapToDouble(SizedSubject::height).max().orElse(0);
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
    private Map<DepictedSubject, Rectangle2D> layOutRing(LayoutGroup group) {
        int hostCount = group.members.size();
        double maxWidth = group.members.stream().mapToDouble(SizedSubject::width).max().orElse(0);
        double maxHeight = group.members.stream().mapToDouble(SizedSubject::height).max().orElse(0);
        double radius = 0;
        for (int i = 1; i < hostCount; i++) {
            for (int j = 0; j < i; j++) {
                double unitDistanceX =
                        Math.abs(
                                Math.sin(ringAngle(i, hostCount))
                                        - Math.sin(ringAngle(j, hostCount)));
                double unitDistanceY =
                        Math.abs(
                                Math.cos(ringAngle(i, hostCount))
                                        - Math.cos(ringAngle(j, hostCount)));
                radius =
                        Math.max(
                                radius,
                                Math.min(
                                        (maxWidth + horizontalGap) / unitDistanceX,
                                        (maxHeight + verticalGap) / unitDistanceY));
            }
        }
        var boundsBySubject = new LinkedHashMap<DepictedSubject, Rectangle2D>();
        for (int i = 0; i < hostCount; i++) {
            var member = group.members.get(i);
            boundsBySubject.put(
                    member.subject(),
                    new Rectangle2D.Double(
                            radius * Math.sin(ringAngle(i, hostCount)) - member.width() / 2,
                            -radius * Math.cos(ringAngle(i, hostCount)) - member.height() / 2,
                            member.width(),
                            member.height()));
        }
        return boundsBySubject;
    }

    private static double ringAngle(int ringIndex, int hostCount) {
        return Math.TAU * ringIndex / hostCount;
    }

    /// Places each host or variable in the grid cell that the model's drawing code requests,
    /// and returns their bounds. If a cell is occupied, the next free cell below it is used.
    private Map<DepictedSubject, Rectangle2D> layOutGrid(
            LayoutGroup group, Map<DepictedSubject, Optional<Place>> statePositions) {
        double cellWidth = group.members.stream().mapToDouble(SizedSubject::width).max().orElse(0);
        double cellHeight =
                group.members.stream().mapToDouble(SizedSubject::height).max().orElse(0);
        double rowGap = isSingleColumn(group) ? Math.min(verticalGap, COLUMN_ROW_GAP) : verticalGap;
        var boundsBySubject = new HashMap<DepictedSubject, Rectangle2D>();
        for (var member : group.members) {
            var position =
                    statePositions
                            .getOrDefault(member.subject(), Optional.empty())
                            .or(() -> requestedPosition(member.subject()));
            if (position.orElse(null) instanceof Place.Cell(double column, double row)) {
                Rectangle2D bounds =
                        new Rectangle2D.Double(
                                column * (cellWidth + horizontalGap),
                                row * (cellHeight + rowGap),
                                member.width(),
                                member.height());
                while (boundsBySubject.values().stream().anyMatch(bounds::intersects)) {
                    bounds = translated(bounds, 0, cellHeight + rowGap);
                }
                boundsBySubject.put(member.subject(), bounds);
            }
        }
        return boundsBySubject;
    }

    /// Returns whether all members of a group are drawn in the same grid column.
    private boolean isSingleColumn(LayoutGroup group) {
        return group.members.stream()
                        .flatMap(member -> requestedPosition(member.subject()).stream())
                        .map(position ->
                                position instanceof Place.Cell gridCell ? gridCell.column() : -1)
                        .distinct()
                        .count()
                == 1;
    }

    private static Rectangle2D translated(Rectangle2D bounds, double offsetX, double offsetY) {
        return new Rectangle2D.Double(
                bounds.getX() + offsetX,
                bounds.getY() + offsetY,
                bounds.getWidth(),
                bounds.getHeight());
    }
}
