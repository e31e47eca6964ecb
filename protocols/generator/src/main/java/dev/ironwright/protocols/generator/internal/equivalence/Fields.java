package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

/// Executes the instructions that read and write fields.
final class Fields {

    private final Interpreter interpreter;

    Fields(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    Term access(Path path, FieldInstruction instruction) {
        var frame = path.top();
        var kind = TypeKind.from(instruction.typeSymbol());
        var field =
                find(
                        interpreter.program.load(instruction.owner().asSymbol()),
                        instruction.name().stringValue());
        var constants = interpreter.context.constants;
        var then = interpreter.pushing(instruction.typeSymbol());
        return switch (instruction.opcode()) {
            case GETSTATIC ->
                    field.isSynthetic() && field.getName().equals("$assertionsDisabled")
                            ? skipAssertion(path, then)
                            : then.with(path, constants.read(interpreter.program, path, field));
            case PUTSTATIC -> {
                constants.write(interpreter, path, field, frame.pop(kind));
                yield interpreter.run(path);
            }
            case GETFIELD -> read(path, frame.pop(), field, then);
            default -> {
                var value = frame.pop(kind);
                yield write(path, frame.pop(), field, value);
            }
        };
    }

    private static Field find(Class<?> type, String name) {
        var fields =
                Program.supertypes(type)
                        .flatMap(it -> Stream.of(it.getDeclaredFields()))
                        .filter(it -> it.getName().equals(name))
                        .toList();
        if (fields.isEmpty()
                || (fields.size() > 1 && fields.getFirst().getDeclaringClass() != type)) {
            throw new UnsupportedCodeException("the field %s is ambiguous".formatted(name));
        }
        return fields.getFirst();
    }

    /// Servers do not evaluate assertions, so the model must not depend on their effects.
    private Term skipAssertion(Path path, Then then) {
        var frame = path.top();
        if (frame.code.instructions.get(frame.next) instanceof BranchInstruction jump
                && jump.opcode() == Opcode.IFNE) {
            interpreter.lambdas.requireNoEffect(
                    path, frame.next + 1, frame.code.indexOf(jump.target()));
        }
        return then.with(path, Term.TRUE);
    }

    private Term read(Path path, Term object, Field field, Then then) {
        var program = interpreter.program;
        var owner = field.getDeclaringClass();
        var descriptor = program.descriptor(field.getType());
        if (object.is(Tag.OBJECT)) {
            var key = Path.field(object, field.getName());
            if (!Modifier.isFinal(field.getModifiers())) {
                interpreter.lambdas.noteRead(key);
            }
            return then.with(
                    path,
                    path.fields.getOrDefault(key, Term.input("unassigned " + key, descriptor)));
        }
        if (!owner.isRecord()) {
            return interpreter.effects.apply(
                    path, nameOf(path, field), Effect.READS, List.of(object), then);
        }
        if (object.is(Tag.SPENT)) {
            throw Lambdas.spentValue();
        }
        var value =
                object.component(new Component(program.name(owner), field.getName(), descriptor));
        return interpreter.branches.dereference(path, object, next -> then.with(next, value));
    }

    private Term write(Path path, Term object, Field field, Term value) {
        if (!object.is(Tag.OBJECT)) {
            var then = interpreter.pushing(ConstantDescs.CD_void);
            return interpreter.effects.apply(
                    path,
                    "set " + nameOf(path, field),
                    Effect.UPDATES,
                    List.of(object, value),
                    then);
        }
        var key = Path.field(object, field.getName());
        path.fields.put(key, value);
        if (!field.getDeclaringClass().isRecord()) {
            if (path.depth > 0) {
                throw new UnsupportedCodeException(
                        "a lambda or an assertion assigns the field " + field.getName());
            }
            // Any method could later use a lambda or an outbox that such a field holds.
            boolean isOutboxField = interpreter.program.name(field.getType()).equals("api.Outbox");
            if (!isOutboxField
                    && value.holds(it -> it.operator instanceof Closure || it.is(Tag.OUTBOX))) {
                var _ = interpreter.lambdas.stored(path, value);
            }
            // The tree of an earlier lambda has the old value of the field.
            path.spend(it ->
                    path.lazyValues.containsKey(it)
                            && path.lazyValues.get(it).fields.contains(key));
        }
        return interpreter.run(path);
    }

    private String nameOf(Path path, Field field) {
        var name = interpreter.program.name(field.getDeclaringClass()) + "." + field.getName();
        if (!interpreter.program.owns(field.getDeclaringClass())) {
            interpreter.rejectUnknown(path, "the field " + name);
        }
        return name;
    }
}
