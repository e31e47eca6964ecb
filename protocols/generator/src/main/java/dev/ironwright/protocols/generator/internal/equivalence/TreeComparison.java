package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.generator.internal.equivalence.CodeProof.Gap;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Literal;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Walks the model's tree and the export's under the same conditions, and compares their leaves.
final class TreeComparison {

    private static final int MAX_PAIRS = 200_000;
    private static final int MAX_QUERIES = 300;
    private static final int MAX_EXAMPLES = 4;

    /// Builds the trees of an obligation. The export's may use the model's interpreter too.
    interface Sides {
        Term model(Interpreter ofModel);

        Term export(Interpreter ofModel, Interpreter ofExport);
    }

    private final Context context;
    private final Optional<Solver> solver;
    private final List<Interpreter.Mode> modes;

    /// @param callbacksWrite true if a method that libraries call may write, so that no call reads only
    TreeComparison(Context context, Optional<Solver> solver, boolean callbacksWrite) {
        this.context = context;
        this.solver = solver;
        modes =
                callbacksWrite
                        ? List.of(Interpreter.Mode.ORDERED)
                        : List.of(Interpreter.Mode.values());
    }

    /// Tries each mode, and returns the first gap unless one of them succeeds.
    Optional<Gap> compare(HostClass host, Sides sides) {
        var gaps = new ArrayList<Gap>();
        for (var mode : modes) {
            try {
                var gap = compare(host, sides, mode);
                if (gap.isEmpty()) {
                    return gap;
                }
                gaps.add(gap.get());
            } catch (UnsupportedCodeException e) {
                gaps.add(Gap.of(String.valueOf(e.getMessage())).orElseThrow());
            }
        }
        var examples = gaps.stream().flatMap(it -> it.examples().stream()).distinct().toList();
        return Optional.of(new Gap(gaps.getFirst().reason(), examples));
    }

    private Optional<Gap> compare(HostClass host, Sides sides, Interpreter.Mode mode) {
        var ofModel = new Interpreter(context, context.correspondence.model, mode);
        var ofExport = new Interpreter(context, context.correspondence.export, mode);
        ofModel.calls.inlinedNames = host.methodNames();
        ofExport.calls.inlinedNames = host.methodNames();
        var model = sides.model(ofModel);
        var export = sides.export(ofModel, ofExport);
        if (ofExport.effects.writesShared && !ofModel.effects.writesShared) {
            return Gap.of("only the code modifies an existing object");
        }
        if (ofModel.effects.writesShared
                && (ofModel.effects.repeatsCall || ofExport.effects.repeatsCall)) {
            return Gap.of("it modifies an object that two equal calls may have returned");
        }
        var literal = new Walk(host.valueNames(), Optional.empty()).run(model, export);
        // The solver could equate two calls that return different mutable objects.
        if (literal.isEmpty() || solver.isEmpty() || ofModel.effects.writesShared) {
            return literal;
        }
        context.assumptions.add(ArithmeticQuery.ASSUMPTION);
        return new Walk(host.valueNames(), solver).run(model, export);
    }

    /// One comparison of two trees.
    private static final class Walk {
        private final List<String> valueNames;
        private final Optional<Solver> solver;
        private final SequencedMap<Term, Boolean> facts = new LinkedHashMap<>();
        private final List<String> reasons = new ArrayList<>();
        private final List<Map<String, Long>> examples = new ArrayList<>();
        private int pairCount;
        private int queryCount;

        Walk(List<String> valueNames, Optional<Solver> solver) {
            this.valueNames = valueNames;
            this.solver = solver;
        }

        Optional<Gap> run(Term model, Term export) {
            walk(model, export);
            return reasons.stream().findFirst().map(it -> new Gap(it, List.copyOf(examples)));
        }

        private void walk(Term model, Term export) {
            if (model.equals(export)
                    || model.is(Tag.IRRELEVANT)
                    || reasons.size() >= (solver.isEmpty() ? 1 : MAX_EXAMPLES)) {
                return;
            }
            if (++pairCount > MAX_PAIRS) {
                throw new UnsupportedCodeException("it has too many pairs of paths");
            }
            if (model.is(Tag.IF)) {
                split(model, it -> walk(it, export));
            } else if (export.is(Tag.IF)) {
                split(export, it -> walk(model, it));
            } else if (model.is(Tag.LOOP)
                    && export.is(Tag.LOOP)
                    && model.get(0).equals(export.get(0))) {
                walk(model.get(1), export.get(1));
            } else {
                difference(model, export).ifPresent(it -> settle(model, export, it));
            }
        }

        private void split(Term tree, Consumer<Term> walkBranch) {
            var condition = tree.get(0);
            var known = facts.get(condition);
            if (known != null) {
                walkBranch.accept(tree.get(known ? 1 : 2));
                return;
            }
            facts.put(condition, true);
            walkBranch.accept(tree.get(1));
            facts.put(condition, false);
            walkBranch.accept(tree.get(2));
            facts.remove(condition);
        }

        /// Records a difference, unless the solver shows that it cannot occur.
        private void settle(Term model, Term export, String difference) {
            var prefix = "cannot exclude that ";
            if (solver.isPresent() && ++queryCount <= MAX_QUERIES) {
                var query = new ArithmeticQuery(facts, model, export);
                var answer = solver.get().solve(query.script());
                if (answer.isUnsatisfiable()) {
                    return;
                }
                examples.add(query.inputsIn(answer));
                prefix = answer.values().isEmpty() ? "the solver gave up on whether " : prefix;
            }
            var conditions =
                    facts.reversed().entrySet().stream()
                            .limit(2)
                            .map(it -> TermText.ofCondition(it.getKey(), it.getValue()))
                            .distinct()
                            .toList();
            reasons.add(
                    prefix
                            + difference
                            + (conditions.isEmpty()
                                    ? ""
                                    : ", if " + String.join(" and ", conditions.reversed())));
        }

        private Optional<String> difference(Term model, Term export) {
            // A step that throws is undone, so it is like one that is skipped.
            if (model.is(Tag.THROWS) && (export.is(Tag.THROWS) || export.is(Tag.SKIPS))) {
                return Optional.empty();
            }
            if (!model.is(export.operator)) {
                return Optional.of(
                        "the model %s, but the code %s"
                                .formatted(describe(model), describe(export)));
            }
            var expected = model.get(0);
            var actual = export.get(0);
            if (!expected.equals(actual)) {
                int index =
                        Iterables.indexOf(
                                IntStream.range(0, expected.arguments.size()).boxed().toList(),
                                i ->
                                        i >= actual.arguments.size()
                                                || !expected.get(i).equals(actual.get(i)));
                return Optional.of(
                        model.is(Tag.TAKES_STEP)
                                ? valueNames.get(index)
                                        + " "
                                        + contrast(expected.get(index), actual.get(index))
                                : (model.is(Tag.SKIPS) ? "the order of effects " : "a loop ")
                                        + contrast(expected, actual));
            }
            var onlyInExport =
                    export.get(1).arguments.stream()
                            .filter(it -> !model.get(1).arguments.contains(it));
            var onlyInModel =
                    model.get(1).arguments.stream()
                            .filter(it ->
                                    !export.is(Tag.SKIPS)
                                            && !export.get(1).arguments.contains(it)
                                            && !model.get(2).arguments.contains(it));
            return Stream.concat(
                            onlyInExport.map(it -> "only the code can throw in " + it),
                            onlyInModel.map(it -> "only the model can throw in " + it))
                    .findFirst();
        }

        private static String describe(Term node) {
            return switch ((Tag) node.operator) {
                case TAKES_STEP -> "takes a step";
                case SKIPS -> "skips";
                case THROWS -> "throws";
                case LOOP -> "enters a loop";
                case REPEATS -> "repeats a loop";
                case MISBEHAVES -> ((Literal) node.get(0).get(0).operator).value().toString();
                default -> "returns";
            };
        }
    }

    /// Describes the smallest parts in which two terms differ.
    static String contrast(Term expected, Term actual) {
        if (expected.is(actual.operator) && expected.arguments.size() == actual.arguments.size()) {
            for (int i = expected.arguments.size() - 1; i >= 0; i--) {
                if (!expected.get(i).equals(actual.get(i))) {
                    return contrast(expected.get(i), actual.get(i));
                }
            }
        }
        if (expected.operator instanceof Call first
                && actual.operator instanceof Call second
                && first.name().equals(second.name())
                && first.body().isPresent()
                && second.body().isPresent()
                && !first.body().equals(second.body())) {
            return "calls a version of %s that %s"
                    .formatted(first.name(), contrast(first.body().get(), second.body().get()));
        }
        return "has %s where the model has %s".formatted(actual, expected);
    }
}
