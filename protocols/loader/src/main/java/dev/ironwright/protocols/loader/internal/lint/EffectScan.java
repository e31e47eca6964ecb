package dev.ironwright.protocols.loader.internal.lint;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds code that may have an effect outside the model, in the class files that javac wrote.
///
/// [Impurity] lists common errors, whereas this scan accepts only the libraries that it knows. It
/// reads all methods, because a scenario's paths can call some that no step does.
public final class EffectScan {

    /// The classes whose members only compute values, apart from [#EFFECTFUL_MEMBERS].
    private static final Pattern PURE_CLASSES =
            Pattern.compile(
                    String.join(
                            "|",
                            "\\[.*",
                            "java/lang/(Object|Record|Enum|String|StringBuilder|CharSequence)",
                            "java/lang/(Boolean|Byte|Short|Character|Integer|Long|Float|Double)",
                            "java/lang/(Number|Math|StrictMath|Comparable|Iterable|Runnable)",
                            "java/lang/(Throwable|\\w*Exception|\\w*Error|annotation/Annotation)",
                            "java/io/Serializable|java/lang/invoke/SerializedLambda",
                            "java/nio/(ByteBuffer|charset/(Standard)?Charsets?)",
                            "java/time/(Duration|Instant)",
                            "java/(math|util/function|util/stream|util/regex)/[\\w$]+",
                            "java/util/\\w*(Collection|List|Set|Map|Queue|Deque|Iterator)(\\$\\w+)?",
                            "java/util/(Arrays|Collections|Comparator|Objects|Optional\\w*|Stack)",
                            "java/util/(StringJoiner|Locale|UUID|HexFormat|Base64(\\$\\w+)?)",
                            "java/util/\\w*(Exception|SummaryStatistics)",
                            "com/google/common/(collect|graph|hash|math|primitives)/[\\w$]+",
                            "com/google/common/base/(Preconditions|Verify|Strings|Joiner|Splitter)",
                            "org/pcollections/[\\w$]+",
                            "dev/ironwright/protocols/((grading|history)/)?[\\w$]+"));

    private static final Pattern EFFECTFUL_MEMBERS =
            Pattern.compile(
                    "java/lang/(Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean)"
                            + "|.*(Math\\.random|\\.randomUUID|Instant\\.now|Locale\\.setDefault)"
                            + "|.*(Collections\\.shuffle|\\.goodFastHash)|.*\\.printStackTrace");

    private static final Pattern PURE_MEMBERS =
            Pattern.compile(
                    "java/lang/System\\.(arraycopy|lineSeparator)"
                            + "|java/lang/Class\\.(desiredAssertionStatus|get(Simple)?Name|cast"
                            + "|isInstance|isAssignableFrom|getEnumConstants)");

    /// A use of a class or member.
    ///
    /// @param className the binary name of the class that contains the use
    /// @param line 0 if the use is not in a method
    public record Use(String className, int line, String member) {}

    private final Map<String, byte[]> classFiles;

    private EffectScan(Map<String, byte[]> classFiles) {
        this.classFiles = classFiles;
    }

    /// Returns the first use of anything that is not known to be pure. Loads no class.
    ///
    /// @param classFiles by binary name; they must take precedence over libraries when loaded
    public static Optional<Use> findFirst(Map<String, byte[]> classFiles) {
        var scan = new EffectScan(classFiles);
        return new TreeMap<>(classFiles)
                .entrySet().stream()
                        .flatMap(
                                it -> scan.usesIn(it.getKey(), ClassFile.of().parse(it.getValue())))
                        .findFirst();
    }

    private Stream<Use> usesIn(String className, ClassModel type) {
        // A call of an inherited method names the subclass.
        var supertypes =
                Stream.concat(type.superclass().stream(), type.interfaces().stream())
                        .filter(it -> !isPureClass(it.asInternalName()))
                        .map(it -> new Use(className, 0, it.asSymbol().displayName()));
        return Stream.concat(
                type.methods().stream().flatMap(it -> firstUseIn(className, it).stream()),
                supertypes);
    }

    private Optional<Use> firstUseIn(String className, MethodModel method) {
        if (method.methodName().equalsString("main")
                && method.methodType().stringValue().endsWith(")V")) {
            return Optional.empty(); // Only the model could call it, which counts as a use.
        }
        int line = 0;
        for (var element : method.code().map(it -> it.elementList()).orElse(List.of())) {
            if (element instanceof LineNumber number) {
                line = number.line();
            }
            var member = membersOf(element).filter(it -> !isPure(it)).findFirst();
            if (member.isPresent()) {
                return Optional.of(new Use(className, line, describe(member.get())));
            }
        }
        return Optional.empty();
    }

    private static Stream<MemberRefEntry> membersOf(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call -> Stream.of(call.method());
            case FieldInstruction access -> Stream.of(access.field());
            case InvokeDynamicInstruction call ->
                    call.invokedynamic().bootstrap().arguments().stream()
                            .filter(MethodHandleEntry.class::isInstance)
                            .map(it -> ((MethodHandleEntry) it).reference());
            default -> Stream.of();
        };
    }

    private boolean isPure(MemberRefEntry member) {
        var owner = member.owner().asInternalName();
        var name = owner + "." + member.name().stringValue();
        if (member.name().equalsString("main") && member.type().stringValue().endsWith(")V")) {
            return false;
        }
        return PURE_MEMBERS.matcher(name).matches()
                || isPureClass(owner) && !EFFECTFUL_MEMBERS.matcher(name).matches();
    }

    private boolean isPureClass(String internalName) {
        return classFiles.containsKey(internalName.replace('/', '.'))
                || PURE_CLASSES.matcher(internalName).matches();
    }

    private static String describe(MemberRefEntry member) {
        var owner = member.owner().asSymbol().displayName();
        return member.name().equalsString("<init>")
                ? "new " + owner
                : owner + "." + member.name().stringValue();
    }
}
