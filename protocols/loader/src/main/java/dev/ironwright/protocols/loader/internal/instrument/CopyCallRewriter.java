package dev.ironwright.protocols.loader.internal.instrument;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.CopyMethods;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Replaces calls of `Copyable.with` by ordinary copy methods, before any analysis reads a class.
///
/// A `Copyable` record gains a method `with$log(Accessor, List)` for each component, which calls
/// the canonical constructor. Callers pass null as the accessor. The operand stack thus keeps its
/// shape, and the compiler's stack map frames, whose declared types [ValueSemantics] needs, stay
/// valid. Invalid calls are left unchanged, so that they can be reported.
///
/// Rewriting a class twice has no further effect.
public final class CopyCallRewriter {

    private static final ClassFile CLASS_FILE =
            ClassFile.of(
                    ClassFile.ConstantPoolSharingOption.NEW_POOL,
                    ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private static final MethodTypeDesc COPY_BY_NAME_TYPE =
            MethodTypeDesc.of(CD_Object, CD_Object, CD_Object, CD_Object, CD_String);

    private final ClassHierarchy hierarchy;
    private final Predicate<String> isRewritten;

    /// @param classFileReader returns the class file with an internal name
    /// @param isRewritten true for the internal names of the classes that pass through [#rewrite]
    public CopyCallRewriter(
            Function<String, Optional<byte[]>> classFileReader, Predicate<String> isRewritten) {
        hierarchy = new ClassHierarchy(classFileReader);
        this.isRewritten = isRewritten;
    }

    /// Returns the rewritten class, or the same bytes if it needs no change.
    public synchronized byte[] rewrite(byte[] classFile) {
        ClassModel type;
        try {
            type = CLASS_FILE.parse(classFile);
        } catch (IllegalArgumentException _) {
            return classFile; // The JVM reports an invalid class file when it is loaded.
        }
        var components =
                hasCopyMethods(type)
                        ? List.<RecordComponentInfo>of()
                        : hierarchy.copyableComponents(type);
        var editsByMethod = new HashMap<MethodModel, Map<Integer, Consumer<CodeBuilder>>>();
        if (mentionsAccessors(type)) {
            type.methods()
                    .forEach(method ->
                            method.code()
                                    .ifPresent(code -> editsByMethod.put(method, editsOf(code))));
            editsByMethod.values().removeIf(Map::isEmpty);
        }
        if (components.isEmpty() && editsByMethod.isEmpty()) {
            return classFile;
        }
        boolean needsDeserializer =
                type.methods().stream()
                        .anyMatch(method ->
                                keepsSerializableLambda(
                                        method, editsByMethod.getOrDefault(method, Map.of())));
        ClassTransform callTransform =
                (builder, element) -> {
                    if (!(element instanceof MethodModel method)) {
                        builder.with(element);
                    } else if (needsDeserializer || !isDeserializer(method)) {
                        builder.transformMethod(
                                method, applying(editsByMethod.getOrDefault(method, Map.of())));
                    }
                };
        var recordType = type.thisClass().asSymbol();
        return CLASS_FILE.transformClass(
                type,
                callTransform.andThen(
                        ClassTransform.endHandler(builder ->
                                components.forEach(component ->
                                        addCopyMethod(
                                                builder, recordType, components, component)))));
    }

    private static boolean mentionsAccessors(ClassModel type) {
        var accessorName = ClassFiles.internalName(CopyMethods.ACCESSOR);
        for (var entry : type.constantPool()) {
            if (entry instanceof Utf8Entry text && text.stringValue().contains(accessorName)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasCopyMethods(ClassModel type) {
        return type.methods().stream()
                .anyMatch(method ->
                        method.methodName().stringValue().startsWith(CopyMethods.GENERATED_PREFIX)
                                && method.methodTypeSymbol()
                                        .parameterList()
                                        .contains(CopyMethods.ACCESSOR));
    }

    private static boolean isDeserializer(MethodModel method) {
        return method.methodName().equalsString("$deserializeLambda$");
    }

    private static boolean keepsSerializableLambda(MethodModel method, Map<Integer, ?> edits) {
        var elements = method.code().map(CodeModel::elementList).orElse(List.of());
        for (int i = 0; i < elements.size() && !isDeserializer(method); i++) {
            if (elements.get(i) instanceof InvokeDynamicInstruction creation
                    && creation.bootstrapMethod().methodName().equals("altMetafactory")
                    && !edits.containsKey(i)) {
                return true;
            }
        }
        return false;
    }

    private static MethodTransform applying(Map<Integer, Consumer<CodeBuilder>> edits) {
        return (builder, methodElement) -> {
            if (!(methodElement instanceof CodeModel code)) {
                builder.with(methodElement);
                return;
            }
            builder.withCode(out -> {
                int index = 0;
                for (var element : code) {
                    edits.getOrDefault(index++, unchanged -> unchanged.with(element)).accept(out);
                }
                code.findAttribute(Attributes.stackMapTable())
                        .ifPresent(table -> out.with(StackMapTableAttribute.of(table.entries())));
            });
        };
    }

    /// Returns the emitters of the replaced instructions, by their index.
    private Map<Integer, Consumer<CodeBuilder>> editsOf(CodeModel code) {
        var edits = new HashMap<Integer, Consumer<CodeBuilder>>();
        for (var copy : CopyCall.findAll(code, hierarchy)) {
            if (copy.component().isEmpty() || copy.hasWrongValueType(hierarchy)) {
                continue;
            }
            var component = copy.component().orElseThrow();
            edits.put(copy.accessorIndex(), CodeBuilder::aconst_null);
            if (!canCallCopyMethod(copy)) {
                edits.put(
                        copy.call().index(),
                        out ->
                                out.loadConstant(component.name().stringValue())
                                        .invokestatic(
                                                CopyMethods.RECORD_COPIER,
                                                "copyByName",
                                                COPY_BY_NAME_TYPE)
                                        .checkcast(copy.recordType()));
                continue;
            }
            if (copy.componentType().isPrimitive()) {
                copy.boxing().ifPresent(boxing -> edits.put(boxing.index(), _ -> {}));
            }
            edits.put(
                    copy.call().index(),
                    out -> {
                        convertValue(copy, out);
                        out.invokevirtual(
                                copy.recordType(),
                                copyMethodName(component),
                                copyMethodType(copy.recordType(), component));
                    });
        }
        return edits;
    }

    /// Returns false if the record has no copy methods, or the conversion of the value depends on
    /// its class at run time.
    private boolean canCallCopyMethod(CopyCall copy) {
        boolean isBox = CopyCall.PRIMITIVES_BY_BOX.containsKey(copy.valueType());
        boolean isConvertible =
                copy.componentType().isPrimitive()
                        ? isBox
                        : !CopyCall.PRIMITIVES_BY_BOX.containsKey(copy.componentType())
                                || copy.valueType().equals(copy.componentType());
        return isConvertible
                && (isRewritten.test(ClassFiles.internalName(copy.recordType()))
                        || hierarchy
                                .classFile(copy.recordType())
                                .filter(CopyCallRewriter::hasCopyMethods)
                                .isPresent());
    }

    private void convertValue(CopyCall copy, CodeBuilder out) {
        var valueKind = CopyCall.PRIMITIVES_BY_BOX.get(copy.valueType());
        if (valueKind != null && copy.componentType().isPrimitive()) {
            if (copy.boxing().isEmpty()) {
                var primitive = valueKind.upperBound();
                out.invokevirtual(
                        copy.valueType(),
                        primitive.displayName() + "Value",
                        MethodTypeDesc.of(primitive));
            }
            out.conversion(
                    valueKind.asLoadable(), TypeKind.from(copy.componentType()).asLoadable());
        } else if (!hierarchy.isSubtype(copy.valueType(), copy.componentType())) {
            out.checkcast(copy.componentType());
        }
    }

    private static String copyMethodName(RecordComponentInfo component) {
        return CopyMethods.GENERATED_PREFIX + component.name().stringValue();
    }

    private static MethodTypeDesc copyMethodType(
            ClassDesc recordType, RecordComponentInfo component) {
        return MethodTypeDesc.of(recordType, CopyMethods.ACCESSOR, component.descriptorSymbol());
    }

    private static void addCopyMethod(
            ClassBuilder builder,
            ClassDesc recordType,
            List<RecordComponentInfo> components,
            RecordComponentInfo changedComponent) {
        var componentTypes =
                components.stream().map(RecordComponentInfo::descriptorSymbol).toList();
        builder.withMethodBody(
                copyMethodName(changedComponent),
                copyMethodType(recordType, changedComponent),
                ClassFile.ACC_PUBLIC | ClassFile.ACC_SYNTHETIC,
                out -> {
                    out.new_(recordType).dup();
                    for (var component : components) {
                        var componentType = component.descriptorSymbol();
                        if (component.equals(changedComponent)) {
                            out.loadLocal(TypeKind.from(componentType), out.parameterSlot(1));
                        } else {
                            out.aload(0)
                                    .getfield(
                                            recordType,
                                            component.name().stringValue(),
                                            componentType);
                        }
                    }
                    out.invokespecial(
                                    recordType,
                                    INIT_NAME,
                                    MethodTypeDesc.of(CD_void, componentTypes))
                            .areturn();
                });
    }
}
