package dev.ironwright.protocols.loader.internal.instrument;

import static java.lang.constant.ConstantDescs.CD_Collection;
import static java.lang.constant.ConstantDescs.CD_List;
import static java.lang.constant.ConstantDescs.CD_Set;
import static java.lang.constant.ConstantDescs.CD_int;

import dev.ironwright.protocols.internal.bytecode.ValueUse;
import dev.ironwright.protocols.model.Exact;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A sequential stream pipeline in straight-line code, of the kind that can run as a loop.
///
/// @param indexes the positions of the calls in the code
/// @param calls the source, the intermediate operations and the terminal operation
record StreamPipeline(List<Integer> indexes, List<InvokeInstruction> calls) {
    static final ClassDesc STREAM = ClassDesc.of("java.util.stream.Stream");
    static final ClassDesc INT_STREAM = ClassDesc.of("java.util.stream.IntStream");

    private static final Set<ClassDesc> COLLECTIONS = Set.of(CD_List, CD_Set, CD_Collection);
    private static final Set<String> STAGES =
            Set.of("filter", "map", "mapToInt", "mapToObj", "boxed");
    private static final Set<String> TERMINALS =
            Set.of("anyMatch", "allMatch", "noneMatch", "findFirst", "findAny", "count", "toList");

    /// Returns the pipeline whose source is at this index, if there is one.
    static Optional<StreamPipeline> startingAt(List<CodeElement> code, int start) {
        if (!(code.get(start) instanceof InvokeInstruction source) || !isSource(source)) {
            return Optional.empty();
        }
        var indexes = new ArrayList<>(List.of(start));
        var calls = new ArrayList<>(List.of(source));
        do {
            int index =
                    ValueUse.of(code, indexes.getLast())
                            .filter(use -> use.operandSlot() == 0)
                            .map(ValueUse::index)
                            .orElse(-1);
            if (index < 0
                    || !(code.get(index) instanceof InvokeInstruction call)
                    || !isOperation(call)) {
                return Optional.empty();
            }
            indexes.add(index);
            calls.add(call);
        } while (STAGES.contains(calls.getLast().name().stringValue()));
        // Without a filter, the JDK counts without calling any function.
        boolean countsSource =
                calls.getLast().name().equalsString("count")
                        && calls.stream().noneMatch(it -> it.name().equalsString("filter"));
        return countsSource ? Optional.empty() : Optional.of(new StreamPipeline(indexes, calls));
    }

    private static boolean isSource(InvokeInstruction call) {
        return switch (call.name().stringValue()) {
            case "stream" ->
                    call.opcode() == Opcode.INVOKEINTERFACE
                            && COLLECTIONS.contains(call.owner().asSymbol());
            case "range", "rangeClosed" -> call.owner().asSymbol().equals(INT_STREAM);
            default -> false;
        };
    }

    private static boolean isOperation(InvokeInstruction call) {
        var name = call.name().stringValue();
        var owner = call.owner().asSymbol();
        if (name.equals("sum")) {
            return owner.equals(ClassDesc.of(Exact.class.getName()))
                    && call.typeSymbol().equals(MethodTypeDesc.of(CD_int, INT_STREAM));
        }
        if (name.equals("min") || name.equals("max")) {
            return owner.equals(STREAM);
        }
        return (owner.equals(STREAM) || owner.equals(INT_STREAM))
                && (STAGES.contains(name) || TERMINALS.contains(name));
    }

    static boolean takesFunction(InvokeInstruction call) {
        return call.opcode() != Opcode.INVOKESTATIC && call.typeSymbol().parameterCount() == 1;
    }

    boolean isRange() {
        return calls.getFirst().opcode() == Opcode.INVOKESTATIC;
    }

    List<InvokeInstruction> operations() {
        return calls.subList(1, calls.size());
    }

    /// Returns the type of a method that takes the source and the functions, and returns the result.
    MethodTypeDesc loopType() {
        var parameters =
                new ArrayList<>(isRange() ? List.of(CD_int, CD_int) : List.of(CD_Collection));
        for (var call : operations()) {
            if (takesFunction(call)) {
                parameters.add(call.typeSymbol().parameterType(0));
            }
        }
        return MethodTypeDesc.of(calls.getLast().typeSymbol().returnType(), parameters);
    }
}
