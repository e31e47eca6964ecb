package dev.ironwright.reports.overview;

import com.google.common.collect.Comparators;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multisets;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The field by which steps are grouped, such as a view, a term or a ballot.
///
/// Unless the user chooses one, it is a field that has such a name, and that increases during the
/// trace or differs between messages. Failing that, it is a counter that most messages carry.
public record ViewField(String path) {

    private static final Pattern USUAL_NAME =
            Pattern.compile(
                    "(?i)(cur|current)?_?(view|term|ballot|bal|epoch|round|rnd|generation)_?(id|no|num|number)?");

    /// A value of the field.
    ///
    /// @param key the value's numbers, the most significant first
    record View(String text, List<Long> key) implements Comparable<View> {
        static final View NONE = new View("", List.of());

        /// Accepts a number, or a record of numbers and hosts.
        static Optional<View> of(Object value) {
            if (value instanceof Number number) {
                return Optional.of(new View(number.toString(), List.of(number.longValue())));
            }
            if (!(value instanceof Record) || value instanceof HostId) {
                return Optional.empty();
            }
            var key = new ArrayList<Long>();
            for (var field : StateField.allOf(value, _ -> false).values()) {
                switch (field.value()) {
                    case Number it -> key.add(it.longValue());
                    case HostId it -> key.add((long) it.index());
                    default -> {
                        return Optional.empty();
                    }
                }
            }
            return Optional.of(new View(ValueText.of(value), key));
        }

        @Override
        public int compareTo(View other) {
            return Comparators.lexicographical(Comparator.<Long>naturalOrder())
                    .compare(key, other.key);
        }
    }

    /// Returns the fields that some step increases, the most frequent first. They are followed by
    /// the fields of messages that are named like a view and take several values.
    static List<ViewField> candidates(List<OverviewStep> steps) {
        var increases = LinkedHashMultiset.<ViewField>create();
        steps.stream()
                .flatMap(it -> it.changes().stream())
                .filter(it -> !it.owner().equals(OverviewStep.GHOST) && direction(it) > 0)
                .forEach(it -> increases.add(new ViewField(it.path())));
        var increased = Multisets.copyHighestCountFirst(increases).elementSet();
        var names = increased.stream().map(ViewField::name).toList();
        var carried = carriedFields(steps).filter(it -> !names.contains(it.path));
        return Stream.concat(increased.stream(), carried).toList();
    }

    /// Such a field may be a constant of each host, as the ballot of a proposer that tries once.
    private static Stream<ViewField> carriedFields(List<OverviewStep> steps) {
        var packets = steps.stream().flatMap(it -> it.sent().stream()).toList();
        return packets.stream()
                .flatMap(it -> StateField.allOf(it.message(), _ -> false).keySet().stream())
                .filter(ViewField::hasUsualName)
                .distinct()
                .map(ViewField::new)
                .filter(field ->
                        packets.stream()
                                        .flatMap(it -> field.carriedBy(it).stream())
                                        .distinct()
                                        .count()
                                > 1);
    }

    /// Returns true for a name such as `view`, `currentTerm` or `epochNumber`.
    public static boolean hasUsualName(String fieldName) {
        return USUAL_NAME.matcher(fieldName).matches();
    }

    private static int direction(FieldChange change) {
        var before = View.of(change.before());
        var after = View.of(change.after());
        return before.isPresent() && after.isPresent() ? after.get().compareTo(before.get()) : 0;
    }

    /// Prefers a field with a usual name, and then a counter that most messages carry.
    static Optional<ViewField> guess(List<OverviewStep> steps) {
        var candidates = candidates(steps);
        return candidates.stream()
                .filter(it -> hasUsualName(it.name()))
                .findFirst()
                .or(() -> candidates.stream().filter(it -> it.behavesLikeView(steps)).findFirst());
    }

    private boolean behavesLikeView(List<OverviewStep> steps) {
        boolean decreases =
                steps.stream()
                        .filter(it -> !(it.step() instanceof Step.Environmental))
                        .flatMap(it -> it.changes().stream())
                        .anyMatch(it -> it.path().equals(path) && direction(it) < 0);
        var packets = steps.stream().flatMap(it -> it.sent().stream()).toList();
        long carriers = packets.stream().filter(it -> carriedBy(it).isPresent()).count();
        return !decreases && 3 * carriers > 2L * packets.size();
    }

    /// Returns the last part of the path.
    String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /// Returns the view of each step: its host's, or else that of a message that it reads or sends,
    /// or else the highest of the steps that it follows.
    List<View> viewsOf(List<OverviewStep> steps) {
        var views = new ArrayList<View>();
        for (var step : steps) {
            var packets = Stream.concat(step.inputs().stream(), step.sent().stream());
            var view =
                    step.actorState()
                            .flatMap(it -> valueIn(it, path))
                            .or(() -> packets.flatMap(it -> carriedBy(it).stream()).findFirst())
                            .or(() ->
                                    step.causes()
                                            .mapToObj(views::get)
                                            .max(Comparator.naturalOrder()));
            views.add(view.orElse(View.NONE));
        }
        return views;
    }

    private Optional<View> carriedBy(Packet<?> packet) {
        var parts =
                StateField.allOf(packet.message(), _ -> false).values().stream()
                        .map(StateField::value);
        return Stream.concat(Stream.of(packet.message()), parts.filter(Record.class::isInstance))
                .flatMap(it -> valueIn(it, name()).stream())
                .findFirst();
    }

    private static Optional<View> valueIn(Object record, String fieldPath) {
        var field = StateField.allOf(record, _ -> false).get(fieldPath);
        return field == null ? Optional.empty() : View.of(field.value());
    }
}
