package dev.ironwright.prover.validation;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;

import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.TimelyPackets;
import dev.ironwright.prover.contract.ContractFormula;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Definitions;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.validation.BoundedComparison.Agreement;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.Value;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Tests that every library operation has Java's result, and a consistent value where Java throws.
///
/// A contract is assumed for the arguments of a call that does not run. If one were a list of size
/// 0 with an element, a true contract could be false of it, and anything would follow.
@Tag("integration")
class LibraryConsistencyTest {
    private static final Path LIBRARY =
            Path.of("src/main/java", Library.class.getPackageName().replace('.', '/'));

    /// Matches a quoted signature or method name, and the class of a constructed collection.
    private static final Pattern OPERATION =
            Pattern.compile(
                    "(?<=\")([\\w.]+/\\d+|[a-z]\\w+)(?=\")|(?<=type =="
                            + " )\\w+(Set|List|Map|Deque|Queue)\\.class");

    /// Matches the settings that return their receiver, and the name of a solver's function.
    private static final Pattern NO_OPERATION =
            Pattern.compile("IGNORED_SETTINGS =[^;]*;|\"isPersistent\"");

    private static final int MAX_SIZE = 8;

    private static LibraryExamples examples;

    @BeforeAll
    static void compile() throws IOException {
        examples = LibraryExamples.load();
    }

    @Test
    void everyOperationHasAnExample() throws IOException {
        var called = examples.withSources(examples::calledOperations);
        var operations = HashMultimap.<String, String>create();
        for (var file : MoreFiles.listFiles(LIBRARY)) {
            var source = NO_OPERATION.matcher(Files.readString(file)).replaceAll("");
            operations.putAll(
                    MoreFiles.getNameWithoutExtension(file),
                    OPERATION.matcher(source).results().map(MatchResult::group).toList());
        }

        assertEquals(operations.keySet(), called.keySet());
        assertEquals(
                Set.of(),
                Sets.difference(operations.entries(), called.entries()),
                "Add calls, also with invalid arguments, to library-operations.txt");
    }

    @Test
    void everyExampleHasAConsistentValue() {
        var loader = examples.loaded().model().type().getClassLoader();
        examples.withSources(sources ->
                Translation.run(
                        () -> {},
                        () -> {
                            var index = new SourceIndex(sources, loader);
                            checkAll(index);
                            return Translation.unfolding(() -> checkAll(index));
                        }));
    }

    private static Evaluator checkAll(SourceIndex sources) {
        var evaluator = new Evaluator(sources, false);
        var selected =
                Values.filter(examples.all(), it -> it.needsUnfolding() == Translation.unfolds());
        assertAll(
                selected.stream()
                        .map(it ->
                                () -> assertDoesNotThrow(() -> check(it, evaluator), it.code())));
        return evaluator;
    }

    private static Value environmentOf(Layout.HostContext at) {
        var clocks = new SymbolicClocks((_, index) -> Terms.plus(index, Terms.ONE));
        return new Value.Internal(
                new SymbolicClocks.View(
                        at.layout(),
                        clocks,
                        Optional.of(it -> Equality.of(it.field(0), it.field(1)))));
    }

    private static void check(LibraryExamples.Example example, Evaluator evaluator)
            throws ReflectiveOperationException {
        var type = examples.classNamed("Inputs");
        var role = new Role(examples.classNamed("Node"), Term.number(2), Value.Marker.UNDEFINED);
        var at = new Layout.HostContext(Layout.EMPTY.withRole(role), role, role.host(Terms.ZERO));
        var inputs = new UnknownValues("", Map.of(), _ -> {}).read(type, "inputs", List.of());
        var queue = queueOf(inputs.field(2).elements(), role.host(Terms.ZERO));
        var attempt =
                Failures.attempt(() ->
                        evaluator.call(
                                inputs,
                                type,
                                example.methodName(),
                                new Value.Internal(at),
                                Value.composite(Ghost.HostStep.class),
                                environmentOf(at),
                                queue));
        var value = attempt.result();
        var contract = new ContractFormula(evaluator, type);
        var isInconsistent = Failures.inAxiom(() -> violationSeenBy(contract, value));

        var all = type.getDeclaredMethod("all");
        var method =
                type.getDeclaredMethod(
                        example.methodName(),
                        Local.class,
                        Ghost.HostStep.class,
                        Environment.class,
                        List.class);
        var realQueue = type.getDeclaredMethod("queue");
        AccessibleObject.setAccessible(new Method[] {all, method, realQueue}, true);
        Function<String, Term> facts =
                example.needsUnfolding() ? new Definitions(evaluator, true)::of : _ -> Terms.TRUE;
        var local = examples.loaded().model().within(Map.of(), Optional.empty()).local(0);
        var time =
                CounterexampleReader.environmentWith(
                        Maps.toMap(local.role(), it -> new Clock(it.index() + 1)));
        for (var input : (List<?>) all.invoke(null)) {
            Translation.resetWork();
            var calls = new RealCalls(new Aggregates());
            calls.encoder().encode(type, "inputs", List.of(), input);
            assertFalse(
                    calls.interpretation().satisfies(isInconsistent),
                    () -> "inconsistent for " + input);
            assertTrue(calls.satisfiesFacts(facts), () -> "a fact is false for " + input);
            try {
                var result = invoke(method, input, local, null, time, realQueue.invoke(input));
                if (isComparable(value) && !calls.interpretation().satisfies(attempt.failure())) {
                    assertResult(result, value, input, facts);
                }
            } catch (InvocationTargetException e) {
                // A proof assumes that the setup is valid, and passes none to a contract.
                boolean isSetup = value instanceof Value.Internal;
                assertTrue(
                        isSetup || calls.interpretation().satisfies(attempt.failure()),
                        () -> "the translation misses " + e.getCause() + " for " + input);
            }
        }
    }

    /// Calls an example. As in its translation, a packet is timely if a host sends it to itself.
    private static Object invoke(Method method, Object input, Object... arguments)
            throws ReflectiveOperationException {
        return TimelyPackets.<Packet<?>>with(it -> it.source().equals(it.destination()))
                .call(() -> method.invoke(input, arguments));
    }

    /// Returns the symbolic counterpart of `Inputs.queue`.
    private static Value queueOf(SymbolicCollection numbers, Value host)
            throws ClassNotFoundException {
        var ping = examples.classNamed("Ping");
        var network =
                SymbolicCollection.indices(numbers.size())
                        .map(index -> {
                            var message = Value.composite(ping, numbers.elementAt(index.term()));
                            return new QueuedPacket(
                                            Value.composite(Packet.class, host, host, message),
                                            List.of(index.term()))
                                    .asElement();
                        });
        return network.map(it -> QueuedPacket.of(it).asQueued(network));
    }

    private static boolean isComparable(Value value) {
        return switch (value) {
            case Value.Scalar _ -> true;
            case Value.OptionalValue optional -> isComparable(optional.content());
            case SymbolicMap _ -> true;
            case SymbolicCollection all -> all.isSet() || all.isOrdered();
            default -> false;
        };
    }

    private static void assertResult(
            Object expected, Value value, Object input, Function<String, Term> facts) {
        var agreement =
                new BoundedComparison()
                        .run(real -> {
                            real.encoder().encode(input.getClass(), "inputs", List.of(), input);
                            var decoder = new ValueDecoder(real.interpretation());
                            var actual = Failures.ignored(() -> decoder.decode(value));
                            return Agreement.of(
                                    expected.equals(actual) && real.satisfiesFacts(facts));
                        });
        assertEquals(
                Agreement.AGREES, agreement, () -> "Java returns " + expected + " for " + input);
    }

    /// Applies the guard of a contract's axioms, which is not defined for outcomes.
    private static Term violationSeenBy(ContractFormula contract, Value value) {
        boolean isOutcome =
                value instanceof Value.Composite it && Outcome.class.isAssignableFrom(it.type());
        return Failures.and(
                violationIn(value), () -> isOutcome ? Terms.TRUE : contract.isConstructible(value));
    }

    /// Returns the condition that a contract could observe a part that no Java value has.
    private static Term violationIn(Value value) {
        return switch (value) {
            case SymbolicCollection all ->
                    Terms.or(violationOfLaws(all), all.anyMatch(it -> violationIn(it)));
            case SymbolicMap map ->
                    Terms.or(
                            violationIn(map.keys()),
                            violationIn(map.values()),
                            breaks(() ->
                                    map.keys()
                                            .allMatch(key ->
                                                    Equality.of(
                                                            map.valueAt(key),
                                                            map.valueAt(
                                                                    disguised(
                                                                            (Value.Scalar)
                                                                                    key))))));
            case Value.Composite composite ->
                    Terms.or(Values.map(composite.fields(), it -> violationIn(it)));
            case Value.OptionalValue optional ->
                    Terms.and(optional.isPresent(), violationIn(optional.content()));
            case Value.Choice choice ->
                    Terms.conditional(
                            choice.selector(),
                            violationIn(choice.ifTrue()),
                            violationIn(choice.ifFalse()));
            default -> Terms.FALSE;
        };
    }

    /// The size, the counts, the membership and the positions of a collection must agree.
    private static Term violationOfLaws(SymbolicCollection all) {
        Function<Value, Term> copiesOf = element -> all.count(it -> Equality.of(it, element));
        var laws = new ArrayList<Supplier<Term>>();
        laws.add(() -> Terms.equal(all.isEmpty(), Terms.equal(all.size(), Terms.ZERO)));
        laws.add(() -> Terms.equal(all.size(), all.count(_ -> Terms.TRUE)));
        laws.add(() -> all.allMatch(it -> Terms.less(Terms.ZERO, copiesOf.apply(it))));
        if (all.isSet()) {
            laws.add(() -> all.allMatch(it -> Terms.equal(copiesOf.apply(it), Terms.ONE)));
            laws.add(() -> Terms.equal(all.size(), Terms.size(all.tuples())));
        }
        if (all.isOrdered()) {
            var byPosition =
                    SymbolicCollection.range(Terms.ZERO, all.size())
                            .map(it -> all.elementAt(it.term()));
            laws.add(() ->
                    all.allMatch(element ->
                            Terms.equal(
                                    copiesOf.apply(element),
                                    byPosition.count(it -> Equality.of(it, element)))));
            for (int i = 0; i < MAX_SIZE; i++) {
                var index = Term.number(i);
                laws.add(() -> Equality.of(all.get(index), all.get(disguised(index))));
            }
        }
        return Terms.or(Values.map(laws, LibraryConsistencyTest::breaks));
    }

    /// Like a contract, a law says nothing where its own evaluation fails.
    private static Term breaks(Supplier<Term> law) {
        return Failures.holdsWithoutFailure(() -> Terms.not(law.get()));
    }

    private static Value disguised(Value.Scalar key) {
        return new Value.Scalar(disguised(key.term()), key.type());
    }

    /// Returns the same number in a form that the translation does not simplify.
    private static Term disguised(Term number) {
        return Terms.plus(number, Term.function("zero", false, List.of()));
    }
}
