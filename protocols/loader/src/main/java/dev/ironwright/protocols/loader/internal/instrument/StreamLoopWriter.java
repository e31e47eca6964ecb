package dev.ironwright.protocols.loader.internal.instrument;

import static java.lang.constant.ConstantDescs.CD_Collection;
import static java.lang.constant.ConstantDescs.CD_Integer;
import static java.lang.constant.ConstantDescs.CD_List;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import dev.ironwright.protocols.internal.collect.StreamLoops;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;

/// Writes the body of a static method that runs a [StreamPipeline] as a loop. It calls the same
/// functions in the same order, and has the same result.
final class StreamLoopWriter {
    private static final ClassDesc ITERATOR = ClassDesc.of("java.util.Iterator");
    private static final ClassDesc COMPARATOR = ClassDesc.of("java.util.Comparator");
    private static final ClassDesc LOOPS = ClassDesc.of(StreamLoops.class.getName());

    private final StreamPipeline pipeline;
    private final CodeBuilder out;
    private final Label next;
    private final Label end;

    // Local variables.
    private final int cursor;
    private final int element;
    private final int total;
    private final int firstFunction;

    private ClassDesc elementType;

    StreamLoopWriter(StreamPipeline pipeline, CodeBuilder out) {
        this.pipeline = pipeline;
        this.out = out;
        next = out.newLabel();
        end = out.newLabel();
        cursor = out.allocateLocal(TypeKind.LONG);
        element = out.allocateLocal(TypeKind.INT);
        total = out.allocateLocal(TypeKind.LONG);
        firstFunction = pipeline.isRange() ? 2 : 1;
        elementType = pipeline.isRange() ? CD_int : CD_Object;
    }

    void write() {
        var terminal = pipeline.calls().getLast().name().stringValue();
        for (int i = firstFunction; i < pipeline.loopType().parameterCount(); i++) {
            out.aload(i)
                    .invokestatic(
                            ClassDesc.of("java.util.Objects"),
                            "requireNonNull",
                            MethodTypeDesc.of(CD_Object, CD_Object))
                    .pop();
        }
        switch (terminal) {
            case "toList" -> out.aconst_null().astore(total);
            case "min", "max" -> out.getstatic(LOOPS, "NO_ELEMENT", CD_Object).astore(total);
            case "count" -> out.lconst_0().lstore(total);
            default -> out.iconst_0().istore(total);
        }
        if (pipeline.isRange()) {
            writeRangeHead();
        } else {
            writeFallback();
            writeIteratorHead();
        }
        int function = firstFunction;
        for (var call : pipeline.operations()) {
            if (StreamPipeline.takesFunction(call)
                    && !call.typeSymbol().parameterType(0).equals(COMPARATOR)) {
                writeFunctionCall(call, function++);
            } else if (call.name().equalsString("boxed")) {
                out.iload(element)
                        .invokestatic(CD_Integer, "valueOf", MethodTypeDesc.of(CD_Integer, CD_int))
                        .astore(element);
                elementType = CD_Object;
            }
        }
        writeTerminal(terminal);
    }

    /// Other collections keep the pipeline. The claim caches, for example, observe their streams.
    private void writeFallback() {
        var supported = out.newLabel();
        out.aload(0)
                .invokestatic(LOOPS, "supports", MethodTypeDesc.of(CD_boolean, CD_Collection))
                .ifne(supported);
        out.aload(0)
                .invokeinterface(CD_Collection, "stream", MethodTypeDesc.of(StreamPipeline.STREAM));
        int function = firstFunction;
        for (var call : pipeline.operations()) {
            if (StreamPipeline.takesFunction(call)) {
                out.aload(function++);
            }
            out.with(call);
        }
        out.return_(TypeKind.from(pipeline.loopType().returnType())).labelBinding(supported);
    }

    private void writeRangeHead() {
        boolean isClosed = pipeline.calls().getFirst().name().equalsString("rangeClosed");
        out.iload(0).i2l().lstore(cursor).labelBinding(next);
        out.lload(cursor).iload(1).i2l().lcmp().branch(isClosed ? Opcode.IFGT : Opcode.IFGE, end);
        out.lload(cursor).l2i().istore(element);
        out.lload(cursor).lconst_1().ladd().lstore(cursor);
    }

    private void writeIteratorHead() {
        out.aload(0).invokeinterface(CD_Collection, "iterator", MethodTypeDesc.of(ITERATOR));
        out.astore(cursor).labelBinding(next);
        out.aload(cursor)
                .invokeinterface(ITERATOR, "hasNext", MethodTypeDesc.of(CD_boolean))
                .ifeq(end);
        out.aload(cursor)
                .invokeinterface(ITERATOR, "next", MethodTypeDesc.of(CD_Object))
                .astore(element);
    }

    private void writeFunctionCall(InvokeInstruction call, int function) {
        var functionType = call.typeSymbol().parameterType(0);
        out.aload(function).loadLocal(TypeKind.from(elementType), element);
        if (call.name().stringValue().startsWith("map")) {
            boolean toInt = call.typeSymbol().returnType().equals(StreamPipeline.INT_STREAM);
            var resultType = toInt ? CD_int : CD_Object;
            out.invokeinterface(
                    functionType,
                    toInt ? "applyAsInt" : "apply",
                    MethodTypeDesc.of(resultType, elementType));
            elementType = resultType;
            out.storeLocal(TypeKind.from(elementType), element);
        } else {
            out.invokeinterface(functionType, "test", MethodTypeDesc.of(CD_boolean, elementType));
            out.branch(call.name().equalsString("allMatch") ? Opcode.IFNE : Opcode.IFEQ, next);
        }
    }

    /// Handles an element that has passed all tests, and then the end of the source.
    private void writeTerminal(String name) {
        switch (name) {
            case "anyMatch" -> out.iconst_1().ireturn().labelBinding(end).iconst_0().ireturn();
            case "allMatch", "noneMatch" ->
                    out.iconst_0().ireturn().labelBinding(end).iconst_1().ireturn();
            case "findFirst", "findAny" -> {
                var optional = pipeline.loopType().returnType();
                out.loadLocal(TypeKind.from(elementType), element);
                out.invokestatic(optional, "of", MethodTypeDesc.of(optional, elementType))
                        .areturn();
                out.labelBinding(end)
                        .invokestatic(optional, "empty", MethodTypeDesc.of(optional))
                        .areturn();
            }
            case "count" -> {
                out.lload(total).lconst_1().ladd().lstore(total).goto_(next);
                out.labelBinding(end).lload(total).lreturn();
            }
            case "min", "max" -> {
                out.aload(total).aload(element).aload(pipeline.loopType().parameterCount() - 1);
                out.invokestatic(
                        LOOPS,
                        name,
                        MethodTypeDesc.of(CD_Object, CD_Object, CD_Object, COMPARATOR));
                out.astore(total).goto_(next).labelBinding(end).aload(total);
                out.invokestatic(
                                LOOPS,
                                "toOptional",
                                MethodTypeDesc.of(pipeline.loopType().returnType(), CD_Object))
                        .areturn();
            }
            case "sum" -> {
                out.iload(total).iload(element);
                out.invokestatic(
                        ClassDesc.of("java.lang.Math"),
                        "addExact",
                        MethodTypeDesc.of(CD_int, CD_int, CD_int));
                out.istore(total).goto_(next).labelBinding(end).iload(total).ireturn();
            }
            case "toList" -> {
                out.aload(total)
                        .aload(element)
                        .invokestatic(LOOPS, "add", MethodTypeDesc.of(CD_List, CD_List, CD_Object));
                out.astore(total).goto_(next).labelBinding(end).aload(total);
                out.invokestatic(LOOPS, "toList", MethodTypeDesc.of(CD_List, CD_List)).areturn();
            }
            default -> throw new IllegalArgumentException(name);
        }
    }
}
