package dev.ironwright.runtime.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.io.TextDigest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Hashes the bytecode that a protocol can reach, including service providers such as a custom
/// state machine. Debug information and the layout of the constant pool do not count.
public final class CodeDigest {

    private static final List<String> LIBRARY_PREFIXES =
            List.of(
                    "[",
                    "java/",
                    "javax/",
                    "jdk/",
                    "sun/",
                    "com/google/common/",
                    "org/pcollections/",
                    "io/netty/",
                    "dev/ironwright/runtime/");

    /// These declare parameters, which are compared separately, contain the digest itself, or
    /// configure only the Redis listener or the timers, whose expiries are journaled.
    private static final Set<String> EXCLUDED_ROOT_METHODS =
            Set.of(
                    "<clinit>",
                    "tuningParameters",
                    "timers",
                    "faultActions",
                    "canonicalParameter",
                    "compatibleCodeDigests",
                    "supportsKeyValueTransactions");

    /// These methods of the runtime's adapters reject requests or undo failed steps. Neither is
    /// journaled, and earlier releases lack them.
    private static final Set<String> EXCLUDED_ADAPTER_METHODS =
            Set.of("isRequest", "isMembershipChange", "rollBack");

    private static final Pattern ADAPTER_SUPERTYPE =
            Pattern.compile(".*/runtime/((Host)?AbstractHost|ReplicaView|HostCode)");

    private static final int TIMER_GUARD_LENGTH = 4;

    private static final ClassValue<String> DIGESTS_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> type) {
                    try {
                        return new CodeDigest(type).computeDigest();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    private final Class<?> rootClass;
    private final String rootClassName;
    private final ArrayDeque<String> classesToVisit = new ArrayDeque<>();
    private final Set<String> memberDescriptions = new TreeSet<>();

    private CodeDigest(Class<?> rootClass) {
        this.rootClass = rootClass;
        rootClassName = rootClass.getName().replace('.', '/');
    }

    public static String of(Class<?> rootClass) {
        return DIGESTS_BY_CLASS.get(rootClass);
    }

    private String computeDigest() throws IOException {
        var parser =
                ClassFile.of(
                        ClassFile.DebugElementsOption.DROP_DEBUG,
                        ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
        var supportPackage = rootClass.getPackageName().replace('.', '/') + "/runtime/";
        var visitedClasses = new HashSet<String>();
        classesToVisit.add(rootClassName);
        while (!classesToVisit.isEmpty()) {
            var className = classesToVisit.remove();
            if (visitedClasses.add(className)
                    && !className.startsWith(supportPackage)
                    && LIBRARY_PREFIXES.stream().noneMatch(className::startsWith)) {
                var classBytes = readResource(className + ".class");
                if (classBytes.length > 0) {
                    addClass(className, parser.parse(classBytes));
                }
            }
        }
        return TextDigest.of(String.join("\n", memberDescriptions));
    }

    private byte[] readResource(String resourceName) throws IOException {
        try (var in = rootClass.getResourceAsStream("/" + resourceName)) {
            return in == null ? new byte[0] : in.readAllBytes();
        }
    }

    private void addClass(String className, ClassModel classModel) throws IOException {
        for (var poolEntry : classModel.constantPool()) {
            if (poolEntry instanceof ClassEntry referencedClass) {
                classesToVisit.add(referencedClass.asInternalName());
            }
        }
        if (classModel.flags().has(AccessFlag.INTERFACE)) {
            new String(readResource("META-INF/services/" + className.replace('/', '.')), UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip().replace('.', '/'))
                    .filter(line -> !line.isEmpty())
                    .findFirst()
                    .ifPresent(providerName -> {
                        memberDescriptions.add(className + " " + providerName);
                        classesToVisit.add(providerName);
                    });
        }
        for (var method : classModel.methods()) {
            var methodName = method.methodName().stringValue();
            var qualifiedMethodName = className + "." + methodName;
            if (!isExcluded(classModel, methodName)) {
                method.code()
                        .ifPresent(code ->
                                memberDescriptions.add(
                                        qualifiedMethodName
                                                + method.methodType().stringValue()
                                                + formatBytecode(
                                                        withoutTimerGuards(
                                                                methodName, code.elementList()))));
            }
        }
    }

    private boolean isExcluded(ClassModel classModel, String methodName) {
        if (EXCLUDED_ADAPTER_METHODS.contains(methodName)) {
            return Stream.concat(classModel.superclass().stream(), classModel.interfaces().stream())
                    .map(ClassEntry::asInternalName)
                    .anyMatch(ADAPTER_SUPERTYPE.asMatchPredicate());
        }
        return classModel.thisClass().asInternalName().equals(rootClassName)
                && EXCLUDED_ROOT_METHODS.contains(methodName);
    }

    /// Removes each `if (isDue("Action"))` of a generated host, which earlier releases lack.
    /// The condition is always true while one of their journals is replayed.
    private static List<CodeElement> withoutTimerGuards(String methodName, List<CodeElement> code) {
        if (!methodName.equals("tryAll")) {
            return code;
        }
        var remaining = new ArrayList<CodeElement>();
        for (var element : code) {
            remaining.add(element);
            var tail =
                    remaining.subList(
                            Math.max(0, remaining.size() - TIMER_GUARD_LENGTH), remaining.size());
            if (isTimerGuard(tail)) {
                tail.clear();
            }
        }
        return remaining;
    }

    private static boolean isTimerGuard(List<CodeElement> code) {
        return code.size() == TIMER_GUARD_LENGTH
                && code.get(0) instanceof LoadInstruction load
                && load.slot() == 0
                && code.get(1) instanceof ConstantInstruction
                && code.get(2) instanceof InvokeInstruction call
                && call.name().equalsString("isDue")
                && code.get(3) instanceof BranchInstruction branch
                && branch.opcode() == Opcode.IFEQ;
    }

    private static String formatBytecode(List<CodeElement> codeElements) {
        var labelPositions = new HashMap<Label, Integer>();
        int instructionIndex = 0;
        for (var element : codeElements) {
            if (element instanceof LabelTarget target) {
                labelPositions.put(target.label(), instructionIndex);
            } else if (element instanceof Instruction) {
                instructionIndex++;
            }
        }
        var text = new StringBuilder();
        for (var element : codeElements) {
            if (element instanceof Instruction it) {
                text.append(it.opcode().name().replace("_W", "")).append(' ');
                text.append(formatOperands(it, labelPositions)).append(';');
            } else if (element instanceof ExceptionCatch it) {
                text.append(it.catchType().map(ClassEntry::asInternalName).orElse(""));
                Stream.of(it.tryStart(), it.tryEnd(), it.handler())
                        .forEach(label -> text.append(labelPositions.get(label)).append(';'));
            }
        }
        return text.toString();
    }

    private static Object formatOperands(
            Instruction instruction, Map<Label, Integer> labelPositions) {
        return switch (instruction) {
            case LoadInstruction it -> it.slot();
            case StoreInstruction it -> it.slot();
            case IncrementInstruction it -> List.of(it.slot(), it.constant());
            case ConstantInstruction it -> formatConstant(it.constantValue());
            case FieldInstruction it -> formatMember(it.field());
            case InvokeInstruction it -> formatMember(it.method());
            case InvokeDynamicInstruction it ->
                    it.name().stringValue()
                            + it.type().stringValue()
                            + it.bootstrapArgs().stream().map(CodeDigest::formatConstant).toList();
            case BranchInstruction it -> labelPositions.getOrDefault(it.target(), -1);
            case TableSwitchInstruction it ->
                    formatCases(it.cases(), it.defaultTarget(), labelPositions);
            case LookupSwitchInstruction it ->
                    formatCases(it.cases(), it.defaultTarget(), labelPositions);
            case TypeCheckInstruction it -> it.type().asInternalName();
            case NewObjectInstruction it -> it.className().asInternalName();
            case NewReferenceArrayInstruction it -> it.componentType().asInternalName();
            case NewPrimitiveArrayInstruction it -> it.typeKind().name();
            case NewMultiArrayInstruction it -> it.arrayType().asInternalName() + it.dimensions();
            default -> "";
        };
    }

    /// Formats a class-file constant as text for hashing. Avoids `toString` on descriptors,
    /// because its format may change between JDK versions.
    private static String formatConstant(ConstantDesc constant) {
        return switch (constant) {
            case ClassDesc it -> it.descriptorString();
            case MethodTypeDesc it -> it.descriptorString();
            case DirectMethodHandleDesc it ->
                    it.owner().descriptorString() + it.methodName() + it.lookupDescriptor();
            case DynamicConstantDesc<?> it ->
                    it.constantName()
                            + it.bootstrapArgsList().stream()
                                    .map(CodeDigest::formatConstant)
                                    .toList();
            default -> constant.toString();
        };
    }

    private static String formatMember(MemberRefEntry memberRef) {
        return memberRef.owner().asInternalName()
                + "."
                + memberRef.name().stringValue()
                + memberRef.type().stringValue();
    }

    private static String formatCases(
            List<SwitchCase> cases, Label defaultTarget, Map<Label, Integer> labelPositions) {
        return cases.stream()
                        .map(it -> it.caseValue() + ":" + labelPositions.get(it.target()))
                        .toList()
                + ":"
                + labelPositions.get(defaultTarget);
    }
}
