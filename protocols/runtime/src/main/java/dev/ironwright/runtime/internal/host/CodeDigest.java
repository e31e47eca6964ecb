package dev.ironwright.runtime.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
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
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Hashes the bytecode that a protocol can reach, including service providers such as a custom
/// state machine. Debug information and the layout of the constant pool do not count.
public final class CodeDigest {

    private static final List<String> LIBRARIES =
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

    private static final ClassValue<String> DIGESTS =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> type) {
                    try {
                        return new CodeDigest(type).compute();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    private final Class<?> root;
    private final String rootName;
    private final ArrayDeque<String> classesToVisit = new ArrayDeque<>();
    private final Set<String> members = new TreeSet<>();

    private CodeDigest(Class<?> root) {
        this.root = root;
        rootName = root.getName().replace('.', '/');
    }

    public static String of(Class<?> root) {
        return DIGESTS.get(root);
    }

    static String hash(String text) {
        try {
            var sum = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(sum, 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JDK", e);
        }
    }

    private String compute() throws IOException {
        var parser =
                ClassFile.of(
                        ClassFile.DebugElementsOption.DROP_DEBUG,
                        ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
        var supportPackage = root.getPackageName().replace('.', '/') + "/runtime/";
        var visitedClasses = new HashSet<String>();
        classesToVisit.add(rootName);
        while (!classesToVisit.isEmpty()) {
            var name = classesToVisit.remove();
            if (visitedClasses.add(name)
                    && !name.startsWith(supportPackage)
                    && LIBRARIES.stream().noneMatch(name::startsWith)) {
                var bytes = resource(name + ".class");
                if (bytes.length > 0) {
                    add(name, parser.parse(bytes));
                }
            }
        }
        return hash(String.join("\n", members));
    }

    private byte[] resource(String name) throws IOException {
        try (var in = root.getResourceAsStream("/" + name)) {
            return in == null ? new byte[0] : in.readAllBytes();
        }
    }

    private void add(String name, ClassModel type) throws IOException {
        for (var entry : type.constantPool()) {
            if (entry instanceof ClassEntry other) {
                classesToVisit.add(other.asInternalName());
            }
        }
        if (type.flags().has(AccessFlag.INTERFACE)) {
            new String(resource("META-INF/services/" + name.replace('/', '.')), UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip().replace('.', '/'))
                    .filter(line -> !line.isEmpty())
                    .findFirst()
                    .ifPresent(provider -> {
                        members.add(name + " " + provider);
                        classesToVisit.add(provider);
                    });
        }
        for (var method : type.methods()) {
            var id = name + "." + method.methodName().stringValue();
            // Parameter declarations are compared separately.
            if (!id.equals(rootName + ".<clinit>") && !id.equals(rootName + ".tuningParameters")) {
                method.code()
                        .ifPresent(code ->
                                members.add(
                                        id
                                                + method.methodType().stringValue()
                                                + describe(code.elementList())));
            }
        }
    }

    private static String describe(List<CodeElement> code) {
        var labels = new HashMap<Label, Integer>();
        int index = 0;
        for (var element : code) {
            if (element instanceof LabelTarget target) {
                labels.put(target.label(), index);
            } else if (element instanceof Instruction) {
                index++;
            }
        }
        var text = new StringBuilder();
        for (var element : code) {
            if (element instanceof Instruction it) {
                text.append(it.opcode().name().replace("_W", "")).append(' ');
                text.append(formatOperands(it, labels)).append(';');
            } else if (element instanceof ExceptionCatch it) {
                text.append(it.catchType().map(ClassEntry::asInternalName).orElse(""));
                Stream.of(it.tryStart(), it.tryEnd(), it.handler())
                        .forEach(label -> text.append(labels.get(label)).append(';'));
            }
        }
        return text.toString();
    }

    private static Object formatOperands(Instruction instruction, Map<Label, Integer> labels) {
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
            case BranchInstruction it -> labels.getOrDefault(it.target(), -1);
            case TableSwitchInstruction it -> formatCases(it.cases(), it.defaultTarget(), labels);
            case LookupSwitchInstruction it -> formatCases(it.cases(), it.defaultTarget(), labels);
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

    private static String formatMember(MemberRefEntry it) {
        return it.owner().asInternalName()
                + "."
                + it.name().stringValue()
                + it.type().stringValue();
    }

    private static String formatCases(
            List<SwitchCase> cases, Label defaultTarget, Map<Label, Integer> labels) {
        return cases.stream().map(it -> it.caseValue() + ":" + labels.get(it.target())).toList()
                + ":"
                + labels.get(defaultTarget);
    }
}
