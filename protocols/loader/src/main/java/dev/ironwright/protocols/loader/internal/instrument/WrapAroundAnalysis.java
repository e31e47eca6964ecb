package dev.ironwright.protocols.loader.internal.instrument;

import dev.ironwright.protocols.internal.bytecode.StackEffect;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Identifies the arithmetic instructions in which wrap-around is assumed to be intended.
///
/// A sum, difference, product or cast may wrap if its result flows, directly or through more
/// such arithmetic, into `&`, `|`, `^`, `~`, `<<` or `>>>`. A cast may also wrap if its operand
/// comes from one of these operators or from `>>`.
public final class WrapAroundAnalysis {

    private static final Set<Opcode> BITWISE_OPCODES =
            Set.of(
                    Opcode.IAND,
                    Opcode.LAND,
                    Opcode.IOR,
                    Opcode.LOR,
                    Opcode.IXOR,
                    Opcode.LXOR,
                    Opcode.ISHL,
                    Opcode.LSHL,
                    Opcode.IUSHR,
                    Opcode.LUSHR);

    private static final Set<Opcode> SIGNED_SHIFT_OPCODES = Set.of(Opcode.ISHR, Opcode.LSHR);

    /// The operations whose low result bits are correct even if an operand has overflowed.
    private static final Set<Opcode> LOW_BIT_SAFE_OPCODES =
            Set.of(
                    Opcode.IADD,
                    Opcode.LADD,
                    Opcode.ISUB,
                    Opcode.LSUB,
                    Opcode.IMUL,
                    Opcode.LMUL,
                    Opcode.INEG,
                    Opcode.LNEG,
                    Opcode.L2I,
                    Opcode.I2L,
                    Opcode.I2B,
                    Opcode.I2S,
                    Opcode.I2C);

    private static final Set<Opcode> NARROWING_CAST_OPCODES =
            Set.of(Opcode.L2I, Opcode.I2B, Opcode.I2S, Opcode.I2C);

    private final List<CodeElement> codeElements;
    private final Map<Label, Integer> indexByLabel = new HashMap<>();

    public WrapAroundAnalysis(CodeModel codeModel) {
        this.codeElements = codeModel.elementList();
        for (int i = 0; i < this.codeElements.size(); i++) {
            if (this.codeElements.get(i) instanceof LabelTarget labelTarget) {
                indexByLabel.put(labelTarget.label(), i);
            }
        }
    }

    /// Returns true if wrap-around is allowed in the instruction at this index.
    public boolean allowsWrapAroundAt(int index) {
        if (codeElements.get(index) instanceof InvokeInstruction call) {
            return ExactCallRewriter.isNarrowingConversion(
                            call.owner().asSymbol(), call.name().stringValue())
                    && flowsIntoBitwiseOperation(index);
        }
        var opcode = opcodeAt(index);
        if (!LOW_BIT_SAFE_OPCODES.contains(opcode)) {
            return false;
        }
        return NARROWING_CAST_OPCODES.contains(opcode) && followsBitwiseOperation(index)
                || flowsIntoBitwiseOperation(index);
    }

    private boolean followsBitwiseOperation(int castIndex) {
        for (int i = castIndex - 1; i >= 0; i--) {
            var opcode = opcodeAt(i);
            if (opcode != Opcode.NOP && !NARROWING_CAST_OPCODES.contains(opcode)) {
                return BITWISE_OPCODES.contains(opcode) || SIGNED_SHIFT_OPCODES.contains(opcode);
            }
        }
        return false;
    }

    private boolean flowsIntoBitwiseOperation(int index) {
        int consumerIndex = consumerIndexOf(index);
        return consumerIndex >= 0
                && (BITWISE_OPCODES.contains(opcodeAt(consumerIndex))
                        || LOW_BIT_SAFE_OPCODES.contains(opcodeAt(consumerIndex))
                                && flowsIntoBitwiseOperation(consumerIndex));
    }

    /// Returns the index of the instruction that pops the value pushed by the instruction at
    /// `index`, or -1 if a backward jump comes first. Only one branch is followed, because all
    /// branches reach the same consumer.
    private int consumerIndexOf(int index) {
        int stackSlotsAbove = 0;
        int position = index + 1;
        while (position < codeElements.size()) {
            var element = codeElements.get(position);
            var stackEffect = StackEffect.of(element);
            if (stackEffect.poppedSlots() > stackSlotsAbove) {
                return position;
            }
            stackSlotsAbove += stackEffect.pushedSlots() - stackEffect.poppedSlots();
            if (element instanceof BranchInstruction jump && isUnconditionalJump(jump.opcode())) {
                int targetIndex = indexByLabel.getOrDefault(jump.target(), -1);
                if (targetIndex <= position) {
                    return -1;
                }
                position = targetIndex;
            } else {
                position++;
            }
        }
        return -1;
    }

    private static boolean isUnconditionalJump(Opcode opcode) {
        return opcode == Opcode.GOTO || opcode == Opcode.GOTO_W;
    }

    /// Returns the opcode at an index, or `NOP` for a pseudo-instruction such as a label.
    private Opcode opcodeAt(int index) {
        return codeElements.get(index) instanceof Instruction instruction
                ? instruction.opcode()
                : Opcode.NOP;
    }
}
