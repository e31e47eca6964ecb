package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.counterexample.Fields;
import dev.ironwright.invariants.induction.counterexample.JavaText;
import dev.ironwright.invariants.induction.counterexample.RelevantPart;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Generates Java source for a candidate invariant that excludes a counterexample to induction.
/// The candidate can also be evaluated, so that it is suggested only if no explored state
/// violates it.
final class InvariantDraft {

    private final JavaText java;
    private final boolean pinned;
    private final List<Component> components = new ArrayList<>();
    private final Map<Place, HostId> ids = new LinkedHashMap<>();

    /// A quantified variable of a suggested invariant, with the conditions to test once it is
    /// bound.
    ///
    /// @param range returns the variable's values in a state
    private record Component(
            String name,
            String type,
            Function<GlobalState, List<?>> range,
            List<Condition> conditions) {}

    /// One conjunct of the state pattern that a suggested invariant excludes.
    ///
    /// @param contrary its negation, as a Java expression
    private record Condition(String contrary, Predicate<List<Object>> test) {}

    /// A Java expression over the variables of a suggested invariant, and a function that
    /// evaluates it.
    private record Place(String text, Function<List<Object>, Object> value) {}

    /// @param protocol where the record is to stand
    /// @param pinned true to name the hosts that it is about; else it says only which are the same, as
    ///     what is so for one host is usually so for all
    InvariantDraft(Class<?> protocol, List<RelevantPart> matters, boolean pinned) {
        java = new JavaText(protocol);
        this.pinned = pinned;
        for (var part : matters) {
            switch (part) {
                case RelevantPart.Part(var _, At<?>(var id, var state), var any) ->
                        host(id, state, any);
                case RelevantPart.Part(var _, var value, var any) -> variables(value, any);
                case RelevantPart.Present(var packet, var any) -> packet(packet, any);
                // A record that does without it is tried; it is often too strong.
                case RelevantPart.Missing _ -> {}
            }
        }
    }

    /// True when some of the state's hosts and packets are as the record says that none are.
    boolean isFalseOf(GlobalState state) {
        return isFalseOf(state, new ArrayList<>());
    }

    private boolean isFalseOf(GlobalState state, List<Object> chosen) {
        if (chosen.size() == components.size()) {
            return true;
        }
        var component = components.get(chosen.size());
        for (var value : component.range.apply(state)) {
            chosen.add(value);
            if (component.conditions.stream().allMatch(each -> each.test.test(chosen))
                    && isFalseOf(state, chosen)) {
                return true;
            }
            chosen.removeLast();
        }
        return false;
    }

    private Place add(Class<?> type, String shape, Function<GlobalState, List<?>> range) {
        var simple = type.getSimpleName();
        var name = Character.toLowerCase(simple.charAt(0)) + simple.substring(1);
        var first = JavaText.isReserved(name) ? "the" + simple : name;
        var free = first;
        for (int n = 2; isTaken(free); n++) {
            free = first + n;
        }
        int place = components.size();
        components.add(
                new Component(free, shape.formatted(java.type(type)), range, new ArrayList<>()));
        return new Place(free, chosen -> chosen.get(place));
    }

    private boolean isTaken(String name) {
        return components.stream().anyMatch(each -> each.name.equals(name));
    }

    private static Place in(Place whole, String accessor, Function<Object, Object> get) {
        return new Place(whole.text + accessor, chosen -> get.apply(whole.value.apply(chosen)));
    }

    private void host(HostId id, Object state, Set<String> any) {
        var type = state.getClass();
        var host =
                add(
                        type,
                        "At<%s>",
                        all ->
                                all.hosts().stream()
                                        .filter(at -> type.isInstance(at.state()))
                                        .toList());
        identify(in(host, ".id()", at -> ((At<?>) at).id()), id);
        fields(in(host, ".state()", at -> ((At<?>) at).state()), state, any);
    }

    private void variables(Object value, Set<String> any) {
        var type = value.getClass();
        var variables =
                add(
                        type,
                        "%s",
                        all ->
                                all.shared().filter(type::isInstance).or(all::ghost).stream()
                                        .filter(type::isInstance)
                                        .toList());
        fields(variables, value, any);
    }

    private void packet(Packet<?> packet, Set<String> any) {
        var type = packet.message().getClass();
        var place =
                add(
                        type,
                        "Packet<%s>",
                        all ->
                                all.network().stream()
                                        .filter(each -> type.isInstance(each.message()))
                                        .distinct()
                                        .toList());
        identify(in(place, ".source()", it -> ((Packet<?>) it).source()), packet.source());
        identify(
                in(place, ".destination()", it -> ((Packet<?>) it).destination()),
                packet.destination());
        fields(in(place, ".message()", it -> ((Packet<?>) it).message()), packet.message(), any);
    }

    private void exclude(String contrary, Predicate<List<Object>> test) {
        components.getLast().conditions.add(new Condition(contrary, test));
    }

    /// Says to which host that was named before this one is equal, or that it is none of them.
    private void identify(Place place, HostId id) {
        var same = named(id);
        if (same.isPresent()) {
            var other = same.get();
            exclude(
                    "!%s.equals(%s)".formatted(place.text, other.text),
                    chosen -> place.value.apply(chosen).equals(other.value.apply(chosen)));
            return;
        }
        if (pinned) {
            exclude(
                    "!%s.equals(%s)".formatted(place.text, java.of(id)),
                    chosen -> place.value.apply(chosen).equals(id));
        } else {
            ids.forEach((other, its) -> {
                if (its.role().equals(id.role())) {
                    exclude(
                            "%s.equals(%s)".formatted(place.text, other.text),
                            chosen -> !place.value.apply(chosen).equals(other.value.apply(chosen)));
                }
            });
        }
        ids.put(place, id);
    }

    private Optional<Place> named(HostId id) {
        return ids.entrySet().stream()
                .filter(each -> each.getValue().equals(id))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private void fields(Place whole, Object value, Set<String> any) {
        for (var path : Fields.paths(value)) {
            if (!any.contains(path)) {
                var accessors = "." + path.replace(".", "().") + "()";
                var wanted = Fields.at(path, value).orElseThrow();
                var named = wanted instanceof HostId id ? named(id) : Optional.<Place>empty();
                exclude(
                        contrary(whole.text + accessors, wanted, named),
                        chosen ->
                                Fields.at(path, whole.value.apply(chosen))
                                        .equals(
                                                Optional.of(
                                                        named.map(it -> it.value.apply(chosen))
                                                                .orElse(wanted))));
            }
        }
    }

    private String contrary(String expression, Object value, Optional<Place> named) {
        return switch (value) {
            case Boolean flag -> (flag ? "!" : "") + expression;
            case Collection<?> all when all.isEmpty() -> "!" + expression + ".isEmpty()";
            case Map<?, ?> map when map.isEmpty() -> "!" + expression + ".isEmpty()";
            case Optional<?> optional when optional.isEmpty() -> expression + ".isPresent()";
            case BigInteger _, BigDecimal _ ->
                    "!%s.equals(%s)".formatted(expression, java.of(value));
            case Number _, Character _, Enum<?> _ -> expression + " != " + java.of(value);
            default ->
                    "!%s.equals(%s)"
                            .formatted(
                                    expression,
                                    named.map(Place::text).orElseGet(() -> java.of(value)));
        };
    }

    /// The record in Java.
    ///
    /// @param taken the names that the model's claims have
    String text(ClaimQuery ask, Set<String> taken) {
        var claim = ask.claim().replaceAll("\\W", "");
        var name =
                ask.action().map(it -> it.replaceAll("\\W", "") + "Keeps").orElse("Implies")
                        + claim;
        var free = name;
        for (int n = 2; taken.contains(free); n++) {
            free = name + n;
        }
        var header =
                components.stream()
                        .map(each -> each.type + " " + each.name)
                        .collect(Collectors.joining(", "));
        var allowed =
                components.stream()
                        .flatMap(each -> each.conditions.stream())
                        .map(Condition::contrary)
                        .collect(Collectors.joining("\n                || "));
        var why =
                ask.action()
                        .map(action -> "%s would break %s".formatted(action, ask.claim()))
                        .orElseGet(() -> ask.claim() + " would be false");
        return """
        /// Excludes states in which %s.
        record %s(%s) implements Invariant {
            @Override
            public boolean holds() {
                return %s;
            }
        }\
        """
                .formatted(why, free, header, allowed.isEmpty() ? "false" : allowed);
    }
}
