package dev.ironwright.explorer.equivalence;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ClassIndex;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The bytecode that a model can reach, indexed by the fields and methods that it uses.
///
/// Methods are matched by name and descriptor, which includes every override.
final class CodeIndex {

    private static final Pattern COLLECTION =
            Pattern.compile(".*(Set|Map|Collection|Iterable|Multiset|Multimap|Table)");

    private static final Pattern MUTATOR =
            Pattern.compile(
                    "(add|put|remove|poll|offer|compute|getAnd|compareAnd).*|.*AndGet|set|merge|push|pop|append|next");

    /// A method and its bytecode instructions.
    record Body(MethodModel method, List<CodeElement> code) {
        boolean isStatic() {
            return method.flags().has(AccessFlag.STATIC);
        }

        String signature() {
            return method.methodName().stringValue() + method.methodType().stringValue();
        }
    }

    /// The location of one bytecode instruction in a method.
    record Site(Body body, int index) {
        CodeElement element() {
            return body.code.get(index);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Site site
                    && index == site.index
                    && body.method.equals(site.body.method);
        }

        @Override
        public int hashCode() {
            return 31 * body.method.hashCode() + index;
        }
    }

    private final Map<String, ClassModel> classes = new HashMap<>();
    private final ListMultimap<String, Body> methods = ArrayListMultimap.create();
    private final ListMultimap<String, Site> calls = ArrayListMultimap.create();
    private final ListMultimap<String, Site> reads = ArrayListMultimap.create();
    private final List<Site> extractions = new ArrayList<>();

    /// @param roots the internal names of the model's entry points
    CodeIndex(Class<?> protocol, Set<String> roots) {
        new ClassIndex(protocol).reachableFrom(roots).forEach(this::add);
    }

    static boolean isCollection(ClassDesc type) {
        return type.isClassOrInterface()
                && ClassIndex.isKnownLibrary(ClassFiles.internalName(type))
                && COLLECTION.matcher(type.displayName()).matches();
    }

    /// Returns the method behind a lambda or method reference, and null for other call sites.
    static @Nullable DirectMethodHandleDesc target(InvokeDynamicInstruction call) {
        return call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                ? (DirectMethodHandleDesc) call.bootstrapArgs().get(1)
                : null;
    }

    /// Returns the type of a lambda or method reference, without the captured values.
    static MethodTypeDesc functionType(InvokeDynamicInstruction call) {
        return (MethodTypeDesc) call.bootstrapArgs().get(2);
    }

    private void add(ClassModel type) {
        classes.put(type.thisClass().asInternalName(), type);
        if (type.interfaces().stream()
                .anyMatch(
                        it -> it.asInternalName().equals(ClassFiles.internalName(Picture.class)))) {
            return;
        }
        for (var method : type.methods()) {
            if (!method.methodName().equalsString("toString")) {
                method.code().ifPresent(code -> add(new Body(method, code.elementList())));
            }
        }
    }

    private void add(Body body) {
        methods.put(body.signature(), body);
        for (int i = 0; i < body.code.size(); i++) {
            var site = new Site(body, i);
            switch (site.element()) {
                case FieldInstruction it
                        when it.opcode() == Opcode.GETFIELD || it.opcode() == Opcode.GETSTATIC ->
                        reads.put(it.name().stringValue() + it.type().stringValue(), site);
                case InvokeInstruction it ->
                        calls.put(it.name().stringValue() + it.type().stringValue(), site);
                case TypeCheckInstruction it
                        when it.opcode() == Opcode.CHECKCAST
                                && isCollection(it.type().asSymbol()) ->
                        extractions.add(site);
                case InvokeDynamicInstruction it -> {
                    var target = target(it);
                    if (target != null) {
                        calls.put(target.methodName() + target.lookupDescriptor(), site);
                        extractions.add(site);
                    }
                }
                default -> {}
            }
        }
    }

    /// Returns the binary names of the classes that have a static field of a reference type.
    List<String> constantOwners() {
        return classes.values().stream()
                .filter(type ->
                        type.fields().stream()
                                .anyMatch(field ->
                                        field.flags().has(AccessFlag.STATIC)
                                                && field.fieldTypeSymbol().isClassOrInterface()))
                .map(type -> type.thisClass().asInternalName().replace('/', '.'))
                .sorted()
                .toList();
    }

    /// Returns true if a lambda or method reference may modify something that it captures.
    boolean isStateful(InvokeDynamicInstruction function) {
        var target = target(function);
        return target != null
                && function.typeSymbol().parameterCount() > 0
                && modifies(
                        ClassFiles.internalName(target.owner()),
                        target.methodName(),
                        target.lookupDescriptor());
    }

    private boolean modifies(String owner, String name, String descriptor) {
        if (ClassIndex.isKnownLibrary(owner)) {
            return MUTATOR.matcher(name).matches();
        }
        return methods(owner, name + descriptor).stream()
                .anyMatch(body ->
                        hasArrayParameter(body)
                                || body.code.stream().anyMatch(CodeIndex::modifies));
    }

    private static boolean modifies(CodeElement element) {
        return element instanceof InvokeInstruction call
                        && ClassIndex.isKnownLibrary(call.owner().asInternalName())
                        && MUTATOR.matcher(call.name().stringValue()).matches()
                || element instanceof FieldInstruction field && field.opcode() == Opcode.PUTFIELD;
    }

    private static boolean hasArrayParameter(Body body) {
        return body.method.methodTypeSymbol().parameterList().stream().anyMatch(ClassDesc::isArray);
    }

    /// Returns true if the model converts a class, or one that contains it, to text.
    boolean prints(Class<?> type) {
        return printsContainerOf(ClassFiles.internalName(type), new HashSet<>());
    }

    private boolean printsContainerOf(String type, Set<String> visitedTypes) {
        return visitedTypes.add(type)
                && (printsDirectly(ClassDesc.ofInternalName(type))
                        || classes.entrySet().stream()
                                .anyMatch(it ->
                                        hasFieldOf(it.getValue(), type)
                                                && printsContainerOf(it.getKey(), visitedTypes)));
    }

    private static boolean hasFieldOf(ClassModel owner, String type) {
        return owner.fields().stream()
                .filter(field -> !field.flags().has(AccessFlag.STATIC))
                .map(field ->
                        field.findAttribute(Attributes.signature())
                                .map(SignatureAttribute::signature)
                                .orElse(field.fieldType())
                                .stringValue())
                .anyMatch(it -> it.contains("L" + type + ";") || it.contains("L" + type + "<"));
    }

    private boolean printsDirectly(ClassDesc symbol) {
        return calls.get("valueOf(Ljava/lang/Object;)Ljava/lang/String;").stream()
                        .anyMatch(site -> lastOperandHasType(site, symbol) && !isMessage(site))
                || calls.get("toString()Ljava/lang/String;").stream()
                        .anyMatch(site ->
                                switch (site.element()) {
                                    case InvokeInstruction call ->
                                            call.owner().asSymbol().equals(symbol);
                                    case InvokeDynamicInstruction function ->
                                            functionType(function).parameterList().contains(symbol);
                                    default -> false;
                                });
    }

    /// Returns true if the last operand of an instruction is declared with this type.
    private static boolean lastOperandHasType(Site site, ClassDesc type) {
        return site.body.code.subList(0, site.index).reversed().stream()
                .filter(Instruction.class::isInstance)
                .limit(1)
                .anyMatch(producer ->
                        switch (producer) {
                            case FieldInstruction field -> field.typeSymbol().equals(type);
                            case InvokeInstruction call ->
                                    call.typeSymbol().returnType().equals(type);
                            case LoadInstruction load ->
                                    site.body.code.stream()
                                            .anyMatch(it ->
                                                    it instanceof LocalVariable local
                                                            && local.slot() == load.slot()
                                                            && local.typeSymbol().equals(type));
                            default -> false;
                        });
    }

    /// Returns true if the string built at this bytecode location is only a message: either it
    /// is passed to `skip` to explain why an action is disabled, or it goes into a thrown
    /// exception.
    private static boolean isMessage(Site site) {
        for (var next : site.body.code.subList(site.index, site.body.code.size())) {
            if (next instanceof ThrowInstruction
                    || next instanceof InvokeInstruction call && call.name().equalsString("skip")) {
                return true;
            }
            if (next instanceof StoreInstruction
                    || next instanceof BranchInstruction
                    || next instanceof ReturnInstruction) {
                return false;
            }
        }
        return false;
    }

    boolean contains(String className) {
        return classes.containsKey(className);
    }

    boolean isInterface(String className) {
        var type = classes.get(className);
        return type != null && type.flags().has(AccessFlag.INTERFACE);
    }

    /// Returns the methods that a call can run; none if the owner is a library class.
    List<Body> methods(String owner, String signature) {
        if (!contains(owner)) {
            return List.of();
        }
        var bodies = methods.get(signature);
        return signature.startsWith("<init>") || signature.startsWith("lambda$")
                ? bodies.stream()
                        .filter(body ->
                                body.method
                                        .parent()
                                        .orElseThrow()
                                        .thisClass()
                                        .asInternalName()
                                        .equals(owner))
                        .toList()
                : bodies;
    }

    /// Returns the calls of a method and the references to it.
    List<Site> callers(Body body) {
        return calls.get(body.signature());
    }

    List<Site> reads(String name, String descriptor) {
        return reads.get(name + descriptor);
    }

    /// Returns the casts and functions that can receive a collection from generic code.
    List<Site> extractions() {
        return extractions;
    }
}
