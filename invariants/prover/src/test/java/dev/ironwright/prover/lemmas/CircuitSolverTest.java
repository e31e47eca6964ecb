package dev.ironwright.prover.lemmas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.solver.Answer;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.stream.Stream;

class CircuitSolverTest {
    private final Circuit circuit = new Circuit();
    private final UnaryNumbers numbers = new UnaryNumbers(circuit);

    /// A term over two unknowns, and the function that it should compute.
    private record Example(UnaryNumbers.Unary term, LongBinaryOperator function) {}

    private Example combine(Example a, Example b, int kind) {
        var term =
                switch (kind) {
                    case 0 -> numbers.plus(a.term, b.term);
                    case 1 -> numbers.apply(a.term, b.term, (x, y) -> x - y);
                    default -> numbers.choose(numbers.less(a.term, b.term), a.term, b.term);
                };
        var operation =
                List.<LongBinaryOperator>of(Long::sum, (x, y) -> x - y, Math::min).get(kind);
        return new Example(
                term,
                (x, y) ->
                        operation.applyAsLong(
                                a.function.applyAsLong(x, y), b.function.applyAsLong(x, y)));
    }

    @Test
    void equationsHaveExactlyTheSolutionsThatEnumerationFinds() {
        var random = Seeds.random(0);
        var answers = new HashSet<Answer>();
        for (int round = 0; round < 40; round++) {
            var xs = random.longs(3, -2, 5).boxed().toList();
            var ys = random.longs(4, -2, 5).boxed().toList();
            var x = numbers.unknown(xs);
            var y = numbers.unknown(ys);
            var examples =
                    Lists.newArrayList(new Example(x, (a, _) -> a), new Example(y, (_, b) -> b));
            var solver = new CircuitSolver(circuit);
            for (int i = 0; i < 4; i++) {
                var example =
                        combine(
                                examples.getLast(),
                                examples.get(random.nextInt(examples.size())),
                                random.nextInt(3));
                examples.add(example);
                for (long value : random.longs(6, -3, 6).toArray()) {
                    boolean isSolvable =
                            xs.stream()
                                    .anyMatch(a ->
                                            ys.stream()
                                                    .anyMatch(b ->
                                                            example.function.applyAsLong(a, b)
                                                                    == value));
                    var answer =
                            solver.solve(
                                    List.of(numbers.equal(example.term, numbers.constant(value))),
                                    1_000);
                    answers.add(answer);
                    assertEquals(isSolvable ? Answer.SAT : Answer.UNSAT, answer);
                    assertTrue(
                            !isSolvable
                                    || example.function.applyAsLong(x.current(), y.current())
                                            == value);
                }
            }
        }
        assertEquals(Set.of(Answer.SAT, Answer.UNSAT), answers);
    }

    @Test
    void shrinkingKeepsOnlyWhatIsNeededAndACoreOmitsTheRest() {
        var inputs = Stream.generate(circuit::newInput).limit(3).toList();
        var solver = new CircuitSolver(circuit);
        solver.require(circuit.or(inputs.subList(0, 2)));
        assertEquals(Answer.SAT, solver.solve(inputs, 100));
        solver.shrink(List.of(), inputs);
        assertEquals(1, inputs.stream().filter(circuit::isTrue).count());

        var negated = Values.map(inputs.reversed(), Circuit::not);
        assertEquals(Answer.UNSAT, solver.solve(negated, 100));
        assertEquals(List.of(false, true, true), Values.map(negated, solver::isInCore));
    }
}
