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

    private static final Set<Opcode> BITS =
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

    private static final Set<Opcode> SHIFTED = Set.of(Opcode.ISHR, Opcode.LSHR);

    /// What keeps the low bits of a result right whatever was lost above them.
    private static final Set<Opcode> PASSING =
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

    /// True when the instruction at this index of the code may wrap.
    public boolean isMeantAt(int index) {
        if (code.get(index) instanceof InvokeInstruction call) {
            return ExactCallRewriter.narrows(call.owner().asSymbol(), call.name().stringValue())
                    && goesIntoBits(index);
        }
        var opcode = opcode(index);
        if (!PASSING.contains(opcode)) {
            return false;
        }
        return CASTS.contains(opcode) && comesFromBits(index) || goesIntoBits(index);
    }

    private boolean comesFromBits(int cast) {
        for (int i = cast - 1; i >= 0; i--) {
            var opcode = opcode(i);
            if (opcode != Opcode.NOP && !CASTS.contains(opcode)) {
                return BITS.contains(opcode) || SHIFTED.contains(opcode);
            }
        }
        return false;
    }

    private boolean goesIntoBits(int index) {
        int user = user(index);
        return user >= 0
                && (BITS.contains(opcode(user))
                        || PASSING.contains(opcode(user)) && goesIntoBits(user));
    }

    /// The instruction that takes the result of this one from the stack, or -1 when a loop would
    /// have to be followed; one way through the code is as good as another.
    private int user(int index) {
        int above = 0;
        int at = index + 1;
        while (at < code.size()) {
            var element = code.get(at);
            var effect = StackEffect.of(element);
            if (effect.taken() > above) {
                return at;
            }
            above += effect.given() - effect.taken();
            if (element instanceof BranchInstruction jump && isAlways(jump.opcode())) {
                int target = labels.getOrDefault(jump.target(), -1);
                if (target <= at) {
                    return -1;
                }
                at = target;
            } else {
                at++;
            }
        }
        return -1;
    }

    private static boolean isAlways(Opcode opcode) {
        return opcode == Opcode.GOTO || opcode == Opcode.GOTO_W;
    }

    /// `NOP` for what is no instruction.
    private Opcode opcode(int index) {
        return code.get(index) instanceof Instruction instruction
                ? instruction.opcode()
                : Opcode.NOP;
    }
}
