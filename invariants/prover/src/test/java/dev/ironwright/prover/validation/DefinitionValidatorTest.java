package dev.ironwright.prover.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.prover.contract.ContractFormula;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.Value;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.lang.model.element.TypeElement;

/// Injects wrong translations, by translating another source than the compiled one.
@Tag("integration")
class DefinitionValidatorTest {
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Code implements Specification<Code.Bounds> {
                record Bounds() {}
                record State(int n) {}
                public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
                record Rest() implements SharedAction<State> {
                    public Outcome<State> step(State s) { return to(s); }
                }
                @Opaque sealed interface Figure { int corners(); }
                record Circle(int size) implements Figure { public int corners() { return 0; } }
                record Square(int size) implements Figure { public int corners() { return 4; } }
                @Opaque record Bag(List<Integer> all) {
                    static final Bag ONE = new Bag(List.of(1));
                    Bag { all = List.copyOf(all); }
                }
                @Opaque static int rare(int n) { return n == 777 * twice(1) / 2 ? -1 : n; }
                @Opaque static int twice(int n) { return 2 * n; }
                @Opaque static <T> int count(Collection<T> all) { return all.size(); }
                @Opaque static List<Integer> zeros() { return Collections.nCopies(2, 0); }
                @Opaque static List<Integer> sort(Set<Integer> all) { return all.stream().sorted().toList(); }
                @Opaque static int digits(Set<Integer> all) {
                    int number = 0;
                    for (int it : all) number = 3 * number + it;
                    return number;
                }
                record Tested(int n) implements Contract {
                    public boolean holds() { return rare(n) <= n && new Circle(n).corners() == 0; }
                }
            }
            """;

    private static final Loaded COMPILED = Loader.compile(filesOf(SOURCE));

    @Test
    void validatesCorrectCodeThatNoTestReaches() {
        assertEquals(
                new DefinitionValidator.Result(Map.of(), Map.of()), validate(COMPILED, SOURCE));
    }

    @Test
    void findsEachWrongTranslation() {
        var wrong =
                SOURCE.replace("return 4", "return 5")
                        .replace("List.of(1)", "List.of(2)")
                        .replace("List.copyOf(all)", "all.reversed()")
                        .replace("? -1", "? -2")
                        .replace("2 * n;", "n < 500 ? 2 * n : 0;")
                        .replace("all.size()", "all.size() + 1")
                        .replace("sorted()", "sorted(Comparator.reverseOrder())")
                        .replace("3 * number", "4 * number");
        var calls = List.copyOf(validate(COMPILED, wrong).mismatches().values());
        assertEquals(
                Set.of(
                        "Square.corners",
                        "Bag.ONE",
                        "new Bag",
                        "Code.rare",
                        "Code.twice",
                        "Code.count",
                        "Code.sort",
                        "Code.digits"),
                Set.copyOf(Values.map(calls, it -> it.replaceFirst("[(].*", ""))));
        assertTrue(calls.contains("Code.rare(777)"), calls::toString);
    }

    @Test
    void callsThatThrowOrAreTooLargeDoNotCount() {
        var large = SOURCE.replace("nCopies(2", "nCopies(1_000_000_000");
        var throwing =
                large.replace("return 2 * n;", "throw new Error();")
                        .replace("return 4;", "assert size > 1000; return 4;");
        var result = validate(Loader.compile(filesOf(large)), throwing);
        assertEquals(Map.of(), result.mismatches());
        assertEquals(
                Set.of("Code.twice", "Code.zeros", "Square.corners"),
                Set.copyOf(result.untested().values()));
    }

    @Test
    void evaluatesTheFactAboutChosenValues() {
        assertTrue(Translation.run(() -> {}, () -> acceptsThatOneEquals(Terms.ONE)));
        assertFalse(Translation.run(() -> {}, () -> acceptsThatOneEquals(Terms.ZERO)));
    }

    private static boolean acceptsThatOneEquals(Term claimed) {
        var chosen = new Chosen("loop", List.of(int.class));
        var value = chosen.values().getFirst().term();
        chosen.define(
                Terms.equal(value, claimed),
                new Chosen.Recipe(
                        List.of(Value.constant(1)),
                        Term.freshVariable(false),
                        () -> Terms.FALSE,
                        List::of));
        var real = new RealCalls(new Aggregates());
        assertEquals(1, real.interpretation().evaluate(value));
        return real.satisfiesFacts(it -> Chosen.of(it).orElseThrow().fact(true));
    }

    private static List<SourceFile> filesOf(String source) {
        return List.of(new SourceFile("Code.java", source));
    }

    private static DefinitionValidator.Result validate(Loaded compiled, String translated) {
        var type = compiled.model().type();
        return ResolvedSources.read(
                compiled.model(),
                filesOf(translated),
                it ->
                        Translation.run(
                                () -> {},
                                () -> validate(new SourceIndex(it, type.getClassLoader()), type)));
    }

    private static DefinitionValidator.Result validate(SourceIndex sources, Class<?> model) {
        var contracts = sources.proofOnlyClasses();
        var tests = new ContractTests(contracts, List.of());
        var formula = new ContractFormula(new Evaluator(sources, false), contracts.getFirst());
        var calls = new ArrayList<>(tests.runBriefly(formula).calls());
        // One call in a thousand takes the rare branch.
        var rare = calls.getFirst().callee();
        for (int n = 0; n < 1000; n++) {
            calls.add(new RealCall(rare, List.of(n), n == 777 ? -1 : n));
        }
        var code = new LinkedHashSet<Object>();
        for (var member : sources.typeElementOf(model).getEnclosedElements()) {
            if (member.getAnnotation(Opaque.class) != null) {
                code.addAll(
                        member instanceof TypeElement
                                ? Values.filter(
                                        member.getEnclosedElements(),
                                        it ->
                                                it.getSimpleName()
                                                        .toString()
                                                        .matches("corners|ONE|<init>"))
                                : List.of(member));
            }
        }
        return DefinitionValidator.validate(sources, code, tests, calls);
    }
}
