package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Allocation;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Names the function of a method by its ordered tree, so that a method which both programs have
/// need not be inlined. Whether a method is inlined never affects soundness.
///
/// A recursive call is named by its distance from the method that it calls.
final class SharedMethods {

    record MethodFunction(Call call, Effect effect) {}

    /// A method whose tree is being built.
    private static final class Active {
        final MethodCode code;
        Effect assumedEffect = Effect.READS;
        boolean isCalledRecursively;

        Active(MethodCode code) {
            this.code = code;
        }
    }

    /// The functions of one program.
    private static final class Side {
        final Map<MethodCode, Supplier<MethodFunction>> complete = new HashMap<>();
        List<Active> active = new ArrayList<>();

        /// The least index in [#active] to which the current tree refers.
        int outermostRecursion = Integer.MAX_VALUE;
    }

    private final Context context;
    private final Side model = new Side();
    private final Side export = new Side();
    private final Set<String> modelNames = new HashSet<>();
    private final Set<MethodFunction> modelFunctions = new HashSet<>();
    private final Map<MethodCode, Boolean> isShared = new HashMap<>();

    SharedMethods(Context context) {
        this.context = context;
    }

    private Side sideOf(Program program) {
        return program.equals(context.correspondence.model) ? model : export;
    }

    /// Returns a method's function if the other program has it too. The model's code always runs
    /// first, so the export is compared with the functions that the model has used.
    Optional<MethodFunction> find(Program program, MethodCode code) {
        var side = sideOf(program);
        if (side.equals(export) && !modelNames.contains(code.name)) {
            return Optional.empty();
        }
        if (side.equals(model) && context.correspondence.counterpartsOf(code).isEmpty()) {
            return Optional.empty();
        }
        return findEvenIfUnshared(program, code)
                .filter(function -> {
                    if (!side.complete.containsKey(code)) {
                        return true; // It is part of a recursion, which cannot be inlined.
                    }
                    return side.equals(export)
                            ? modelFunctions.contains(function)
                            : isInExport(code, function);
                });
    }

    private boolean isInExport(MethodCode code, MethodFunction function) {
        if (!isShared.containsKey(code)) {
            var correspondence = context.correspondence;
            isShared.put(
                    code,
                    correspondence.counterpartsOf(code).stream()
                            .flatMap(it -> findEvenIfUnshared(correspondence.export, it).stream())
                            .anyMatch(function::equals));
        }
        return isShared.getOrDefault(code, false);
    }

    Optional<MethodFunction> findEvenIfUnshared(Program program, MethodCode code) {
        try {
            return Optional.of(functionOf(program, code));
        } catch (UnsupportedCodeException _) {
            return Optional.empty();
        }
    }

    MethodFunction functionOf(Program program, MethodCode code) {
        var side = sideOf(program);
        if (side.equals(model)) {
            modelNames.add(code.name);
        }
        var known = side.complete.get(code);
        if (known != null) {
            return known.get();
        }
        int index = Iterables.indexOf(side.active, it -> it.code.equals(code));
        if (index < 0) {
            return define(program, side, new Active(code));
        }
        var active = side.active.get(index);
        active.isCalledRecursively = true;
        side.outermostRecursion = Math.min(side.outermostRecursion, index);
        var descriptor = program.shared(code.type.descriptorString());
        return new MethodFunction(
                new Call("recursion " + (side.active.size() - index), descriptor),
                active.assumedEffect);
    }

    private MethodFunction define(Program program, Side side, Active method) {
        int index = side.active.size();
        int earlierRecursion = side.outermostRecursion;
        side.outermostRecursion = Integer.MAX_VALUE;
        side.active.add(method);
        try {
            var first = explore(program, method.code);
            method.assumedEffect = first.effect;
            var function =
                    method.isCalledRecursively && first.effect != Effect.READS
                            ? explore(program, method.code)
                            : first;
            if (side.outermostRecursion >= index) {
                side.complete.put(method.code, () -> function);
                if (side.equals(model)) {
                    modelFunctions.add(function);
                }
            }
            return function;
        } catch (UnsupportedCodeException e) {
            if (!context.constants.isInitializing()) {
                side.complete.put(
                        method.code,
                        () -> {
                            throw e;
                        });
            }
            throw e;
        } finally {
            side.active.removeLast();
            side.outermostRecursion =
                    side.outermostRecursion < index
                            ? Math.min(side.outermostRecursion, earlierRecursion)
                            : earlierRecursion;
        }
    }

    private MethodFunction explore(Program program, MethodCode code) {
        var interpreter = new Interpreter(context, program, Interpreter.Mode.ORDERED);
        boolean isConstructor = code.name.equals("<init>");
        var arguments = new ArrayList<Term>();
        if (isConstructor) {
            arguments.add(Term.of(new Allocation(new Call("this", ""), 0), Term.INITIAL_HEAP));
        } else if (!code.isStatic()) {
            arguments.add(Term.nonNullInput("this", program.descriptor(code.owner)));
        }
        for (var type : code.type.parameterList()) {
            arguments.add(
                    Term.input(
                            "argument" + arguments.size(),
                            program.shared(type.descriptorString())));
        }
        Then returns =
                (path, result) ->
                        path.leaf(Tag.RETURNS, interpreter.lambdas.stored(path, result), path.heap);
        var tree = interpreter.enter(new Path(), code, arguments, returns);
        var name = isConstructor ? program.name(code.owner) + ".<init>" : code.name;
        return new MethodFunction(
                new Call(name, program.shared(code.type.descriptorString()), Optional.of(tree)),
                interpreter.effects.writesShared ? Effect.WRITES : Effect.READS);
    }

    /// Builds terms that outlive the methods whose trees are being built.
    <T> T outsideRecursion(Supplier<T> task) {
        var outerModel = model.active;
        var outerExport = export.active;
        model.active = new ArrayList<>();
        export.active = new ArrayList<>();
        try {
            return task.get();
        } finally {
            model.active = outerModel;
            export.active = outerExport;
        }
    }
}
