package dev.ironwright.prover.library;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.history.Counter;
import dev.ironwright.protocols.history.KeyValueMap;
import dev.ironwright.protocols.history.Register;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.Settings;
import dev.ironwright.prover.value.Subsets;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicFaults;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Internal;
import dev.ironwright.prover.value.Value.Lambda;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;
import dev.ironwright.prover.value.Value.Scalar;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// Dispatches library calls to the classes that define their meaning.
public final class Library {
    private static final Set<Class<?>> PLAIN_API_RECORDS =
            Set.of(
                    HostId.class,
                    Packet.class,
                    At.class,
                    Outcome.Send.class,
                    Change.class,
                    ConnectionReset.class,
                    Clock.class,
                    // The operations that a History records.
                    Counter.Increment.class,
                    Counter.Get.class,
                    KeyValueMap.Get.class,
                    KeyValueMap.Put.class,
                    KeyValueMap.Remove.class,
                    Register.Read.class,
                    Register.Write.class);

    private Library() {}

    /// Returns true for a record of the API whose constructor only stores its arguments.
    public static boolean isPlainRecord(Class<?> type) {
        return PLAIN_API_RECORDS.contains(type);
    }

    /// Evaluates `new type(arguments)`.
    public static Value construct(Class<?> type, List<Value> arguments) {
        if (arguments.contains(Marker.UNDEFINED)) {
            return Marker.UNDEFINED;
        }
        if (isPlainRecord(type)) {
            return new Composite(type, arguments);
        }
        if (Outcome.class.isAssignableFrom(type)) {
            return Outcomes.construct(type, arguments);
        }
        if (type == Setup.class && arguments.isEmpty()) {
            return Settings.newSetup();
        }
        if ((Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
                && arguments.stream().anyMatch(Scalar.class::isInstance)) {
            throw new UnsupportedConstructException("an initial capacity", "Omit the argument.");
        }
        if (type == HashMap.class || type == LinkedHashMap.class || type == TreeMap.class) {
            return MapMethods.construct(arguments);
        }
        if (type == Faults.class && arguments.isEmpty()) {
            return new Internal(SymbolicFaults.NONE);
        }
        return CollectionMethods.construct(type, arguments);
    }

    public static Value callStatic(LibraryCall call) {
        if (call.isUnreachable()) {
            return Marker.UNDEFINED;
        }
        if (Translation.unfolds() && call.qualifiedSignature().equals("Integer.toString/1")) {
            return TextMethods.textOf(call.argument(0));
        }
        return switch (call.owner()) {
            case "Math", "Integer", "Long" -> NumberMethods.callStatic(call);
            case "Values" -> ValuesMethods.callStatic(call);
            case "Comparator", "Entry" -> Ordering.callStatic(call);
            case "Map", "TreePMap", "KeyValueTable" -> MapMethods.callStatic(call);
            case "Outcome", "HostId" -> ModellingMethods.callStatic(call);
            case "Optional" -> OptionalMethods.callStatic(call);
            default ->
                    switch (call.qualifiedSignature()) {
                        case "Objects.equals/2" ->
                                Value.of(Equality.of(call.argument(0), call.argument(1)));
                        case "Objects.isNull/1" -> Value.of(Nulls.test(call.argument(0)));
                        case "Objects.nonNull/1" ->
                                Value.of(Terms.not(Nulls.test(call.argument(0))));
                        case "Objects.requireNonNull/1" -> call.argument(0);
                        case "Objects.requireNonNullElse/2" ->
                                Choices.merge(
                                        Nulls.test(call.argument(0)),
                                        call.argument(1),
                                        Nulls.withoutNull(call.argument(0)));
                        case "Collections.min/1",
                                "Collections.max/1",
                                "Collections.min/2",
                                "Collections.max/2" ->
                                Extremes.ofCollection(call);
                        case "Function.identity/0", "UnaryOperator.identity/0" ->
                                new Lambda(List::getFirst);
                        case "Ints.tryParse/1" -> TextMethods.tryParse(call.argument(0));
                        case "Collections.reverseOrder/0" -> Ordering.callStatic(call);
                        case "Predicate.not/1" -> negate(call.argument(0));
                        default -> CollectionMethods.callStatic(call);
                    };
        };
    }

    /// Evaluates an instance method for one alternative of its receiver.
    public static Value call(Value receiver, LibraryCall call) {
        if (call.isUnreachable()) {
            // After a rejected argument, the rest of the setup still leads to the actions.
            return Rejections.areCollected() && receiver instanceof Internal(Layout _)
                    ? receiver
                    : Marker.UNDEFINED;
        }
        return switch (receiver) {
            case SymbolicCollection collection -> CollectionMethods.call(collection, call);
            case SymbolicMap map -> MapMethods.call(map, call);
            case Composite setup when Settings.isRecorded(setup) ->
                    Settings.withCall(setup, call.name(), call.arguments());
            case Composite entry when entry.type() == Map.Entry.class ->
                    MapMethods.callOnEntry(entry, call);
            case Internal(Extremes.OptionalNumber optionalNumber) -> optionalNumber.call(call);
            case Internal(Class<?> type) when call.signature().equals("isInstance/1") ->
                    Value.of(ModellingMethods.isInstance(call.argument(0), type));
            case Internal(Class<?> type) when call.signature().equals("cast/1") ->
                    ModellingMethods.cast(call.argument(0), type);
            case Internal(SymbolicClocks.View view) -> EnvironmentMethods.call(view, call);
            case Internal(Ordering ordering) -> ordering.call(call);
            case Lambda _ when call.owner().equals("Comparator") ->
                    Ordering.of(receiver).call(call);
            case OptionalValue optional -> OptionalMethods.call(optional, call);
            case Scalar scalar
                    when scalar.type() == String.class && call.name().equals("formatted") ->
                    format(scalar, call);
            case Scalar it
                    when Translation.unfolds()
                            && TextMethods.hasText(it)
                            && call.signature().equals("toString/0") ->
                    TextMethods.textOf(it);
            case Scalar scalar -> NumberMethods.call(scalar, call);
            case Internal(Layout layout) ->
                    new Internal(
                            Rejections.recover(
                                    () -> SetupMethods.call(layout, call), () -> layout));
            case Internal(SymbolicFaults faults) -> new Internal(FaultsMethods.call(faults, call));
            case Internal(Layout.HostContext context) -> SetupMethods.callLocal(context, call);
            case Composite composite -> ModellingMethods.call(composite, call);
            case Lambda _ when call.qualifiedSignature().equals("Predicate.negate/0") ->
                    negate(receiver);
            default -> throw call.unsupported();
        };
    }

    /// Returns the collection after a call that changes it.
    public static Value mutate(Value receiver, LibraryCall call) {
        return Choices.mapAlternatives(
                receiver,
                collection ->
                        collection instanceof SymbolicMap map
                                ? MapMethods.mutate(map, call)
                                : CollectionChanges.apply(collection.elements(), call));
    }

    /// Returns the result of a call that changes a collection, given the collection before it.
    public static Value resultOfMutation(Value receiver, LibraryCall call) {
        return Choices.mapAlternatives(
                receiver,
                collection ->
                        collection instanceof SymbolicMap map
                                ? MapMethods.resultOfMutation(map, call)
                                : CollectionChanges.resultOf(collection.elements(), call));
    }

    /// Returns a list without the element at an index, and records a failure if there is none.
    public static Value removeAt(Value list, Term index) {
        return ValuesMethods.removeAt(list.elements(), index);
    }

    /// Returns the values of the functions that stand for library methods, for validation.
    public static Map<String, ToLongFunction<List<Long>>> computedFunctions() {
        var functions = new HashMap<>(NumberMethods.COMPUTED_FUNCTIONS);
        functions.putAll(Subsets.COMPUTED_FUNCTIONS);
        return functions;
    }

    private static Value negate(Value predicate) {
        return new Lambda(
                arguments -> Value.of(Terms.not(predicate.call(arguments.getFirst()).condition())));
    }

    /// Accepts a constant format of `%s` and `%d` that cannot throw.
    private static Value format(Scalar format, LibraryCall call) {
        if (!format.term().isNumber()) {
            throw call.unsupported();
        }
        var textsAfterPercentSigns =
                Translation.stringOf(format.term().value()).orElseThrow().split("%", -1);
        for (int i = 1; i < textsAfterPercentSigns.length; i++) {
            var conversion = textsAfterPercentSigns[i];
            if (i > call.arguments().size()
                    || !(conversion.startsWith("s")
                            || conversion.startsWith("d")
                                    && call.argument(i - 1) instanceof Scalar scalar
                                    && scalar.isInteger())) {
                throw new UnsupportedConstructException(
                        "this format string", "Concatenate the values with + instead.");
            }
        }
        return Marker.TEXT;
    }
}
