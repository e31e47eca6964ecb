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
public final class WrapAround {

    private static final Set<Opcode> BITWISE =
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

    private static final Set<Opcode> SIGNED_SHIFTS = Set.of(Opcode.ISHR, Opcode.LSHR);

    /// The operations whose low result bits are correct even if an operand has overflowed.
    private static final Set<Opcode> PRESERVE_LOW_BITS =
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

    private static final Set<Opcode> CASTS = Set.of(Opcode.L2I, Opcode.I2B, Opcode.I2S, Opcode.I2C);

    private final List<CodeElement> code;
    private final Map<Label, Integer> labels = new HashMap<>();

    public WrapAround(CodeModel code) {
        this.code = code.elementList();
        for (int i = 0; i < this.code.size(); i++) {
            if (this.code.get(i) instanceof LabelTarget target) {
                labels.put(target.label(), i);
            }
        }
    }

    /// Returns true if wrap-around is allowed in the instruction at this index.
    public boolean isAllowedAt(int index) {
        if (code.get(index) instanceof InvokeInstruction call) {
            return ExactCallRewriter.isNarrowingConversion(
                            call.owner().asSymbol(), call.name().stringValue())
                    && flowsIntoBitwiseOperation(index);
        }
        var opcode = opcode(index);
        if (!PRESERVE_LOW_BITS.contains(opcode)) {
            return false;
        }
        return CASTS.contains(opcode) && followsBitwiseOperation(index)
                || flowsIntoBitwiseOperation(index);
    }

    private boolean followsBitwiseOperation(int cast) {
        for (int i = cast - 1; i >= 0; i--) {
            var opcode = opcode(i);
            if (opcode != Opcode.NOP && !CASTS.contains(opcode)) {
                return BITWISE.contains(opcode) || SIGNED_SHIFTS.contains(opcode);
            }
        }
        return false;
    }

    private boolean flowsIntoBitwiseOperation(int index) {
        int consumer = consumerOf(index);
        return consumer >= 0
                && (BITWISE.contains(opcode(consumer))
                        || PRESERVE_LOW_BITS.contains(opcode(consumer))
                                && flowsIntoBitwiseOperation(consumer));
    }

    /// Returns the index of the instruction that pops the value pushed by the instruction at
    /// `index`, or -1 if a backward jump comes first. Only one branch is followed, because all
    /// branches reach the same consumer.
    private int consumerOf(int index) {
        int slotsAbove = 0;
        int position = index + 1;
        while (position < code.size()) {
            var element = code.get(position);
            var effect = StackEffect.of(element);
            if (effect.popped() > slotsAbove) {
                return position;
            }
            slotsAbove += effect.pushed() - effect.popped();
            if (element instanceof BranchInstruction jump && isUnconditionalJump(jump.opcode())) {
                int target = labels.getOrDefault(jump.target(), -1);
                if (target <= position) {
                    return -1;
                }
                position = target;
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
    private Opcode opcode(int index) {
        return code.get(index) instanceof Instruction instruction
                ? instruction.opcode()
                : Opcode.NOP;
    }
}
