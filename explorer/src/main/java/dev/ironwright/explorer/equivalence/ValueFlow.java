package dev.ironwright.explorer.equivalence;

import dev.ironwright.explorer.equivalence.CodeIndex.Body;
import dev.ironwright.explorer.equivalence.CodeIndex.Site;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.StackEffect;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// A data-flow analysis of a model's bytecode that decides whether the model can observe an
/// [Aspect] of a field, such as its iteration order. Unknown uses conservatively count as
/// observations.
final class ValueFlow {

    /// The position of the tracked value after an instruction: `above` words below the top of
    /// the operand stack.
    private record Operand(Site site, int above) {}

    private final CodeIndex code;
    private final Aspect aspect;
    private final @Nullable Field source;
    private final Set<Operand> visitedOperands = new HashSet<>();
    private final Deque<Operand> pending = new ArrayDeque<>();
    private boolean tracksElements;
    private boolean aspectIsObserved;

    /// @param source null to track all collections that are elements of other containers
    ValueFlow(CodeIndex code, Aspect aspect, @Nullable Field source) {
        this.code = code;
        this.aspect = aspect;
        this.source = source;
    }

    boolean isObserved() {
        // The index and the class-file models behind it are not thread-safe.
        synchronized (code) {
            if (source == null) {
                trackElements();
            } else if (aspect != Aspect.IDENTITY && code.prints(source.getDeclaringClass())) {
                return true;
            } else if (aspect == Aspect.IDENTITY
                    || code.contains(ClassFiles.internalName(source.getDeclaringClass()))) {
                code.reads(source.getName(), source.getType().descriptorString())
                        .forEach(this::track);
            } else if (aspect != Aspect.VALUE
                    && source.getDeclaringClass()
                            .getName()
                            .startsWith("dev.ironwright.protocols.")) {
                trackElements();
            } else {
                return true;
            }
            while (!aspectIsObserved && !pending.isEmpty()) {
                findConsumer(pending.remove());
            }
            return aspectIsObserved;
        }
    }

    private void track(Site site) {
        track(site, 0);
    }

    private void track(Site site, int wordsAbove) {
        var operand = new Operand(site, wordsAbove);
        if (visitedOperands.add(operand)) {
            pending.add(operand);
        }
    }

    private void trackLocal(Body body, int slot) {
        for (int i = 0; i < body.code().size(); i++) {
            if (body.code().get(i) instanceof LoadInstruction load
                    && load.slot() <= slot
                    && slot < load.slot() + load.typeKind().slotSize()
                    && (aspect == Aspect.VALUE || load.typeKind() == TypeKind.REFERENCE)) {
                track(new Site(body, i));
            }
        }
    }

    private void trackElements() {
        if (tracksElements) {
            return;
        }
        tracksElements = true;
        for (var site : code.extractions()) {
            if (site.element() instanceof InvokeDynamicInstruction function) {
                int slot = StackEffect.of(function).popped();
                for (var parameter : CodeIndex.functionType(function).parameterList()) {
                    if (CodeIndex.isCollection(parameter)) {
                        trackFunctionArgument(site, function, slot);
                    }
                    slot += TypeKind.from(parameter).slotSize();
                }
            } else {
                track(site);
            }
        }
    }

    /// Finds the instruction that pops the tracked operand, and analyzes that use. Following
    /// one branch is enough, because all paths through an expression lead to the same
    /// consumer.
    private void findConsumer(Operand operand) {
        var body = operand.site.body();
        int wordsAbove = operand.above;
        Label skipTo = null;
        for (int i = operand.site.index() + 1; i < body.code().size(); i++) {
            var element = body.code().get(i);
            if (skipTo != null) {
                if (element instanceof LabelTarget target && target.label().equals(skipTo)) {
                    skipTo = null;
                }
                continue;
            }
            var effect = StackEffect.of(element);
            if (effect.popped() > wordsAbove) {
                analyzeUse(new Site(body, i), effect.popped() - wordsAbove - 1);
                return;
            }
            if (element instanceof ThrowInstruction || element instanceof ReturnInstruction) {
                break;
            }
            wordsAbove += effect.pushed() - effect.popped();
            if (element instanceof BranchInstruction jump && StackEffect.of(jump).popped() == 0) {
                skipTo = jump.target();
            }
        }
        recordUnknownUse();
    }

    /// Analyzes an instruction that pops the tracked value.
    ///
    /// @param slot the position of the tracked value among the words that the instruction pops
    private void analyzeUse(Site site, int slot) {
        switch ((Instruction) site.element()) {
            case StoreInstruction it -> trackLocal(site.body(), it.slot());
            case ReturnInstruction _ -> trackReturn(site.body());
            case InvokeInstruction it -> trackArgument(site, it, slot);
            case InvokeDynamicInstruction it -> trackFunctionArgument(site, it, slot);
            case FieldInstruction it when it.opcode() == Opcode.PUTFIELD -> trackStore(it);
            case OperatorInstruction _, ConvertInstruction _, TypeCheckInstruction _ -> track(site);
            case Instruction it -> {
                switch (it.opcode()) {
                    case POP, POP2 -> {}
                    case DUP -> {
                        track(site, 0);
                        track(site, 1);
                    }
                    case IFNULL, IFNONNULL -> aspectIsObserved |= aspect == Aspect.VALUE;
                    case IF_ACMPEQ, IF_ACMPNE -> aspectIsObserved = true;
                    default -> recordUnknownUse();
                }
            }
        }
    }

    /// Records that the tracked value reaches code that cannot be analyzed. Such code is
    /// assumed to observe the value, unless the analysis is about object identity, which only
    /// `==` can observe.
    private void recordUnknownUse() {
        aspectIsObserved |= aspect != Aspect.IDENTITY;
    }

    private void trackStore(FieldInstruction field) {
        // In another field, the value takes part in equals.
        aspectIsObserved |=
                aspect == Aspect.VALUE
                        && source != null
                        && !(field.name().equalsString(source.getName())
                                && field.owner()
                                        .asInternalName()
                                        .equals(
                                                ClassFiles.internalName(
                                                        source.getDeclaringClass())));
        code.reads(field.name().stringValue(), field.type().stringValue()).forEach(this::track);
    }

    private void trackReturn(Body body) {
        var method = body.method();
        boolean accessor =
                method.parent().orElseThrow().fields().stream()
                        .anyMatch(field ->
                                field.fieldName().equalsString(method.methodName().stringValue()));
        if (!accessor
                && !body.isStatic()
                && (aspect == Aspect.VALUE || method.flags().has(AccessFlag.BRIDGE))) {
            recordUnknownUse(); // The checker or a library may be the caller.
        }
        for (var caller : code.callers(body)) {
            if (caller.element() instanceof InvokeDynamicInstruction) {
                trackFunctionResult(caller, method.methodTypeSymbol().returnType());
            } else {
                track(caller);
            }
        }
    }

    private void trackFunctionResult(Site function, ClassDesc type) {
        if (aspect == Aspect.VALUE || aspect == Aspect.IDENTITY) {
            recordUnknownUse();
        } else if (CodeIndex.isCollection(type)) {
            trackElements();
        } else if (type.displayName().equals("Stream")
                && adjacentCallName(function, 1).equals("flatMap")) {
            track(function);
        } else {
            recordUnknownUse();
        }
    }

    private void trackArgument(Site site, InvokeInstruction call, int slot) {
        var owner = call.owner().asInternalName();
        var name = call.name().stringValue();
        if (trackIntoCallee(owner, name + call.type().stringValue(), slot)) {
            return;
        }
        if (neighbour(site, -1) instanceof InvokeDynamicInstruction function
                && code.isStateful(function)) {
            recordUnknownUse();
        }
        boolean resultDiscarded = neighbour(site, 1).opcode() == Opcode.POP;
        boolean onReceiver = slot == 0 && call.opcode() != Opcode.INVOKESTATIC;
        apply(
                new Aspect.Call(
                        owner,
                        name,
                        call.typeSymbol(),
                        onReceiver,
                        adjacentCallName(site, -1),
                        resultDiscarded),
                () -> track(site));
    }

    private void trackFunctionArgument(Site site, InvokeDynamicInstruction function, int slot) {
        var target = CodeIndex.target(function);
        if (target == null) {
            if (aspect == Aspect.VALUE) {
                track(site);
            } else {
                recordUnknownUse();
            }
            return;
        }
        var owner = ClassFiles.internalName(target.owner());
        var name = target.methodName();
        if (!trackIntoCallee(
                owner, name + target.lookupDescriptor(), name.equals("<init>") ? slot + 1 : slot)) {
            var type = target.invocationType();
            apply(
                    new Aspect.Call(owner, name, type, false, "", true),
                    () -> trackFunctionResult(site, type.returnType()));
        }
    }

    /// Continues tracking the value as a parameter of the called model method. Returns false
    /// if the target is a library method.
    private boolean trackIntoCallee(String owner, String signature, int slot) {
        var targets = code.methods(owner, signature);
        targets.forEach(body -> trackLocal(body, slot));
        // An interface may also be implemented by a lambda, and a receiver selects the override.
        if (code.isInterface(owner) || aspect == Aspect.VALUE && slot == 0) {
            targets.stream()
                    .filter(body -> !body.isStatic())
                    .findAny()
                    .ifPresent(_ -> recordUnknownUse());
        }
        return !targets.isEmpty();
    }

    private void apply(Aspect.Call call, Runnable propagate) {
        switch (aspect.effectOf(call)) {
            case IGNORES -> {}
            case PROPAGATES -> propagate.run();
            case OBSERVES -> aspectIsObserved = true;
        }
    }

    private static String adjacentCallName(Site site, int direction) {
        return neighbour(site, direction) instanceof InvokeInstruction call
                ? call.name().stringValue()
                : "";
    }

    private static Instruction neighbour(Site site, int direction) {
        for (int i = site.index() + direction; ; i += direction) {
            if (site.body().code().get(i) instanceof Instruction instruction) {
                return instruction;
            }
        }
    }
}
