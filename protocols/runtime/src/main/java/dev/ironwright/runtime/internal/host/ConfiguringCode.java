package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.host.MethodReferences.Member;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the methods that a state machine never calls, but that may determine its behaviour: they
/// change a static field that it reads, or pass it a function. Their callers count too.
///
/// Only the classes that the roots name, directly or indirectly, can be searched.
record ConfiguringCode(DigestedClasses classes, List<String> roots) {

    /// The classes through which no code can influence the machine.
    private static final Pattern INERT_CLASS =
            Pattern.compile(
                    "java/(lang/(String|Integer|Long|Double|Boolean)|(math|time)/.*|nio/(file/Path|charset/Charset)|util/regex/Pattern)|.*[/$]Logger");

    private static final Pattern FUNCTION_CLASS =
            Pattern.compile(
                    "java/(util/(function/.*|Comparator|concurrent/Callable)|lang/Runnable)");

    private static final Set<String> COLLECTION_INTERFACES =
            Set.of("java/util/List", "java/util/Set", "java/util/Map");

    List<MethodModel> find(Set<Member> reachableMethods, Set<Member> readFields) {
        var fields = readFields.stream().flatMap(this::declarationsOf).collect(Collectors.toSet());
        var mutableObjects =
                fields.stream().filter(it -> !hasImmutableValue(it)).collect(Collectors.toSet());
        var pending = new ArrayDeque<MethodModel>();
        var callers = new HashMap<Member, List<MethodModel>>();
        for (var type : classes.closureOf(roots, false)) {
            for (var method : type.methods()) {
                var references = new MethodReferences(method);
                boolean isReachable = reachableMethods.contains(Member.of(method));
                if (includesAny(references.staticWrites, fields)
                        || (!isReachable && includesAny(references.staticReads, mutableObjects))
                        || (roots.contains(DigestedClasses.nameOf(type))
                                && takesFunction(method))) {
                    pending.add(method);
                }
                if (!isReachable) {
                    references.calls.stream()
                            .flatMap(classes::methodsFor)
                            .map(Member::of)
                            .forEach(it ->
                                    callers.computeIfAbsent(it, _ -> new ArrayList<>())
                                            .add(method));
                }
            }
        }
        var found = new HashMap<Member, MethodModel>();
        while (!pending.isEmpty()) {
            var method = pending.remove();
            if (found.putIfAbsent(Member.of(method), method) == null) {
                pending.addAll(callers.getOrDefault(Member.of(method), List.of()));
            }
        }
        return List.copyOf(found.values());
    }

    private boolean includesAny(List<Member> usedFields, Set<Member> declarations) {
        return usedFields.stream().flatMap(this::declarationsOf).anyMatch(declarations::contains);
    }

    /// Omits the compiler's own fields, such as its tables for `switch`.
    private Stream<Member> declarationsOf(Member field) {
        return classes.hierarchyOf(field.owner())
                .flatMap(type -> type.fields().stream())
                .filter(it ->
                        it.fieldName().equalsString(field.name())
                                && !it.flags().has(AccessFlag.SYNTHETIC))
                .map(it -> DigestedClasses.nameOf(it.parent().orElseThrow()))
                .map(owner -> new Member(owner, field.name(), field.descriptor()));
    }

    private boolean hasImmutableValue(Member field) {
        return !field.descriptor().startsWith("[")
                && (MethodReferences.classesIn(field.descriptor()).stream()
                                .allMatch(this::isValueClass)
                        || isConstantCollection(field));
    }

    private boolean isValueClass(String name) {
        var superclass =
                classes.find(name)
                        .flatMap(ClassModel::superclass)
                        .map(ClassEntry::asInternalName)
                        .orElse("");
        return roots.contains(name)
                || INERT_CLASS.matcher(name).matches()
                || superclass.equals("java/lang/Record")
                || superclass.equals("java/lang/Enum");
    }

    /// Returns whether the field is initialized by a factory such as `List.of`.
    private boolean isConstantCollection(Member field) {
        var code =
                classes.methodsFor(new Member(field.owner(), "<clinit>", "()V"))
                        .flatMap(it -> it.code().stream())
                        .flatMap(CodeModel::elementStream)
                        .toList();
        return IntStream.range(1, code.size())
                .anyMatch(i ->
                        code.get(i) instanceof FieldInstruction store
                                && store.opcode() == Opcode.PUTSTATIC
                                && Member.of(store.field()).equals(field)
                                && code.get(i - 1) instanceof InvokeInstruction call
                                && call.opcode() == Opcode.INVOKESTATIC
                                && COLLECTION_INTERFACES.contains(call.owner().asInternalName()));
    }

    private boolean takesFunction(MethodModel method) {
        var signature =
                method.findAttribute(Attributes.signature())
                        .map(SignatureAttribute::signature)
                        .orElse(method.methodType())
                        .stringValue();
        return MethodReferences.classesIn(signature.substring(0, signature.indexOf(')'))).stream()
                .anyMatch(name ->
                        FUNCTION_CLASS.matcher(name).matches()
                                || classes.find(name)
                                        .filter(ConfiguringCode::isOpenAbstraction)
                                        .isPresent());
    }

    private static boolean isOpenAbstraction(ClassModel type) {
        return type.flags().has(AccessFlag.ABSTRACT)
                && type.findAttribute(Attributes.permittedSubclasses()).isEmpty();
    }
}
