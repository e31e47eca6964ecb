package dev.ironwright.runtime.internal.host;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the parameters that no server code reads, such as the bounds of a search. Their values
/// may differ between restarts and between servers.
///
/// The analysis reads the running bytecode, so it also covers edited code. If the record of the
/// parameters [escapes][RecordEscapes], all of them count as read.
public final class UnreadParameters {

    /// The name of the generated methods that create the record and pass it to step listeners.
    private static final String RECORD_METHOD = "bounds";

    /// The methods of the server class that name parameters only to declare or parse them.
    private static final Set<String> DECLARING_METHODS =
            Set.of(RECORD_METHOD, "<clinit>", "canonicalParameter", "legacyParameters");

    private static final ClassValue<Set<String>> NAMES_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected Set<String> computeValue(Class<?> serverClass) {
                    return Stream.of(serverClass.getDeclaredMethods())
                            .filter(method -> method.getName().equals(RECORD_METHOD))
                            .<Class<?>>map(Method::getReturnType)
                            .filter(type -> type.isRecord() && type.getInterfaces().length == 0)
                            .findFirst()
                            .map(type -> new UnreadParameters(serverClass, type).find())
                            .orElse(Set.of());
                }
            };

    private final Class<?> serverClass;
    private final ClassDesc serverType;
    private final ClassDesc recordType;
    private final String supportPackage;
    private final RecordEscapes escapes;
    private final Set<String> unreadNames = new HashSet<>();

    /// The names of the called methods.
    private final Set<String> calledInRecord = new HashSet<>(Set.of("<clinit>"));

    private final Set<String> calledElsewhere = new HashSet<>(Set.of("<clinit>"));

    private UnreadParameters(Class<?> serverClass, Class<?> recordClass) {
        this.serverClass = serverClass;
        serverType = ClassDesc.of(serverClass.getName());
        recordType = ClassDesc.of(recordClass.getName());
        supportPackage = serverClass.getPackageName() + ".runtime";
        escapes = new RecordEscapes(recordType);
        Stream.of(recordClass.getRecordComponents())
                .map(RecordComponent::getName)
                .forEach(unreadNames::add);
    }

    /// Returns their names; none if the class is not that of a generated server.
    public static Set<String> of(Class<?> serverClass) {
        return NAMES_BY_CLASS.get(serverClass);
    }

    private Set<String> find() {
        try {
            var pendingMethods = reachableMethods();
            while (true) {
                var liveMethods = pendingMethods.stream().filter(this::isLive).toList();
                if (liveMethods.isEmpty()) {
                    return Set.copyOf(unreadNames);
                }
                pendingMethods.removeAll(liveMethods);
                liveMethods.forEach(this::removeReadsOf);
            }
        } catch (IOException | IllegalArgumentException _) {
            return Set.of(); // Unreadable code may read any parameter.
        }
    }

    private List<MethodModel> reachableMethods() throws IOException {
        var methods = new ArrayList<MethodModel>();
        var seenTypes = new HashSet<>(Set.of(serverType));
        var pendingTypes = new ArrayDeque<>(seenTypes);
        while (!pendingTypes.isEmpty()) {
            var classModel = parse(pendingTypes.remove());
            methods.addAll(classModel.methods());
            for (var poolEntry : classModel.constantPool()) {
                if (poolEntry instanceof ClassEntry entry
                        && mayNameRecord(entry.asSymbol())
                        && seenTypes.add(entry.asSymbol())) {
                    pendingTypes.add(entry.asSymbol());
                }
            }
        }
        return methods;
    }

    private boolean mayNameRecord(ClassDesc type) {
        var packageName = type.packageName();
        return type.isClassOrInterface()
                && !packageName.equals(supportPackage)
                && Stream.of(
                                "java.",
                                "com.google.common.",
                                "org.pcollections.",
                                "dev.ironwright.runtime.")
                        .noneMatch((packageName + ".")::startsWith);
    }

    private ClassModel parse(ClassDesc type) throws IOException {
        var descriptor = type.descriptorString();
        var resource = "/" + descriptor.substring(1, descriptor.length() - 1) + ".class";
        try (var in = serverClass.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException("missing class file " + resource);
            }
            return ClassFile.of().parse(in.readAllBytes());
        }
    }

    /// Library code may call any instance method, except those of the record.
    private boolean isLive(MethodModel method) {
        var name = method.methodName().stringValue();
        return RecordEscapes.ownerOf(method).equals(recordType)
                ? calledInRecord.contains(name)
                : calledElsewhere.contains(name) || !method.flags().has(AccessFlag.STATIC);
    }

    private void removeReadsOf(MethodModel method) {
        var name = method.methodName().stringValue();
        boolean isInServerClass = RecordEscapes.ownerOf(method).equals(serverType);
        boolean isGenerated = name.equals(RECORD_METHOD) && (isInServerClass || isInHost(method));
        if (!isGenerated && escapes.occurIn(method)) {
            unreadNames.clear();
        }
        for (var instruction : RecordEscapes.instructionsOf(method)) {
            noteMembers(instruction);
            if (isInServerClass
                    && !DECLARING_METHODS.contains(name)
                    && instruction instanceof ConstantInstruction constant
                    && constant.constantValue() instanceof String text) {
                // The runtime reads the parameter of a request limit or a store by its name.
                Stream.of(text.split("=", -1)).forEach(unreadNames::remove);
            }
        }
    }

    private boolean isInHost(MethodModel method) {
        return method.methodType().equalsString("()Ljava/lang/Object;")
                && method.parent()
                        .flatMap(ClassModel::superclass)
                        .filter(it -> it.asSymbol().packageName().equals(supportPackage))
                        .isPresent();
    }

    private void noteMembers(Instruction instruction) {
        switch (instruction) {
            case FieldInstruction field
                    when field.opcode() == Opcode.GETFIELD
                            && field.owner().asSymbol().equals(recordType) ->
                    unreadNames.remove(field.name().stringValue());
            case InvokeInstruction call ->
                    noteCall(call.owner().asSymbol(), call.name().stringValue());
            case InvokeDynamicInstruction call -> {
                for (var argument : call.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc target) {
                        noteCall(target.owner(), target.methodName());
                    }
                }
            }
            default -> {}
        }
    }

    private void noteCall(ClassDesc owner, String name) {
        (owner.equals(recordType) ? calledInRecord : calledElsewhere).add(name);
    }
}
