package dev.ironwright.protocols.generator.internal.coverage;

import dev.ironwright.protocols.Values;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/// The branches of a method that its source code shows. It omits assertions, and the tests that
/// the compiler adds for patterns, exhaustive switches and switches on strings.
final class MethodBranches {
    /// The position from which a call enters the method.
    static final int ENTRY = -1;

    private static final Set<String> IMPLICIT_METHODS =
            Set.of("<init>", "<clinit>", "equals", "hashCode", "toString");

    /// A transfer of control between two positions in the list of instructions.
    record Edge(int from, int to) {}

    private final List<Instruction> instructions = new ArrayList<>();
    private final List<Integer> lines = new ArrayList<>();
    private final Map<Label, Integer> positions = new HashMap<>();
    private final Map<Edge, Integer> linesByEdge = new LinkedHashMap<>();

    MethodBranches(CodeModel code) {
        int line = 1;
        for (var element : code) {
            switch (element) {
                case LineNumber number -> line = number.line();
                case LabelTarget target -> positions.put(target.label(), instructions.size());
                case Instruction instruction -> {
                    instructions.add(instruction);
                    lines.add(line);
                }
                default -> {}
            }
        }
        if (!mayBeImplicit(code.parent().orElseThrow())) {
            linesByEdge.put(new Edge(ENTRY, 0), lines.getFirst());
        }
        int position = 0;
        while (position < instructions.size()) {
            addEdgesFrom(position);
            position = nextVisibleAfter(position);
        }
    }

    /// Returns the source line of each branch: that of its condition, or of its case.
    Map<Edge, Integer> linesByEdge() {
        return linesByEdge;
    }

    int positionOf(Label label) {
        return Objects.requireNonNull(positions.get(label));
    }

    private static boolean mayBeImplicit(MethodModel method) {
        var owner = method.parent().orElseThrow();
        var name = method.methodName().stringValue();
        boolean isAccessor =
                method.methodTypeSymbol().parameterCount() == 0
                        && owner.findAttribute(Attributes.record()).isPresent()
                        && owner.fields().stream()
                                .anyMatch(it -> it.fieldName().equalsString(name));
        return isAccessor
                || IMPLICIT_METHODS.contains(name)
                || (owner.flags().has(AccessFlag.ENUM)
                        && Set.of("values", "valueOf").contains(name))
                || (method.flags().has(AccessFlag.SYNTHETIC) && !name.startsWith("lambda$"));
    }

    private void addEdgesFrom(int position) {
        var instruction = instructions.get(position);
        if (instruction instanceof BranchInstruction jump && isConditional(jump)) {
            linesByEdge.put(new Edge(position, position + 1), lines.get(position));
            linesByEdge.put(new Edge(position, positionOf(jump.target())), lines.get(position));
        }
        for (var label : switchTargets(instruction)) {
            int target = positionOf(label);
            if (!(instructions.get(target) instanceof NewObjectInstruction creation
                    && creation.className().name().equalsString("java/lang/MatchException"))) {
                linesByEdge.put(new Edge(position, target), lines.get(target));
            }
        }
    }

    private int nextVisibleAfter(int position) {
        int next = position + 1;
        if (next == instructions.size()) {
            return next;
        }
        var instruction = instructions.get(position);
        if (instruction instanceof FieldInstruction field
                && field.opcode() == Opcode.GETSTATIC
                && field.name().equalsString("$assertionsDisabled")) {
            return IntStream.range(next, instructions.size())
                    .filter(it -> calls(it, "java/lang/AssertionError", "<init>"))
                    .findFirst()
                    .orElse(next);
        }
        var targets = switchTargets(instructions.get(next));
        if (calls(position, "java/lang/String", "hashCode") && !targets.isEmpty()) {
            // The default of the switch on the hash code is the switch on the case's number.
            int end = positionOf(targets.getFirst());
            if (end > next
                    && end + 1 < instructions.size()
                    && !switchTargets(instructions.get(end + 1)).isEmpty()) {
                return end;
            }
        }
        boolean isConstantTest =
                instruction.opcode() == Opcode.ICONST_1
                        && instructions.get(next).opcode() == Opcode.IFEQ
                        && !positions.containsValue(next);
        return isConstantTest || calls(position, "java/lang/Class", "desiredAssertionStatus")
                ? next + 1
                : next;
    }

    private boolean calls(int position, String owner, String name) {
        return instructions.get(position) instanceof InvokeInstruction call
                && call.owner().name().equalsString(owner)
                && call.name().equalsString(name);
    }

    static boolean isConditional(BranchInstruction jump) {
        return jump.opcode() != Opcode.GOTO && jump.opcode() != Opcode.GOTO_W;
    }

    /// Returns the default and then the cases of a switch, and nothing for other instructions.
    private static List<Label> switchTargets(Instruction instruction) {
        return switch (instruction) {
            case TableSwitchInstruction it ->
                    Values.prepend(it.defaultTarget(), Values.map(it.cases(), SwitchCase::target));
            case LookupSwitchInstruction it ->
                    Values.prepend(it.defaultTarget(), Values.map(it.cases(), SwitchCase::target));
            default -> List.of();
        };
    }
}
