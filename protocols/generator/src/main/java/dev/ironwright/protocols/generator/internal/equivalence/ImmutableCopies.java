package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Input;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Lambda;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Knows when a defensive copy changes nothing. The model's constructor copies every collection
/// of the state in each step, but a host copies only those that it assigns.
final class ImmutableCopies {

    /// The stream operations that add no element.
    private static final Set<String> SELECTING =
            Set.of("filter", "sorted", "distinct", "limit", "skip", "takeWhile", "dropWhile");

    private ImmutableCopies() {}

    /// Finds the components that a record's constructor always copies.
    static Map<Component, Call> copiedComponents(Context context, Class<?> record) {
        var model = context.correspondence.model;
        var copied = new HashMap<Component, Call>();
        try {
            var interpreter = new Interpreter(context, model, Interpreter.Mode.REORDERED);
            var tree = interpreter.anyValue(new Path(), record, "value", (_, value) -> value);
            var results =
                    tree.leaves().filter(it -> !it.is(Tag.THROWS) && !it.is(Tag.REPEATS)).toList();
            for (var component : model.shape(record).components()) {
                var operators =
                        results.stream()
                                .map(it -> it.component(component).operator)
                                .distinct()
                                .toList();
                if (operators.size() == 1
                        && operators.getFirst() instanceof Call call
                        && LibraryTable.isImmutableCopy(call)) {
                    copied.put(component, call);
                }
            }
        } catch (UnsupportedCodeException _) {
            // The record's own obligation reports this.
        }
        return copied;
    }

    static void assume(Path path, Term value, Call copy) {
        path.facts.put(condition(value, copy), true);
    }

    private static Term condition(Term value, Call copy) {
        return Term.of(Tag.IS_COPY, Term.of(copy), value);
    }

    /// Returns true if copying a collection with this method cannot change it.
    static boolean isCopy(Context context, Path path, Term value, Call copy) {
        if (path.facts.containsKey(condition(value, copy))) {
            return true;
        }
        if (value.operator instanceof Component component) {
            return copy.equals(context.copiedComponents.get(component));
        }
        if (!(value.operator instanceof Call call) || call.body().isPresent()) {
            return false;
        }
        int count = value.arguments.size() - 1;
        boolean takesArray = call.descriptor().startsWith("([");
        return call.equals(copy)
                || switch (copy.name()) {
                    case "java.util.List.copyOf" ->
                            call.name().equals("java.util.List.of")
                                    || (call.equals(new Call("toList", "()Ljava.util.List;"))
                                            && hasNoNull(value.get(1)));
                    // Larger sets and maps of the JDK have an unspecified order.
                    case "api.StableSet.copyOf" ->
                            call.name().equals("api.StableSet.ordered")
                                    || (call.name().equals("java.util.Set.of")
                                            && count <= 1
                                            && !takesArray);
                    case "api.StableMap.copyOf" ->
                            call.name().equals("api.StableMap.ordered")
                                    || (call.name().equals("java.util.Map.of") && count <= 2);
                    default ->
                            copy.name().startsWith("com.google.")
                                    && call.name().equals(copy.name().replace(".copyOf", ".of"));
                };
    }

    /// Returns true for a stream or collection without null elements. Those of states, messages
    /// and bounds have none.
    private static boolean hasNoNull(Term elements) {
        if (elements.operator instanceof Input || elements.operator instanceof Component) {
            return elements.operator instanceof Input input
                    ? input.name().matches("(self|in|bounds|action)(\\..*)?")
                    : hasNoNull(elements.get(0)) && !(elements.get(0).operator instanceof Call);
        }
        if (!(elements.operator instanceof Call call) || call.body().isPresent()) {
            return false;
        }
        return switch (call.name()) {
            case "boxed", "java.util.List.of", "packets", "messages" ->
                    !call.descriptor().isEmpty();
            case "stream", "reversed", "subList", "values", "keySet" -> hasNoNull(elements.get(1));
            case "java.util.stream.Stream.concat" ->
                    hasNoNull(elements.get(1)) && hasNoNull(elements.get(2));
            case "java.util.stream.Stream.of" ->
                    !call.descriptor().startsWith("([") && Branches.isNeverNull(elements.get(1));
            case "map", "mapToObj" -> returnsNoNull(elements.get(2));
            default ->
                    LibraryTable.neverReturnsNull(call)
                            || (SELECTING.contains(call.name()) && hasNoNull(elements.get(1)));
        };
    }

    private static boolean returnsNoNull(Term lambda) {
        return lambda.operator instanceof Lambda
                && lambda.get(0)
                        .leaves()
                        .filter(it -> it.is(Tag.RETURNS))
                        .allMatch(it -> Branches.isNeverNull(it.get(0).get(0)));
    }
}
