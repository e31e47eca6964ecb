package dev.ironwright.protocols.loader.internal.instrument;

import dev.ironwright.protocols.internal.bytecode.StackEffect;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Follows an accessor reference on the operand stack, through the branches of the next argument,
/// to the call that receives it. Instructions are identified by their index in the code.
final class AccessorFlow {

    private final List<CodeElement> elements;
    private final Map<Label, Integer> indexesByLabel = new HashMap<>();

    AccessorFlow(List<CodeElement> elements) {
        this.elements = elements;
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) instanceof LabelTarget target) {
                indexesByLabel.put(target.label(), i);
            }
        }
    }

    /// Returns the only instruction that pops the value that `producer` pushes, if it is that
    /// instruction's last operand but one, and has no other origin.
    OptionalInt consumerOf(int producer) {
        var slotsAboveByIndex = new HashMap<>(Map.of(producer + 1, 0));
        var pendingIndexes = new ArrayDeque<>(List.of(producer + 1));
        var consumers = new HashSet<Integer>();
        while (!pendingIndexes.isEmpty()) {
            int index = pendingIndexes.remove();
            var effect = StackEffect.of(elements.get(index));
            int remainingSlots =
                    Objects.requireNonNull(slotsAboveByIndex.get(index)) - effect.poppedSlots();
            if (remainingSlots < 0) {
                consumers.add(index);
                continue;
            }
            for (int successor : successorsOf(index)) {
                if (slotsAboveByIndex.put(successor, remainingSlots + effect.pushedSlots())
                        == null) {
                    pendingIndexes.add(successor);
                }
            }
        }
        boolean hasOtherOrigin =
                IntStream.range(0, elements.size())
                        .filter(i -> i != producer && !slotsAboveByIndex.containsKey(i))
                        .anyMatch(i ->
                                successorsOf(i).stream().anyMatch(slotsAboveByIndex::containsKey));
        return hasOtherOrigin || consumers.size() != 1
                ? OptionalInt.empty()
                : consumers.stream()
                        .filter(i -> slotsAboveByIndex.getOrDefault(i, 0) == 1)
                        .mapToInt(i -> i)
                        .findFirst();
    }

    private List<Integer> successorsOf(int index) {
        return switch (elements.get(index)) {
            case BranchInstruction jump
                    when jump.opcode() == Opcode.GOTO || jump.opcode() == Opcode.GOTO_W ->
                    List.of(indexOf(jump.target()));
            case BranchInstruction branch -> List.of(index + 1, indexOf(branch.target()));
            case TableSwitchInstruction table -> targetsOf(table.defaultTarget(), table.cases());
            case LookupSwitchInstruction lookup ->
                    targetsOf(lookup.defaultTarget(), lookup.cases());
            case ReturnInstruction _, ThrowInstruction _ -> List.of();
            default -> List.of(index + 1);
        };
    }

    private List<Integer> targetsOf(Label defaultTarget, List<SwitchCase> cases) {
        return Stream.concat(Stream.of(defaultTarget), cases.stream().map(SwitchCase::target))
                .map(this::indexOf)
                .toList();
    }

    private int indexOf(Label label) {
        return Objects.requireNonNull(indexesByLabel.get(label));
    }
}
