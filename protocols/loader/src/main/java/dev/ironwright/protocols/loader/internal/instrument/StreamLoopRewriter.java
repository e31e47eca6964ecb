package dev.ironwright.protocols.loader.internal.instrument;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NopInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Replaces each [StreamPipeline] of a class by a call of a generated loop. No analysis sees this
/// rewriting.
///
/// The pipeline's calls are deleted, so its source and functions stay on the operand stack as the
/// loop's arguments. Each loop has its own type profile, which lets the JIT compiler inline them.
final class StreamLoopRewriter {
    private final ClassModel type;
    private final StreamMethodInliner inliner;
    private int loopCount;

    /// The deleted calls of `stream()` in the current method, by their positions.
    private final Map<Integer, InvokeInstruction> deletedSources = new HashMap<>();

    private StreamLoopRewriter(ClassModel type, Function<String, Optional<ClassModel>> classes) {
        this.type = type;
        inliner = new StreamMethodInliner(type, classes);
    }

    /// Returns the rewritten class, or the same bytes if it has no pipeline.
    ///
    /// @param classFiles finds another class, with its overflow checks, by its internal name
    static byte[] rewrite(
            byte[] classFile, ClassLoader loader, Function<String, Optional<byte[]>> classFiles) {
        var resolver =
                ClassHierarchyResolver.ofResourceParsing(loader)
                        .orElse(ClassHierarchyResolver.defaultResolver())
                        .cached();
        var file = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
        var type = file.parse(classFile);
        if (!usesStreams(type)) {
            return classFile;
        }
        var rewriter =
                new StreamLoopRewriter(type, name -> classFiles.apply(name).map(file::parse));
        try {
            var rewritten = file.transformClass(type, rewriter::copyOrRewrite);
            return rewriter.loopCount == 0 ? classFile : rewritten;
        } catch (IllegalArgumentException _) {
            return classFile; // A method would be too large, or a class that it names is missing.
        }
    }

    private static boolean usesStreams(ClassModel type) {
        for (var entry : type.constantPool()) {
            if (entry instanceof Utf8Entry text
                    && (text.equalsString("java/util/stream/Stream")
                            || text.equalsString("java/util/stream/IntStream"))) {
                return true;
            }
        }
        return false;
    }

    private void copyOrRewrite(ClassBuilder out, ClassElement element) {
        if (element instanceof MethodModel method
                && method.code().orElse(null) instanceof CodeAttribute original) {
            var code = withInlinedCalls(original);
            if (replacePipelines(code, out)) {
                out.transformMethod(
                        method,
                        (copy, part) -> {
                            if (part instanceof CodeModel) {
                                copy.withCode(body -> write(code, body));
                            } else {
                                copy.with(part);
                            }
                        });
                return;
            }
        }
        out.with(element);
    }

    private void write(List<CodeElement> code, CodeBuilder out) {
        for (int i = 0; i < code.size(); i++) {
            var source = deletedSources.get(i);
            if (source != null) {
                // A null collection must still fail here, with the JVM's message.
                var isPresent = out.newLabel();
                out.dup().ifnonnull(isPresent).dup().with(source).pop().labelBinding(isPresent);
            }
            out.with(code.get(i));
        }
    }

    private List<CodeElement> withInlinedCalls(CodeAttribute original) {
        var code = new ArrayList<CodeElement>();
        LineNumber line = null;
        for (var element : original) {
            line = element instanceof LineNumber number ? number : line;
            var body =
                    element instanceof InvokeInstruction call
                            ? inliner.inline(call, original.maxLocals())
                            : Optional.<List<CodeElement>>empty();
            code.addAll(body.orElse(List.of(element)));
            if (body.isPresent() && line != null) {
                code.add(line);
            }
        }
        return code;
    }

    /// Adds the loops of a method to the class, and returns true if there are any.
    private boolean replacePipelines(List<CodeElement> code, ClassBuilder out) {
        int earlierLoopCount = loopCount;
        deletedSources.clear();
        for (int i = 0; i < code.size(); i++) {
            StreamPipeline.startingAt(code, i).ifPresent(pipeline -> replace(pipeline, code, out));
        }
        return loopCount > earlierLoopCount;
    }

    private void replace(StreamPipeline pipeline, List<CodeElement> code, ClassBuilder out) {
        var name = "lambda$stream-loop$" + loopCount++;
        var loopType = pipeline.loopType();
        int last = pipeline.indexes().getLast();
        var line =
                code.subList(0, last).reversed().stream()
                        .filter(LineNumber.class::isInstance)
                        .findFirst();
        out.withMethodBody(
                name,
                loopType,
                ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                body -> {
                    line.ifPresent(body::with);
                    new StreamLoopWriter(pipeline, body).write();
                });
        var owner = type.thisClass().asSymbol();
        var loop =
                type.flags().has(AccessFlag.INTERFACE)
                        ? out.constantPool().interfaceMethodRefEntry(owner, name, loopType)
                        : out.constantPool().methodRefEntry(owner, name, loopType);
        pipeline.indexes().forEach(index -> code.set(index, NopInstruction.of()));
        if (!pipeline.isRange()) {
            deletedSources.put(pipeline.indexes().getFirst(), pipeline.calls().getFirst());
        }
        code.set(last, InvokeInstruction.of(Opcode.INVOKESTATIC, loop));
    }
}
