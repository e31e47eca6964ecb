package dev.ironwright.protocols.loader;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;

import dev.ironwright.protocols.loader.internal.instrument.ExactCallRewriter;
import dev.ironwright.protocols.loader.internal.instrument.StableCollections;
import dev.ironwright.protocols.loader.internal.instrument.WrapAround;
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
import java.util.Map;

/// Rewrites a model's bytecode so that integer overflow throws an `ArithmeticException`.
///
/// Wrap-around is assumed to be intended, and is preserved, in `hashCode` and in the operands
/// of bitwise operations; see [WrapAround].
public final class ExactArithmetic {

    private static final ClassDesc MATH = ClassDesc.of("java.lang.Math");
    private static final ClassDesc EXACT = ClassDesc.of(Exact.class.getName());
    private static final String LAMBDA_OF_HASH_CODE = "lambda$hashCode$";

    private static final Map<Opcode, String> OPERATIONS =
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

    private static final Map<Opcode, String> CASTS =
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

    /// Returns the class with exact arithmetic and with [StableCollections].
    ///
    /// @param classes provides the class files of the types that the code uses; stack maps need
    ///     their common superclasses
    /// For internal use; this member is not public API.
    public static byte[] in(byte[] classFile, ClassLoader classes) {
        var hierarchy =
                ClassHierarchyResolver.ofResourceParsing(classes)
                        .orElse(ClassHierarchyResolver.defaultResolver())
                        .cached();
        var file = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
        var stableClassFile = StableCollections.in(classFile, file);
        var type = file.parse(stableClassFile);
        return type.methods().stream().anyMatch(ExactArithmetic::needsOverflowChecks)
                ? file.transformClass(type, transform())
                : stableClassFile;
    }

    /// Rewrites the class files in these folders. The build runs this for the built-in
    /// protocols. Each original is kept as a `.compiled` file, from which checkpoints compute
    /// claim hashes.
    public static void main(String[] folders) throws IOException {
        for (var folder : folders) {
            var root = new URL[] {Path.of(folder).toUri().toURL()};
            try (var classes = new URLClassLoader(root, ExactArithmetic.class.getClassLoader());
                    var files = Files.walk(Path.of(folder))) {
                for (var path : files.filter(it -> it.toString().endsWith(".class")).toList()) {
                    rewriteFile(path, classes);
                }
            }
        }
    }

    private static void rewriteFile(Path path, ClassLoader classes) throws IOException {
        var name = path.getFileName().toString();
        var originalCopy = path.resolveSibling(name.replaceFirst("class$", "compiled"));
        var oldBytes = Files.readAllBytes(path);
        if (Files.exists(originalCopy)
                && Arrays.equals(oldBytes, in(Files.readAllBytes(originalCopy), classes))) {
            return;
        }
        var newBytes = in(oldBytes, classes);
        if (Arrays.equals(oldBytes, newBytes)) {
            Files.deleteIfExists(originalCopy);
        } else {
            Files.write(originalCopy, oldBytes);
            Files.write(path, newBytes);
        }
    }

    private static ClassTransform transform() {
        return (builder, element) -> {
            if (element instanceof MethodModel method && needsOverflowChecks(method)) {
                builder.transformMethod(
                        method,
                        (methodBuilder, part) -> {
                            if (part instanceof CodeModel code) {
                                methodBuilder.withCode(out -> rewrite(code, out));
                            } else {
                                methodBuilder.with(part);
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
                && !name.startsWith(LAMBDA_OF_HASH_CODE)
                && method.code().stream()
                        .flatMap(CodeModel::elementStream)
                        .anyMatch(ExactArithmetic::mayOverflow);
    }

    private static boolean mayOverflow(CodeElement element) {
        return switch (element) {
            case IncrementInstruction _ -> true;
            case OperatorInstruction it -> OPERATIONS.containsKey(it.opcode());
            case ConvertInstruction it -> CASTS.containsKey(it.opcode());
            case InvokeInstruction it -> ExactCallRewriter.of(it).isPresent();
            case InvokeDynamicInstruction it -> ExactCallRewriter.of(it).isPresent();
            default -> false;
        };
    }

    private static void rewrite(CodeModel code, CodeBuilder out) {
        var wrapping = new WrapAround(code);
        int index = 0;
        for (var element : code) {
            if (!(element instanceof Instruction) || wrapping.isAllowedAt(index)) {
                out.with(element);
            } else {
                writeExact(element, out);
            }
            index++;
        }
    }

    private static void writeExact(CodeElement element, CodeBuilder out) {
        switch (element) {
            case IncrementInstruction it ->
                    out.iload(it.slot())
                            .loadConstant(it.constant())
                            .invokestatic(
                                    MATH, "addExact", MethodTypeDesc.of(CD_int, CD_int, CD_int))
                            .istore(it.slot());
            case OperatorInstruction it when OPERATIONS.containsKey(it.opcode()) ->
                    writeExactOperator(it, out);
            case ConvertInstruction it when CASTS.containsKey(it.opcode()) ->
                    out.invokestatic(
                            EXACT,
                            CASTS.get(it.opcode()),
                            MethodTypeDesc.of(
                                    it.toType().upperBound(), it.fromType().upperBound()));
            case InvokeInstruction it ->
                    ExactCallRewriter.of(it)
                            .ifPresentOrElse(call -> call.accept(out), () -> out.with(it));
            case InvokeDynamicInstruction it ->
                    ExactCallRewriter.of(it)
                            .ifPresentOrElse(call -> call.accept(out), () -> out.with(it));
            default -> out.with(element);
        }
    }

    private static void writeExactOperator(OperatorInstruction it, CodeBuilder out) {
        var type = it.typeKind().upperBound().equals(CD_long) ? CD_long : CD_int;
        var isUnary = it.opcode() == Opcode.INEG || it.opcode() == Opcode.LNEG;
        out.invokestatic(
                MATH,
                OPERATIONS.get(it.opcode()),
                isUnary ? MethodTypeDesc.of(type, type) : MethodTypeDesc.of(type, type, type));
    }
}
