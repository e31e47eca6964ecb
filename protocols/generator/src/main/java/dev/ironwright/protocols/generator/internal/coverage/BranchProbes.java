package dev.ironwright.protocols.generator.internal.coverage;

import dev.ironwright.protocols.Values;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Rewrites a method so that each of its branches increments a counter.
final class BranchProbes implements CodeTransform {
    /// Each class loader gets its own copy of this class, and so its own counters.
    static final String COUNTER_CLASS = "ironwright$coverage.Counters";

    static final String COUNTER_FIELD = "counts";

    private static final ClassDesc COUNTERS = ClassDesc.of(COUNTER_CLASS);
    private static final ClassDesc LONG_ARRAY = ConstantDescs.CD_long.arrayType();

    private final MethodBranches branches;
    private final Map<MethodBranches.Edge, Integer> counterIndexes = new HashMap<>();
    private int position;

    /// Assigns consecutive counters to the branches.
    BranchProbes(MethodBranches branches, int firstCounter) {
        this.branches = branches;
        for (var edge : branches.linesByEdge().keySet()) {
            counterIndexes.put(edge, firstCounter + counterIndexes.size());
        }
    }

    static byte[] counterClass() {
        return ClassFile.of()
                .build(
                        COUNTERS,
                        type ->
                                type.withField(
                                        COUNTER_FIELD,
                                        LONG_ARRAY,
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC));
    }

    @Override
    public void atStart(CodeBuilder code) {
        position = MethodBranches.ENTRY;
        countEdgeTo(0, code);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof Instruction) {
            position++;
        }
        switch (element) {
            case BranchInstruction jump when MethodBranches.isConditional(jump) -> {
                var taken = code.newLabel();
                var notTaken = code.newLabel();
                code.branch(jump.opcode(), taken).goto_(notTaken);
                addDetour(taken, jump.target(), code);
                countEdgeTo(position + 1, code.labelBinding(notTaken));
            }
            case TableSwitchInstruction it -> addSwitch(it.defaultTarget(), it.cases(), code);
            case LookupSwitchInstruction it -> addSwitch(it.defaultTarget(), it.cases(), code);
            default -> code.with(element);
        }
    }

    private void addSwitch(Label defaultTarget, List<SwitchCase> cases, CodeBuilder code) {
        var detours = new LinkedHashMap<Label, Label>();
        UnaryOperator<Label> detourTo =
                target -> detours.computeIfAbsent(target, _ -> code.newLabel());
        code.lookupswitch(
                detourTo.apply(defaultTarget),
                Values.map(
                        cases, it -> SwitchCase.of(it.caseValue(), detourTo.apply(it.target()))));
        detours.forEach((target, detour) -> addDetour(detour, target, code));
    }

    private void addDetour(Label detour, Label target, CodeBuilder code) {
        countEdgeTo(branches.positionOf(target), code.labelBinding(detour));
        code.goto_(target);
    }

    private void countEdgeTo(int target, CodeBuilder code) {
        var index = counterIndexes.get(new MethodBranches.Edge(position, target));
        if (index != null) {
            code.getstatic(COUNTERS, COUNTER_FIELD, LONG_ARRAY).loadConstant(index.intValue());
            code.dup2().laload().lconst_1().ladd().lastore();
        }
    }
}
