package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.ClassLiteral;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.EnumConstant;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Next;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;

/// An `invokedynamic` instruction, of one of the kinds that `javac` emits.
record DynamicCall(Interpreter interpreter, InvokeDynamicInstruction site) {

    Term run(Path path, List<Term> arguments, Then then) {
        var bootstrap = site.bootstrapMethod();
        var name = bootstrap.owner().displayName() + "." + bootstrap.methodName();
        return switch (name) {
            case "LambdaMetafactory.metafactory", "LambdaMetafactory.altMetafactory" ->
                    then.with(path, Term.of(closure(), arguments));
            case "StringConcatFactory.makeConcatWithConstants" ->
                    concatenate(path, arguments, then);
            case "ObjectMethods.bootstrap" -> {
                // The type's obligation compares the components.
                var record = interpreter.program.load((ClassDesc) site.bootstrapArgs().getFirst());
                var method = site.name().stringValue() + " of " + interpreter.program.name(record);
                yield interpreter.effects.apply(path, method, Effect.READS, arguments, then);
            }
            case "SwitchBootstraps.typeSwitch", "SwitchBootstraps.enumSwitch" ->
                    selectCase(path, arguments.getFirst(), arguments.getLast(), then);
            default -> throw new UnsupportedCodeException("it uses the dynamic call " + name);
        };
    }

    private Closure closure() {
        var program = interpreter.program;
        var constants = site.bootstrapArgs();
        var handle = (DirectMethodHandleDesc) constants.get(1);
        var opcode =
                switch (handle.kind()) {
                    case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
                    case SPECIAL, INTERFACE_SPECIAL -> Opcode.INVOKESPECIAL;
                    case CONSTRUCTOR -> Opcode.NEW;
                    case VIRTUAL, INTERFACE_VIRTUAL -> Opcode.INVOKEVIRTUAL;
                    default -> throw new UnsupportedCodeException("it uses a handle of a field");
                };
        var type = MethodTypeDesc.ofDescriptor(handle.lookupDescriptor());
        return new Closure(
                program.shared(site.typeSymbol().returnType().descriptorString()),
                program.signature(site.name().stringValue(), (MethodTypeDesc) constants.getFirst()),
                (MethodTypeDesc) constants.get(2),
                new Target(program.load(handle.owner()), handle.methodName(), type, opcode));
    }

    private Term concatenate(Path path, List<Term> arguments, Then then) {
        var parts = new ArrayList<Term>();
        site.bootstrapArgs().forEach(it -> parts.add(interpreter.literal(it)));
        parts.addAll(arguments);
        LibraryCall.requireSameText(interpreter, path, arguments);
        var function =
                new Call(
                        "concatenation",
                        interpreter.program.shared(site.typeSymbol().descriptorString()));
        if (site.typeSymbol().parameterList().stream()
                .allMatch(it -> it.isPrimitive() || it.equals(ConstantDescs.CD_String))) {
            parts.addFirst(Term.INITIAL_HEAP);
            return then.with(path, Term.of(function, parts));
        }
        return interpreter.effects.apply(
                path, function.name() + function.descriptor(), Effect.READS, parts, then);
    }

    private Term selectCase(Path path, Term value, Term firstIndex, Then then) {
        var labels = site.bootstrapArgs();
        long first =
                firstIndex
                        .number()
                        .orElseThrow(() ->
                                new UnsupportedCodeException(
                                        "a switch restarts at an unknown case"));
        if (site.typeSymbol().parameterType(0).isPrimitive()) {
            return selectPrimitive(path, first, then);
        }
        Next rest = next -> then.with(next, Term.number(labels.size()));
        for (int i = labels.size() - 1; i >= first; i--) {
            var index = Term.number(i);
            var label = labels.get(i);
            var later = rest;
            rest = next -> ifMatches(next, value, label, yes -> then.with(yes, index), later);
        }
        return path.checks.contains(Term.of(Tag.NON_NULL, value))
                ? rest.on(path)
                : interpreter.branches.branch(
                        path,
                        Term.same(value, Term.NULL),
                        next -> then.with(next, Term.number(-1)),
                        rest);
    }

    /// `javac` switches on a primitive component to try the guards of several record patterns.
    private Term selectPrimitive(Path path, long first, Then then) {
        var type = site.typeSymbol().parameterType(0);
        var box = Term.of(Tag.BOX, Term.text(type.displayName()), Term.NULL);
        for (var label : site.bootstrapArgs()) {
            boolean matchesAll =
                    label instanceof ClassDesc it
                            ? it.equals(type)
                                    || LibraryCall.isBoxClass(box, interpreter.program.load(it))
                            : interpreter.literal(label).operator instanceof ClassLiteral primitive
                                    && primitive.descriptor().equals(type.descriptorString());
            if (!matchesAll) {
                throw new UnsupportedCodeException("it uses a pattern of another primitive type");
            }
        }
        return then.with(path, Term.number(first));
    }

    private Term ifMatches(Path path, Term value, ConstantDesc label, Next yes, Next no) {
        var program = interpreter.program;
        if (label instanceof ClassDesc type) {
            return interpreter.branches.ifInstance(path, value, program.load(type), yes, no);
        }
        Term expected;
        // `javac` describes an enum constant as `EnumDesc.of(ClassDesc.of(type), name)`.
        if (label instanceof DynamicConstantDesc<?> constant
                && constant.bootstrapArgsList().size() == 3
                && constant.bootstrapArgsList().get(1) instanceof DynamicConstantDesc<?> type
                && type.bootstrapArgsList().getLast() instanceof String typeName
                && constant.bootstrapArgsList().getLast() instanceof String name) {
            expected = Term.of(new EnumConstant(program.name(program.load(typeName)), name));
        } else {
            expected = interpreter.literal(label);
        }
        var condition =
                Term.of(
                        new Call(site.name().stringValue(), ""),
                        Term.INITIAL_HEAP,
                        value,
                        expected);
        return interpreter.branches.branch(path, condition, yes, no);
    }
}
