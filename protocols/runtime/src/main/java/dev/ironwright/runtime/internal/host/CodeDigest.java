package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.internal.io.TextDigest;
import dev.ironwright.runtime.internal.machine.MachineLoader;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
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
///
/// The model's classes count in full, and of an application's only the [ReachableCode].
public final class CodeDigest {

    /// These declare parameters, which are compared separately, contain the digest itself, or
    /// configure only the Redis listener, or the timers and the clock, which are journaled.
    private static final Set<String> EXCLUDED_ROOT_METHODS =
            Set.of(
                    "<clinit>",
                    "tuningParameters",
                    "timers",
                    "clockEpoch",
                    "limitsClockSkew",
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
                    return MachineLoader.bindingOf(type)
                            .map(it -> TextDigest.of(of(type, it.classes()) + it.fingerprint()))
                            .orElseGet(() -> of(type, List.of()));
                }
            };

    private static final ClassValue<String> WHOLE_CLASS_DIGESTS =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> type) {
                    return ofWholeClasses(type);
                }
            };

    private final String rootClassName;
    private final DigestedClasses classes;
    private final Refactorings refactorings;
    private final Set<String> memberDescriptions = new TreeSet<>();
    private final List<String> applicationClasses = new ArrayList<>();

    private CodeDigest(Class<?> serverClass, List<Class<?>> applicationRoots) {
        rootClassName = DigestedClasses.nameOf(serverClass);
        classes = new DigestedClasses(serverClass, applicationRoots);
        refactorings = Refactorings.of(serverClass);
    }

    public static String of(Class<?> serverClass) {
        return DIGESTS_BY_CLASS.get(serverClass);
    }

    /// Returns a digest that also covers an application's state machine and the types of its
    /// commands and replies, with their sealed cases and components. The result is not cached.
    ///
    /// @throws IllegalArgumentException if the class file of an application's root is unavailable
    public static String of(Class<?> serverClass, List<Class<?>> applicationRoots) {
        var digest = new CodeDigest(serverClass, applicationRoots);
        var modelClasses = digest.addWholeClasses(digest.rootClassName, false);
        applicationRoots.forEach(digest::addApplicationRoot);
        var reachable = new ReachableCode(digest.classes, modelClasses, digest.applicationClasses);
        reachable.methods().forEach(digest::addMethod);
        for (var type : reachable.types()) {
            var providers = digest.classes.providersOf(type);
            if (!providers.isEmpty()) {
                var name = DigestedClasses.nameOf(type);
                digest.memberDescriptions.add(name + " " + String.join(" ", providers));
            }
        }
        return digest.hash();
    }

    /// Returns the digest that earlier releases stored, in which an application's classes count
    /// in full. If all their methods are reachable, it equals [#of(Class)].
    public static String ofWholeClasses(Class<?> serverClass) {
        var digest = new CodeDigest(serverClass, List.of());
        var _ = digest.addWholeClasses(digest.rootClassName, true);
        return digest.hash();
    }

    /// Returns whether a stored or declared digest, of any release, identifies this code.
    public static boolean identifies(String digest, HostCode code) {
        var current = code.codeDigest();
        return digest.equals(current)
                || (current.equals(of(code.getClass()))
                        && digest.equals(WHOLE_CLASS_DIGESTS.get(code.getClass())));
    }

    /// Returns the descriptions of the model's methods, from which [Refactorings] are recorded.
    static Set<String> describeModel(Class<?> serverClass) {
        var digest = new CodeDigest(serverClass, List.of());
        var _ = digest.addWholeClasses(digest.rootClassName, false);
        return digest.memberDescriptions;
    }

    private String hash() {
        return TextDigest.of(String.join("\n", refactorings.undoIn(memberDescriptions)));
    }

    private void addApplicationRoot(Class<?> root) {
        if (root.isArray()) {
            addApplicationRoot(root.componentType());
            return;
        }
        // A lambda has no class file. Its body is somewhere in its nest.
        var name = DigestedClasses.nameOf(root.isHidden() ? root.getNestHost() : root);
        if (!root.isPrimitive() && !classes.omits(name) && classes.find(name).isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot read the class file of %s; compile it to a folder or a jar"
                            .formatted(root.getName()));
        }
        if (root.isHidden()) {
            var _ = addWholeClasses(name, true);
        }
        memberDescriptions.add("root " + applicationClasses.size() + " " + name);
        applicationClasses.add(name);
    }

    /// Adds a class and all that it names, and returns their names.
    private Set<String> addWholeClasses(String root, boolean followsProviders) {
        var names = new HashSet<String>();
        for (var type : classes.closureOf(List.of(root), followsProviders)) {
            var name = DigestedClasses.nameOf(type);
            names.add(name);
            type.methods().forEach(this::addMethod);
            var providers = classes.providersOf(type);
            if (!providers.isEmpty()) {
                memberDescriptions.add(name + " " + providers.getFirst());
                applicationClasses.add(providers.getFirst());
            }
        }
        return names;
    }

    private void addMethod(MethodModel method) {
        var owner = method.parent().orElseThrow();
        var name = method.methodName().stringValue();
        var code = method.code();
        boolean isAddition = NodeAdditions.includes(method) || OperatorMethods.includes(method);
        if (code.isPresent() && !isExcluded(owner, name) && !isAddition) {
            var elements =
                    code.get()
                            .elementStream()
                            .filter(it -> !NodeAdditions.isLibraryCall(it))
                            .toList();
            var bytecode = formatBytecode(withoutTimerGuards(name, elements));
            memberDescriptions.add(
                    DigestedClasses.nameOf(owner)
                            + "."
                            + name
                            + method.methodType().stringValue()
                            + bytecode);
        }
    }

    private boolean isExcluded(ClassModel classModel, String methodName) {
        if (EXCLUDED_ADAPTER_METHODS.contains(methodName)) {
            return DigestedClasses.supertypesOf(classModel).stream()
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

    private static String formatBytecode(List<CodeElement> code) {
        var codeElements = SharingCalls.removeFrom(code);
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
