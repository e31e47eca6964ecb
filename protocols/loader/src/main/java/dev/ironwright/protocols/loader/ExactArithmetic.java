package dev.ironwright.protocols.loader;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.IdentityUses;
import dev.ironwright.protocols.loader.internal.instrument.CopyCallRewriter;
import dev.ironwright.protocols.loader.internal.instrument.ExactCallRewriter;
import dev.ironwright.protocols.loader.internal.instrument.StableCollectionRewriter;
import dev.ironwright.protocols.loader.internal.instrument.ValueSemantics;
import dev.ironwright.protocols.loader.internal.instrument.WrapAroundAnalysis;
import dev.ironwright.protocols.model.Exact;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Rewrites a model's bytecode so that integer overflow throws an `ArithmeticException`.
///
/// Wrap-around is assumed to be intended, and is preserved, in `hashCode` and in the operands
/// of bitwise operations; see [WrapAroundAnalysis].
public final class ExactArithmetic {

    private static final ClassDesc MATH_CLASS = ClassDesc.of("java.lang.Math");
    private static final ClassDesc EXACT_CLASS = ClassDesc.of(Exact.class.getName());
    private static final String HASH_CODE_LAMBDA_PREFIX = "lambda$hashCode$";

    private static final Map<Opcode, String> EXACT_METHOD_BY_OPCODE =
            Map.ofEntries(
                    Map.entry(Opcode.IADD, "addExact"),
                    Map.entry(Opcode.LADD, "addExact"),
                    Map.entry(Opcode.ISUB, "subtractExact"),
                    Map.entry(Opcode.LSUB, "subtractExact"),
                    Map.entry(Opcode.IMUL, "multiplyExact"),
                    Map.entry(Opcode.LMUL, "multiplyExact"),
                    Map.entry(Opcode.IDIV, "divideExact"),
                    Map.entry(Opcode.LDIV, "divideExact"),
                    Map.entry(Opcode.INEG, "negateExact"),
                    Map.entry(Opcode.LNEG, "negateExact"));

    private static final Map<Opcode, String> CAST_METHOD_BY_OPCODE =
            Map.of(
                    Opcode.L2I, "toInt",
                    Opcode.F2I, "toInt",
                    Opcode.D2I, "toInt",
                    Opcode.F2L, "toLong",
                    Opcode.D2L, "toLong",
                    Opcode.I2B, "toByte",
                    Opcode.I2S, "toShort",
                    Opcode.I2C, "toChar");

    private ExactArithmetic() {}

    /// Returns the class with exact arithmetic, [StableCollectionRewriter] and [ValueSemantics].
    ///
    /// @param classLoader provides the class files of the types that the code uses; stack maps need
    ///     their common superclasses
    /// For internal use; this member is not public API.
    public static byte[] in(byte[] classFile, ClassLoader classLoader) {
        return rewriteClass(classFile, classLoader, true);
    }

    private static byte[] rewriteClass(
            byte[] classFile, ClassLoader classLoader, boolean appliesValueSemantics) {
        var hierarchyResolver =
                ClassHierarchyResolver.ofResourceParsing(classLoader)
                        .orElse(ClassHierarchyResolver.defaultResolver())
                        .cached();
        var classFileContext =
                ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchyResolver));
        var stabilizedBytes =
                StableCollectionRewriter.rewrite(
                        appliesValueSemantics
                                ? ValueSemantics.in(classFile, classFileContext, classLoader)
                                : classFile,
                        classFileContext);
        var classModel = classFileContext.parse(stabilizedBytes);
        return classModel.methods().stream().anyMatch(ExactArithmetic::needsOverflowChecks)
                ? classFileContext.transformClass(classModel, overflowCheckTransform())
                : stabilizedBytes;
    }

    /// Rewrites the class files in these folders. The build runs this for the built-in
    /// protocols. Each original is kept as a `.compiled` file, from which checkpoints compute
    /// claim hashes.
    public static void main(String[] folders) throws IOException {
        for (var folder : folders) {
            var classPathUrls = new URL[] {Path.of(folder).toUri().toURL()};
            try (var classLoader =
                            new URLClassLoader(
                                    classPathUrls, ExactArithmetic.class.getClassLoader());
                    var files = Files.walk(Path.of(folder))) {
                var paths = files.filter(file -> file.toString().endsWith(".class")).toList();
                // Registering constants that nothing compares would needlessly change the code
                // digests of checkpoints.
                boolean usesIdentity = usesIdentity(paths, classLoader);
                var copyCallRewriter =
                        new CopyCallRewriter(
                                name -> ClassFiles.read(classLoader, name),
                                name -> Files.exists(Path.of(folder, name + ".class")));
                for (var path : paths) {
                    rewriteFile(
                            path,
                            bytes ->
                                    rewriteClass(
                                            copyCallRewriter.rewrite(bytes),
                                            classLoader,
                                            usesIdentity));
                }
            }
        }
    }

    private static boolean usesIdentity(List<Path> classFiles, ClassLoader classLoader)
            throws IOException {
        for (var path : classFiles) {
            var original = Files.exists(originalCopyOf(path)) ? originalCopyOf(path) : path;
            if (IdentityUses.areIn(ClassFile.of().parse(original), classLoader)
                    || IdentityUses.areIn(ClassFile.of().parse(path), classLoader)) {
                return true;
            }
        }
        return false;
    }

    private static Path originalCopyOf(Path classFile) {
        return classFile.resolveSibling(
                classFile.getFileName().toString().replaceFirst("class$", "compiled"));
    }

    private static void rewriteFile(Path path, UnaryOperator<byte[]> rewriter) throws IOException {
        var originalCopy = originalCopyOf(path);
        var oldBytes = Files.readAllBytes(path);
        if (Files.exists(originalCopy)
                && Arrays.equals(oldBytes, rewriter.apply(Files.readAllBytes(originalCopy)))) {
            return;
        }
        var newBytes = rewriter.apply(oldBytes);
        if (Arrays.equals(oldBytes, newBytes)) {
            Files.deleteIfExists(originalCopy);
        } else {
            Files.write(originalCopy, oldBytes);
            Files.write(path, newBytes);
        }
    }

    private static ClassTransform overflowCheckTransform() {
        return (builder, element) -> {
            if (element instanceof MethodModel method && needsOverflowChecks(method)) {
                builder.transformMethod(
                        method,
                        (methodBuilder, methodElement) -> {
                            if (methodElement instanceof CodeModel code) {
                                methodBuilder.withCode(
                                        codeBuilder -> rewriteCode(code, codeBuilder));
                            } else {
                                methodBuilder.with(methodElement);
                            }
                        });
            } else {
                builder.with(element);
            }
        };
    }

    private static boolean needsOverflowChecks(MethodModel method) {
        var name = method.methodName().stringValue();
        return !name.equals("hashCode")
                && !name.startsWith(HASH_CODE_LAMBDA_PREFIX)
                && method.code().stream()
                        .flatMap(CodeModel::elementStream)
                        .anyMatch(ExactArithmetic::mayOverflow);
    }

    private static boolean mayOverflow(CodeElement element) {
        return switch (element) {
            case IncrementInstruction _ -> true;
            case OperatorInstruction instruction ->
                    EXACT_METHOD_BY_OPCODE.containsKey(instruction.opcode());
            case ConvertInstruction instruction ->
                    CAST_METHOD_BY_OPCODE.containsKey(instruction.opcode());
            case InvokeInstruction instruction ->
                    ExactCallRewriter.exactCallEmitter(instruction).isPresent();
            case InvokeDynamicInstruction instruction ->
                    ExactCallRewriter.exactCallEmitter(instruction).isPresent();
            default -> false;
        };
    }

    private static void rewriteCode(CodeModel code, CodeBuilder codeBuilder) {
        var wrapAround = new WrapAroundAnalysis(code);
        int elementIndex = 0;
        for (var element : code) {
            if (!(element instanceof Instruction) || wrapAround.allowsWrapAroundAt(elementIndex)) {
                codeBuilder.with(element);
            } else {
                writeExactInstruction(element, codeBuilder);
            }
            elementIndex++;
        }
    }

    private static void writeExactInstruction(CodeElement element, CodeBuilder codeBuilder) {
        switch (element) {
            case IncrementInstruction instruction ->
                    codeBuilder
                            .iload(instruction.slot())
                            .loadConstant(instruction.constant())
                            .invokestatic(
                                    MATH_CLASS,
                                    "addExact",
                                    MethodTypeDesc.of(CD_int, CD_int, CD_int))
                            .istore(instruction.slot());
            case OperatorInstruction instruction
                    when EXACT_METHOD_BY_OPCODE.containsKey(instruction.opcode()) ->
                    writeExactOperator(instruction, codeBuilder);
            case ConvertInstruction instruction
                    when CAST_METHOD_BY_OPCODE.containsKey(instruction.opcode()) ->
                    codeBuilder.invokestatic(
                            EXACT_CLASS,
                            CAST_METHOD_BY_OPCODE.get(instruction.opcode()),
                            MethodTypeDesc.of(
                                    instruction.toType().upperBound(),
                                    instruction.fromType().upperBound()));
            case InvokeInstruction instruction ->
                    ExactCallRewriter.exactCallEmitter(instruction)
                            .ifPresentOrElse(
                                    exactCallWriter -> exactCallWriter.accept(codeBuilder),
                                    () -> codeBuilder.with(instruction));
            case InvokeDynamicInstruction instruction ->
                    ExactCallRewriter.exactCallEmitter(instruction)
                            .ifPresentOrElse(
                                    exactCallWriter -> exactCallWriter.accept(codeBuilder),
                                    () -> codeBuilder.with(instruction));
            default -> codeBuilder.with(element);
        }
    }

    private static void writeExactOperator(
            OperatorInstruction instruction, CodeBuilder codeBuilder) {
        var operandType = instruction.typeKind().upperBound().equals(CD_long) ? CD_long : CD_int;
        var isUnary = instruction.opcode() == Opcode.INEG || instruction.opcode() == Opcode.LNEG;
        codeBuilder.invokestatic(
                MATH_CLASS,
                EXACT_METHOD_BY_OPCODE.get(instruction.opcode()),
                isUnary
                        ? MethodTypeDesc.of(operandType, operandType)
                        : MethodTypeDesc.of(operandType, operandType, operandType));
    }
}
