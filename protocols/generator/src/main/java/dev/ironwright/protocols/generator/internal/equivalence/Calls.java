package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Decides which method a call runs, and then inlines it or applies its function.
final class Calls {

    /// Gives some calls another meaning.
    interface Interceptor {
        /// Returns the rest of the tree, or nothing if the call has its usual meaning.
        ///
        /// @param owner the shared name of the class that declares the method
        Optional<Term> intercept(
                Path path, String owner, Target target, List<Term> arguments, Then then);
    }

    private final Interpreter interpreter;

    Interceptor interceptor = (_, _, _, _, _) -> Optional.empty();

    /// The names of methods to inline although they may be shared.
    Set<String> inlinedNames = Set.of();

    Calls(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    Term invoke(Path path, Target target, List<Term> arguments, Then then) {
        if (target.opcode() == Opcode.NEW) {
            return construct(path, target, arguments, then);
        }
        if (target.name().equals("<init>")) {
            return initialize(path, target, arguments, then);
        }
        var program = interpreter.program;
        var signature = program.signature(target.name(), target.type());
        var receiver = target.hasReceiver() ? arguments.getFirst() : Term.NULL;
        if (receiver.operator instanceof Closure closure && closure.method().equals(signature)) {
            return interpreter.lambdas.apply(
                    path, receiver, arguments.subList(1, arguments.size()), then);
        }
        if (target.name().equals("toString")) {
            LibraryCall.requireSameText(interpreter, path, arguments);
        }
        var declared = resolve(target.owner(), signature);
        boolean isExact =
                !target.hasReceiver()
                        || target.opcode() == Opcode.INVOKESPECIAL
                        || Modifier.isPrivate(declared.getModifiers());
        var known =
                interpreter
                        .branches
                        .knownClass(receiver)
                        .filter(it -> !isExact && program.owns(it));
        var type = known.orElse(target.owner());
        var method = resolve(type, signature);
        var owner = method.getDeclaringClass();
        var intercepted = interceptor.intercept(path, program.name(owner), target, arguments, then);
        if (intercepted.isPresent()) {
            return intercepted.get();
        }
        if (!program.owns(owner)) {
            return new LibraryCall(interpreter, program.name(owner), target, arguments)
                    .run(path, then);
        }
        var function = new Call(target.name(), program.shared(target.type().descriptorString()));
        if (isGeneratedForEnum(method)) {
            return interpreter.effects.call(path, function, Effect.READS, target, arguments, then);
        }
        if (!isExact
                && known.isEmpty()
                && !Modifier.isFinal(type.getModifiers() | method.getModifiers())) {
            var effect = interpreter.context.noteVirtualCall(signature, Effect.READS);
            return interpreter.effects.call(path, function, effect, target, arguments, then);
        }
        var code =
                program.code(type, signature)
                        .orElseThrow(() ->
                                new UnsupportedCodeException(
                                        "the method %s has no code".formatted(target.name())));
        return run(path, code, target, arguments, then);
    }

    private Method resolve(Class<?> type, String signature) {
        return interpreter
                .program
                .resolve(type, signature)
                .orElseThrow(() ->
                        new UnsupportedCodeException(
                                "%s lacks the method %s"
                                        .formatted(type.getSimpleName(), signature)));
    }

    private static boolean isGeneratedForEnum(Method method) {
        var parameters = List.of(method.getParameterTypes());
        return method.getDeclaringClass().isEnum()
                && switch (method.getName()) {
                    case "values" -> parameters.isEmpty();
                    case "valueOf" -> parameters.equals(List.of(String.class));
                    default -> false;
                };
    }

    private Term run(Path path, MethodCode code, Target target, List<Term> arguments, Then then) {
        var sharedMethods = interpreter.context.sharedMethods;
        long activeCalls = path.activeCalls(code);
        boolean takesHost =
                arguments.stream().anyMatch(it -> it.is(Tag.OBJECT) || it.is(Tag.OUTBOX));
        boolean isRecursive = activeCalls > 0 && !code.isTrivial();
        boolean prefersInlining =
                code.isTrivial()
                        || interpreter.mode == Interpreter.Mode.INLINED
                        || inlinedNames.contains(code.name)
                        || arguments.stream().anyMatch(it -> it.operator instanceof Closure);
        if (!takesHost && (isRecursive || !prefersInlining)) {
            var function =
                    isRecursive
                            ? sharedMethods.findEvenIfUnshared(interpreter.program, code)
                            : sharedMethods.find(interpreter.program, code);
            if (function.isPresent()) {
                return interpreter.effects.call(
                        path,
                        function.get().call(),
                        function.get().effect(),
                        target,
                        arguments,
                        then);
            }
        }
        if (activeCalls > 2) {
            throw new UnsupportedCodeException(code + " is recursive");
        }
        return target.hasReceiver()
                ? interpreter.branches.dereference(
                        path,
                        arguments.getFirst(),
                        next -> interpreter.enter(next, code, arguments, then))
                : interpreter.enter(path, code, arguments, then);
    }

    private Term construct(Path path, Target target, List<Term> arguments, Then then) {
        var program = interpreter.program;
        var owner = program.name(target.owner());
        var intercepted = interceptor.intercept(path, owner, target, arguments, then);
        if (intercepted.isPresent()) {
            return intercepted.get();
        }
        if (!program.owns(target.owner())) {
            return new LibraryCall(interpreter, owner, target, arguments).run(path, then);
        }
        var code =
                program.code(target.owner(), program.signature("<init>", target.type()))
                        .orElseThrow();
        if (target.owner().isRecord()) {
            return build(path, code, arguments, then);
        }
        var function = interpreter.context.sharedMethods.functionOf(program, code);
        var effect = function.effect() == Effect.READS ? Effect.ALLOCATES : Effect.WRITES;
        return interpreter.effects.call(path, function.call(), effect, target, arguments, then);
    }

    /// Runs a record's constructor, and continues with the record as a value.
    Term build(Path path, MethodCode constructor, List<Term> arguments, Then then) {
        return build(path, path.newObject(Tag.OBJECT), constructor, arguments, then);
    }

    private Term build(
            Path path, Term object, MethodCode constructor, List<Term> arguments, Then then) {
        var all = new ArrayList<>(arguments);
        all.addFirst(object);
        var shape = interpreter.program.shape(constructor.owner);
        Then finish =
                (next, _) -> {
                    var values =
                            shape.components().stream()
                                    .map(it ->
                                            Objects.requireNonNull(
                                                    next.fields.remove(
                                                            Path.field(object, it.name()))))
                                    .toList();
                    return then.with(next, Term.instance(shape, values));
                };
        return interpreter.enter(path, constructor, all, finish);
    }

    /// Runs `invokespecial` of a constructor, for `new`, `this(…)` or `super(…)`.
    private Term initialize(Path path, Target target, List<Term> arguments, Then then) {
        var program = interpreter.program;
        var object = arguments.getFirst();
        var rest = arguments.subList(1, arguments.size());
        Then replacing =
                (next, value) -> {
                    next.replaceAll(it -> it.equals(object) ? value : it);
                    return then.with(next, Term.NULL);
                };
        if (object.is(Tag.UNINITIALIZED)) {
            return construct(
                    path,
                    new Target(target.owner(), "<init>", target.type(), Opcode.NEW),
                    rest,
                    replacing);
        }
        var code = program.code(target.owner(), program.signature("<init>", target.type()));
        if (target.owner() == Object.class || target.owner() == Record.class) {
            return then.with(path, Term.NULL);
        }
        if (code.isEmpty()) {
            var name = program.name(target.owner()) + ".<init>";
            var descriptor = program.shared(target.type().descriptorString());
            if (LibraryTable.effectOf(name, descriptor).isEmpty()) {
                interpreter.rejectUnknown(path, name);
            }
            return interpreter.effects.apply(
                    path, "super " + name + descriptor, Effect.UPDATES, arguments, then);
        }
        boolean delegates =
                path.top().code.name.equals("<init>") && path.top().local(0).equals(object);
        return target.owner().isRecord() && !delegates
                ? build(path, object, code.get(), rest, replacing)
                : interpreter.enter(path, code.get(), arguments, then);
    }
}
