package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.base.Throwables;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.EnumConstant;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Gives a static field the value that its class's initializer computes, wherever it is declared.
final class Constants {

    private final Context context;
    private final Map<List<Object>, Supplier<Map<String, Term>>> valuesByClass = new HashMap<>();
    private final Set<List<Object>> initializing = new HashSet<>();

    Constants(Context context) {
        this.context = context;
    }

    /// Returns true while an initializer runs, when a failure may not be final.
    boolean isInitializing() {
        return !initializing.isEmpty();
    }

    Term read(Program program, Path path, Field field) {
        var owner = field.getDeclaringClass();
        var name = field.getName();
        if (field.isEnumConstant()) {
            return Term.of(new EnumConstant(program.name(owner), name));
        }
        if (owner.isSynthetic() && name.startsWith("$SwitchMap$")) {
            return switchTable(field);
        }
        if (!Modifier.isFinal(field.getModifiers())) {
            throw new UnsupportedCodeException("it uses the mutable static field " + name);
        }
        if (!program.owns(owner)) {
            return Term.input(
                    program.name(owner) + "." + name, program.descriptor(field.getType()));
        }
        var assigned = path.fields.get(key(field));
        return assigned == null ? valueOf(program, field) : assigned;
    }

    void write(Interpreter interpreter, Path path, Field field, Term value) {
        if (!Modifier.isFinal(field.getModifiers()) && !path.top().code.name.equals("<clinit>")) {
            throw new UnsupportedCodeException(
                    "it uses the mutable static field " + field.getName());
        }
        if (BaseStream.class.isAssignableFrom(field.getType())
                || value.descriptor().endsWith("Stream;")) {
            throw new UnsupportedCodeException(
                    "the constant %s is a stream".formatted(field.getName()));
        }
        var stored = interpreter.lambdas.stored(path, value);
        path.fields.put(
                key(field),
                stored.mayBeLocal()
                        ? Term.of(Tag.CONSTANT, Term.text(field.getName()), stored, path.heap)
                        : value);
        // Each constant starts from the same heap, so that an export may omit or move the others.
        path.spend(Term::mayBeLocal);
        path.heap = Term.INITIAL_HEAP;
    }

    private static String key(Field field) {
        return "static " + field.getDeclaringClass().getName() + "." + field.getName();
    }

    /// Returns what the initializer assigns to a field, even if it is an enum constant.
    Term valueOf(Program program, Field field) {
        return valuesOf(program, field.getDeclaringClass())
                .getOrDefault(field.getName(), Term.NULL);
    }

    /// Rejects a class of the export whose initializer throws, or modifies another object.
    void requireHarmlessInitializer(Class<?> type) {
        var export = context.correspondence.export;
        if (export.code(type, "<clinit>()V").isPresent()) {
            var _ = valuesOf(export, type);
            try {
                var _ = Class.forName(type.getName(), true, type.getClassLoader());
            } catch (ClassNotFoundException | LinkageError e) {
                throw new UnsupportedCodeException(
                        "its initializer throws " + Throwables.getRootCause(e));
            }
        }
    }

    private Map<String, Term> valuesOf(Program program, Class<?> owner) {
        var id = List.<Object>of(program, owner);
        if (!valuesByClass.containsKey(id)) {
            if (!initializing.add(id)) {
                throw new UnsupportedCodeException(
                        "a constant of %s is read while that class is initialized"
                                .formatted(owner.getSimpleName()));
            }
            try {
                var values =
                        context.sharedMethods.outsideRecursion(() -> initialize(program, owner));
                valuesByClass.put(id, () -> values);
            } catch (UnsupportedCodeException e) {
                valuesByClass.put(
                        id,
                        () -> {
                            throw e;
                        });
            } finally {
                initializing.remove(id);
            }
        }
        return Objects.requireNonNull(valuesByClass.get(id)).get();
    }

    private Map<String, Term> initialize(Program program, Class<?> owner) {
        var fields =
                Stream.of(owner.getDeclaredFields())
                        .filter(it -> Modifier.isStatic(it.getModifiers()))
                        .toList();
        var code =
                program.code(owner, "<clinit>()V")
                        .orElseThrow(() ->
                                new UnsupportedCodeException(
                                        owner.getSimpleName() + " has no initializer"));
        var interpreter = new Interpreter(context, program, Interpreter.Mode.REORDERED);
        Then end =
                (path, _) ->
                        Term.of(
                                Tag.TUPLE,
                                fields.stream()
                                        .map(it -> path.fields.getOrDefault(key(it), Term.NULL))
                                        .toList());
        var tree = interpreter.enter(new Path(), code, List.of(), end);
        if (interpreter.effects.writesShared) {
            throw new UnsupportedCodeException(
                    "the initializer of %s modifies a constant or another object"
                            .formatted(owner.getSimpleName()));
        }
        var values = new HashMap<String, Term>();
        for (int i = 0; i < fields.size(); i++) {
            var name = fields.get(i).getName();
            var value = select(tree, i);
            boolean isTree = value.is(Tag.IF) || value.is(Tag.LOOP);
            if (isTree && value.contains(it -> it.operator instanceof Closure)) {
                throw new UnsupportedCodeException("a condition selects the lambda " + name);
            }
            values.put(
                    name,
                    isTree
                            ? Term.of(Tag.CONSTANT, Term.text(name), value, Term.INITIAL_HEAP)
                            : value);
        }
        return values;
    }

    /// Keeps one constant in each leaf. If an initializer throws, no step uses its class.
    private static Term select(Term tree, int index) {
        if (tree.is(Tag.TUPLE)) {
            return tree.get(index);
        }
        if (tree.is(Tag.LOOP)) {
            return Term.of(Tag.LOOP, tree.get(0), select(tree.get(1), index));
        }
        if (!tree.is(Tag.IF)) {
            return tree;
        }
        var yes = select(tree.get(1), index);
        var no = select(tree.get(2), index);
        if (yes.equals(no) || no.is(Tag.THROWS)) {
            return yes;
        }
        return yes.is(Tag.THROWS) ? no : Term.of(Tag.IF, tree.get(0), yes, no);
    }

    private static Term switchTable(Field field) {
        try {
            field.setAccessible(true);
            var entries = (int[]) field.get(null);
            return Term.of(Tag.SWITCH_TABLE, IntStream.of(entries).mapToObj(Term::number).toList());
        } catch (IllegalAccessException | LinkageError _) {
            throw new UnsupportedCodeException("an enum cannot be initialized");
        }
    }
}
