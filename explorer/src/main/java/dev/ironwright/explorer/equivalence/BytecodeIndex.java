package dev.ironwright.explorer.equivalence;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.protocols.Picture;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;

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
final class BytecodeIndex {

    private static final Pattern COLLECTION_TYPE_NAMES =
            Pattern.compile(".*(Set|Map|Collection|Iterable|Multiset|Multimap|Table)");

    private static final Pattern MUTATOR_METHOD_NAMES =
            Pattern.compile(
                    "(add|put|remove|poll|offer|compute|getAnd|compareAnd).*|.*AndGet|set|merge|push|pop|append|next");

    /// A method and its bytecode instructions.
    record MethodBody(MethodModel method, List<CodeElement> instructions) {
        boolean isStatic() {
            return method.flags().has(AccessFlag.STATIC);
        }

        String signature() {
            return method.methodName().stringValue() + method.methodType().stringValue();
        }
    }

    /// The location of one bytecode instruction in a method.
    record InstructionSite(MethodBody body, int instructionIndex) {
        CodeElement codeElement() {
            return body.instructions.get(instructionIndex);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof InstructionSite site
                    && instructionIndex == site.instructionIndex
                    && body.method.equals(site.body.method);
        }

        @Override
        public int hashCode() {
            return 31 * body.method.hashCode() + instructionIndex;
        }
    }

    private final Map<String, ClassModel> classesByName = new HashMap<>();
    private final ListMultimap<String, MethodBody> methodsBySignature = ArrayListMultimap.create();
    private final ListMultimap<String, InstructionSite> callSitesBySignature =
            ArrayListMultimap.create();
    private final ListMultimap<String, InstructionSite> fieldReadSites = ArrayListMultimap.create();
    private final List<InstructionSite> collectionReceivingSites = new ArrayList<>();

    /// @param rootClassNames the internal names of the model's entry points
    BytecodeIndex(Class<?> protocolClass, Set<String> rootClassNames) {
        new ModelClassIndex(protocolClass).reachableFrom(rootClassNames).forEach(this::indexClass);
    }

    static boolean isCollection(ClassDesc type) {
        return type.isClassOrInterface()
                && ModelClassIndex.isKnownLibrary(ClassFiles.internalName(type))
                && COLLECTION_TYPE_NAMES.matcher(type.displayName()).matches();
    }

    /// Returns the method behind a lambda or method reference, and null for other call sites.
    static @Nullable DirectMethodHandleDesc lambdaTarget(InvokeDynamicInstruction call) {
        return call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                ? (DirectMethodHandleDesc) call.bootstrapArgs().get(1)
                : null;
    }

    /// Returns the type of a lambda or method reference, without the captured values.
    static MethodTypeDesc functionType(InvokeDynamicInstruction call) {
        return (MethodTypeDesc) call.bootstrapArgs().get(2);
    }

    private void indexClass(ClassModel type) {
        classesByName.put(type.thisClass().asInternalName(), type);
        if (type.interfaces().stream()
                .anyMatch(
                        it -> it.asInternalName().equals(ClassFiles.internalName(Picture.class)))) {
            return;
        }
        for (var method : type.methods()) {
            if (!method.methodName().equalsString("toString")) {
                method.code()
                        .ifPresent(code -> indexMethod(new MethodBody(method, code.elementList())));
            }
        }
    }

    private void indexMethod(MethodBody body) {
        methodsBySignature.put(body.signature(), body);
        for (int i = 0; i < body.instructions.size(); i++) {
            var site = new InstructionSite(body, i);
            switch (site.codeElement()) {
                case FieldInstruction it
                        when it.opcode() == Opcode.GETFIELD || it.opcode() == Opcode.GETSTATIC ->
                        fieldReadSites.put(it.name().stringValue() + it.type().stringValue(), site);
                case InvokeInstruction it ->
                        callSitesBySignature.put(
                                it.name().stringValue() + it.type().stringValue(), site);
                case TypeCheckInstruction it
                        when it.opcode() == Opcode.CHECKCAST
                                && isCollection(it.type().asSymbol()) ->
                        collectionReceivingSites.add(site);
                case InvokeDynamicInstruction it -> {
                    var lambdaTarget = lambdaTarget(it);
                    if (lambdaTarget != null) {
                        callSitesBySignature.put(
                                lambdaTarget.methodName() + lambdaTarget.lookupDescriptor(), site);
                        collectionReceivingSites.add(site);
                    }
                }
                default -> {}
            }
        }
    }

    /// Returns the binary names of the classes that have a static field of a reference type.
    List<String> classesWithConstants() {
        return classesByName.values().stream()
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
    boolean mayMutateCaptures(InvokeDynamicInstruction lambda) {
        var lambdaTarget = lambdaTarget(lambda);
        return lambdaTarget != null
                && lambda.typeSymbol().parameterCount() > 0
                && mayMutateState(
                        ClassFiles.internalName(lambdaTarget.owner()),
                        lambdaTarget.methodName(),
                        lambdaTarget.lookupDescriptor());
    }

    private boolean mayMutateState(String ownerClassName, String methodName, String descriptor) {
        if (ModelClassIndex.isKnownLibrary(ownerClassName)) {
            return MUTATOR_METHOD_NAMES.matcher(methodName).matches();
        }
        return possibleCallTargets(ownerClassName, methodName + descriptor).stream()
                .anyMatch(body ->
                        hasArrayParameter(body)
                                || body.instructions.stream()
                                        .anyMatch(BytecodeIndex::isMutatingInstruction));
    }

    private static boolean isMutatingInstruction(CodeElement element) {
        return element instanceof InvokeInstruction call
                        && ModelClassIndex.isKnownLibrary(call.owner().asInternalName())
                        && MUTATOR_METHOD_NAMES.matcher(call.name().stringValue()).matches()
                || element instanceof FieldInstruction field && field.opcode() == Opcode.PUTFIELD;
    }

    private static boolean hasArrayParameter(MethodBody body) {
        return body.method.methodTypeSymbol().parameterList().stream().anyMatch(ClassDesc::isArray);
    }

    /// Returns true if the model converts a class, or one that contains it, to text.
    boolean isConvertedToString(Class<?> type) {
        return isSelfOrContainerPrinted(ClassFiles.internalName(type), new HashSet<>());
    }

    private boolean isSelfOrContainerPrinted(String internalName, Set<String> visitedTypes) {
        return visitedTypes.add(internalName)
                && (isPrintedDirectly(ClassDesc.ofInternalName(internalName))
                        || classesByName.entrySet().stream()
                                .anyMatch(it ->
                                        hasFieldOfType(it.getValue(), internalName)
                                                && isSelfOrContainerPrinted(
                                                        it.getKey(), visitedTypes)));
    }

    private static boolean hasFieldOfType(ClassModel ownerClass, String fieldTypeName) {
        return ownerClass.fields().stream()
                .filter(field -> !field.flags().has(AccessFlag.STATIC))
                .map(field ->
                        field.findAttribute(Attributes.signature())
                                .map(SignatureAttribute::signature)
                                .orElse(field.fieldType())
                                .stringValue())
                .anyMatch(it ->
                        it.contains("L" + fieldTypeName + ";")
                                || it.contains("L" + fieldTypeName + "<"));
    }

    private boolean isPrintedDirectly(ClassDesc classDescriptor) {
        return callSitesBySignature.get("valueOf(Ljava/lang/Object;)Ljava/lang/String;").stream()
                        .anyMatch(site ->
                                lastOperandHasType(site, classDescriptor)
                                        && !isOnlyDiagnosticText(site))
                || callSitesBySignature.get("toString()Ljava/lang/String;").stream()
                        .anyMatch(site ->
                                switch (site.codeElement()) {
                                    case InvokeInstruction call ->
                                            call.owner().asSymbol().equals(classDescriptor);
                                    case InvokeDynamicInstruction lambda ->
                                            functionType(lambda)
                                                    .parameterList()
                                                    .contains(classDescriptor);
                                    default -> false;
                                });
    }

    /// Returns true if the last operand of an instruction is declared with this type.
    private static boolean lastOperandHasType(InstructionSite site, ClassDesc type) {
        return site.body.instructions.subList(0, site.instructionIndex).reversed().stream()
                .filter(Instruction.class::isInstance)
                .limit(1)
                .anyMatch(precedingInstruction ->
                        switch (precedingInstruction) {
                            case FieldInstruction field -> field.typeSymbol().equals(type);
                            case InvokeInstruction call ->
                                    call.typeSymbol().returnType().equals(type);
                            case LoadInstruction load ->
                                    site.body.instructions.stream()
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
    private static boolean isOnlyDiagnosticText(InstructionSite site) {
        for (var laterElement :
                site.body.instructions.subList(
                        site.instructionIndex, site.body.instructions.size())) {
            if (laterElement instanceof ThrowInstruction
                    || laterElement instanceof InvokeInstruction call
                            && call.name().equalsString("skip")) {
                return true;
            }
            if (laterElement instanceof StoreInstruction
                    || laterElement instanceof BranchInstruction
                    || laterElement instanceof ReturnInstruction) {
                return false;
            }
        }
        return false;
    }

    boolean containsClass(String className) {
        return classesByName.containsKey(className);
    }

    boolean isInterface(String className) {
        var type = classesByName.get(className);
        return type != null && type.flags().has(AccessFlag.INTERFACE);
    }

    /// Returns the methods that a call can run; none if the owner is a library class.
    List<MethodBody> possibleCallTargets(String ownerClassName, String signature) {
        if (!containsClass(ownerClassName)) {
            return List.of();
        }
        var bodies = methodsBySignature.get(signature);
        return signature.startsWith("<init>") || signature.startsWith("lambda$")
                ? bodies.stream()
                        .filter(body ->
                                body.method
                                        .parent()
                                        .orElseThrow()
                                        .thisClass()
                                        .asInternalName()
                                        .equals(ownerClassName))
                        .toList()
                : bodies;
    }

    /// Returns the calls of a method and the references to it.
    List<InstructionSite> callSitesOf(MethodBody body) {
        return callSitesBySignature.get(body.signature());
    }

    List<InstructionSite> fieldReadSites(String fieldName, String descriptor) {
        return fieldReadSites.get(fieldName + descriptor);
    }

    /// Returns the casts and functions that can receive a collection from generic code.
    List<InstructionSite> collectionReceivingSites() {
        return collectionReceivingSites;
    }
}
