package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// One active method of a [Path].
final class Frame {

    private static final Term PADDING = Term.of(Tag.PADDING);

    final MethodCode code;
    final Then then;
    final Map<Integer, Term> locals = new TreeMap<>();
    final List<Term> stack = new ArrayList<>();

    /// The loops that the path has entered, by the index of their first instruction.
    final Map<Integer, Loops.Loop> loops = new HashMap<>();

    /// The index of the next instruction.
    int next;

    /// The index at which the execution of an assertion ends, or -1.
    int end = -1;

    /// The size of the path's log of checks when the stack was last empty.
    int checksBeforeExpression;

    /// The same for each move of the current expression, when it was complete.
    final Map<Term, Integer> checksBeforeMoveWasComplete = new HashMap<>();

    Frame(MethodCode code, Then then) {
        this.code = code;
        this.then = then;
    }

    Frame copy(Then continuation) {
        var copy = new Frame(code, continuation);
        copy.locals.putAll(locals);
        copy.stack.addAll(stack);
        copy.loops.putAll(loops);
        copy.next = next;
        copy.end = end;
        copy.checksBeforeExpression = checksBeforeExpression;
        copy.checksBeforeMoveWasComplete.putAll(checksBeforeMoveWasComplete);
        return copy;
    }

    Term local(int slot) {
        return Objects.requireNonNull(locals.get(slot));
    }

    /// Returns the locals that the code from an instruction on may read.
    Map<Integer, Term> liveLocals(int index) {
        var live = new TreeMap<>(locals);
        live.keySet().removeIf(slot -> !code.isLive(slot, index));
        return live;
    }

    void push(TypeKind kind, Term value) {
        if (kind.slotSize() > 0) {
            stack.add(value);
        }
        if (kind.slotSize() > 1) {
            stack.add(PADDING);
        }
    }

    Term pop(TypeKind kind) {
        if (kind.slotSize() > 1) {
            stack.removeLast();
        }
        return kind == TypeKind.VOID ? Term.NULL : pop();
    }

    Term pop() {
        return stack.removeLast();
    }

    List<Term> popArguments(MethodTypeDesc type) {
        var arguments = new ArrayList<Term>();
        type.parameterList().reversed().forEach(it -> arguments.addFirst(pop(TypeKind.from(it))));
        return arguments;
    }

    void shuffle(Opcode opcode) {
        int size = stack.size();
        switch (opcode) {
            case SWAP -> Collections.swap(stack, size - 1, size - 2);
            case POP -> stack.removeLast();
            case POP2 -> stack.subList(size - 2, size).clear();
            case DUP -> duplicate(1, 0);
            case DUP_X1 -> duplicate(1, 1);
            case DUP_X2 -> duplicate(1, 2);
            case DUP2 -> duplicate(2, 0);
            case DUP2_X1 -> duplicate(2, 1);
            case DUP2_X2 -> duplicate(2, 2);
            default -> throw new AssertionError(opcode);
        }
    }

    private void duplicate(int slots, int skippedSlots) {
        int start = stack.size() - slots;
        stack.addAll(start - skippedSlots, List.copyOf(stack.subList(start, stack.size())));
    }

    /// Returns the file and line of the current instruction.
    String location() {
        return code.locationOf(next - 1);
    }
}
