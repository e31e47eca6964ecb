package dev.ironwright.explorer.equivalence;

import dev.ironwright.explorer.equivalence.BytecodeIndex.InstructionSite;
import dev.ironwright.explorer.equivalence.BytecodeIndex.MethodBody;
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
/// [HiddenProperty] of a field, such as its iteration order. Unknown uses conservatively count as
/// observations.
final class ObservationFlowAnalysis {

    /// The position of the tracked value after an instruction: `stackDepth` words below the top of
    /// the operand stack.
    private record TrackedOperand(InstructionSite site, int stackDepth) {}

    private final BytecodeIndex bytecodeIndex;
    private final HiddenProperty hiddenProperty;
    private final @Nullable Field sourceField;
    private final Set<TrackedOperand> visitedOperands = new HashSet<>();
    private final Deque<TrackedOperand> pendingOperands = new ArrayDeque<>();
    private boolean tracksNestedCollections;
    private boolean isPropertyObserved;

    /// @param sourceField null to track all collections that are elements of other containers
    ObservationFlowAnalysis(
            BytecodeIndex bytecodeIndex,
            HiddenProperty hiddenProperty,
            @Nullable Field sourceField) {
        this.bytecodeIndex = bytecodeIndex;
        this.hiddenProperty = hiddenProperty;
        this.sourceField = sourceField;
    }

    boolean isObservedByModel() {
        // The index and the class-file models behind it are not thread-safe.
        synchronized (bytecodeIndex) {
            if (sourceField == null) {
                trackNestedCollections();
            } else if (hiddenProperty != HiddenProperty.IDENTITY
                    && bytecodeIndex.isConvertedToString(sourceField.getDeclaringClass())) {
                return true;
            } else if (hiddenProperty == HiddenProperty.IDENTITY
                    || bytecodeIndex.containsClass(
                            ClassFiles.internalName(sourceField.getDeclaringClass()))) {
                bytecodeIndex
                        .fieldReadSites(
                                sourceField.getName(), sourceField.getType().descriptorString())
                        .forEach(this::trackOperand);
            } else if (hiddenProperty != HiddenProperty.VALUE
                    && sourceField
                            .getDeclaringClass()
                            .getName()
                            .startsWith("dev.ironwright.protocols.")) {
                trackNestedCollections();
            } else {
                return true;
            }
            while (!isPropertyObserved && !pendingOperands.isEmpty()) {
                findConsumingInstruction(pendingOperands.remove());
            }
            return isPropertyObserved;
        }
    }

    private void trackOperand(InstructionSite site) {
        trackOperand(site, 0);
    }

    private void trackOperand(InstructionSite site, int stackDepth) {
        var operand = new TrackedOperand(site, stackDepth);
        if (visitedOperands.add(operand)) {
            pendingOperands.add(operand);
        }
    }

    private void trackLocal(MethodBody body, int localSlot) {
        for (int i = 0; i < body.instructions().size(); i++) {
            if (body.instructions().get(i) instanceof LoadInstruction load
                    && load.slot() <= localSlot
                    && localSlot < load.slot() + load.typeKind().slotSize()
                    && (hiddenProperty == HiddenProperty.VALUE
                            || load.typeKind() == TypeKind.REFERENCE)) {
                trackOperand(new InstructionSite(body, i));
            }
        }
    }

    private void trackNestedCollections() {
        if (tracksNestedCollections) {
            return;
        }
        tracksNestedCollections = true;
        for (var site : bytecodeIndex.collectionReceivingSites()) {
            if (site.codeElement() instanceof InvokeDynamicInstruction lambda) {
                int argumentSlot = StackEffect.of(lambda).poppedSlots();
                for (var parameterType : BytecodeIndex.functionType(lambda).parameterList()) {
                    if (BytecodeIndex.isCollection(parameterType)) {
                        trackFunctionArgument(site, lambda, argumentSlot);
                    }
                    argumentSlot += TypeKind.from(parameterType).slotSize();
                }
            } else {
                trackOperand(site);
            }
        }
    }

    /// Finds the instruction that pops the tracked operand, and analyzes that use. Following
    /// one branch is enough, because all paths through an expression lead to the same
    /// consumer.
    private void findConsumingInstruction(TrackedOperand operand) {
        var body = operand.site.body();
        int stackDepth = operand.stackDepth;
        Label skipUntilLabel = null;
        for (int i = operand.site.instructionIndex() + 1; i < body.instructions().size(); i++) {
            var element = body.instructions().get(i);
            if (skipUntilLabel != null) {
                if (element instanceof LabelTarget target
                        && target.label().equals(skipUntilLabel)) {
                    skipUntilLabel = null;
                }
                continue;
            }
            var effect = StackEffect.of(element);
            if (effect.poppedSlots() > stackDepth) {
                analyzeUse(new InstructionSite(body, i), effect.poppedSlots() - stackDepth - 1);
                return;
            }
            if (element instanceof ThrowInstruction || element instanceof ReturnInstruction) {
                break;
            }
            stackDepth += effect.pushedSlots() - effect.poppedSlots();
            if (element instanceof BranchInstruction jump
                    && StackEffect.of(jump).poppedSlots() == 0) {
                skipUntilLabel = jump.target();
            }
        }
        recordUnknownUse();
    }

    /// Analyzes an instruction that pops the tracked value.
    ///
    /// @param operandPosition the position of the tracked value among the words that the
    ///     instruction pops
    private void analyzeUse(InstructionSite site, int operandPosition) {
        switch ((Instruction) site.codeElement()) {
            case StoreInstruction it -> trackLocal(site.body(), it.slot());
            case ReturnInstruction _ -> trackReturn(site.body());
            case InvokeInstruction it -> trackArgument(site, it, operandPosition);
            case InvokeDynamicInstruction it -> trackFunctionArgument(site, it, operandPosition);
            case FieldInstruction it when it.opcode() == Opcode.PUTFIELD -> trackFieldStore(it);
            case OperatorInstruction _, ConvertInstruction _, TypeCheckInstruction _ ->
                    trackOperand(site);
            case Instruction it -> {
                switch (it.opcode()) {
                    case POP, POP2 -> {}
                    case DUP -> {
                        trackOperand(site, 0);
                        trackOperand(site, 1);
                    }
                    case IFNULL, IFNONNULL ->
                            isPropertyObserved |= hiddenProperty == HiddenProperty.VALUE;
                    case IF_ACMPEQ, IF_ACMPNE -> isPropertyObserved = true;
                    default -> recordUnknownUse();
                }
            }
        }
    }

    /// Records that the tracked value reaches code that cannot be analyzed. Such code is
    /// assumed to observe the value, unless the analysis is about object identity, which only
    /// `==` can observe.
    private void recordUnknownUse() {
        isPropertyObserved |= hiddenProperty != HiddenProperty.IDENTITY;
    }

    private void trackFieldStore(FieldInstruction field) {
        // In another field, the value takes part in equals.
        isPropertyObserved |=
                hiddenProperty == HiddenProperty.VALUE
                        && sourceField != null
                        && !(field.name().equalsString(sourceField.getName())
                                && field.owner()
                                        .asInternalName()
                                        .equals(
                                                ClassFiles.internalName(
                                                        sourceField.getDeclaringClass())));
        bytecodeIndex
                .fieldReadSites(field.name().stringValue(), field.type().stringValue())
                .forEach(this::trackOperand);
    }

    private void trackReturn(MethodBody body) {
        var method = body.method();
        boolean isAccessor =
                method.parent().orElseThrow().fields().stream()
                        .anyMatch(field ->
                                field.fieldName().equalsString(method.methodName().stringValue()));
        if (!isAccessor
                && !body.isStatic()
                && (hiddenProperty == HiddenProperty.VALUE
                        || method.flags().has(AccessFlag.BRIDGE))) {
            recordUnknownUse(); // The checker or a library may be the caller.
        }
        for (var caller : bytecodeIndex.callSitesOf(body)) {
            if (caller.codeElement() instanceof InvokeDynamicInstruction) {
                trackFunctionResult(caller, method.methodTypeSymbol().returnType());
            } else {
                trackOperand(caller);
            }
        }
    }

    private void trackFunctionResult(InstructionSite lambdaSite, ClassDesc returnType) {
        if (hiddenProperty == HiddenProperty.VALUE || hiddenProperty == HiddenProperty.IDENTITY) {
            recordUnknownUse();
        } else if (BytecodeIndex.isCollection(returnType)) {
            trackNestedCollections();
        } else if (returnType.displayName().equals("Stream")
                && adjacentCallName(lambdaSite, 1).equals("flatMap")) {
            trackOperand(lambdaSite);
        } else {
            recordUnknownUse();
        }
    }

    private void trackArgument(InstructionSite site, InvokeInstruction call, int argumentSlot) {
        var ownerClassName = call.owner().asInternalName();
        var methodName = call.name().stringValue();
        if (trackIntoCallee(ownerClassName, methodName + call.type().stringValue(), argumentSlot)) {
            return;
        }
        if (adjacentInstruction(site, -1) instanceof InvokeDynamicInstruction lambda
                && bytecodeIndex.mayMutateCaptures(lambda)) {
            recordUnknownUse();
        }
        boolean resultDiscarded = adjacentInstruction(site, 1).opcode() == Opcode.POP;
        boolean operandIsReceiver = argumentSlot == 0 && call.opcode() != Opcode.INVOKESTATIC;
        applyCallEffect(
                new HiddenProperty.LibraryCall(
                        ownerClassName,
                        methodName,
                        call.typeSymbol(),
                        operandIsReceiver,
                        adjacentCallName(site, -1),
                        resultDiscarded),
                () -> trackOperand(site));
    }

    private void trackFunctionArgument(
            InstructionSite site, InvokeDynamicInstruction lambda, int argumentSlot) {
        var lambdaTarget = BytecodeIndex.lambdaTarget(lambda);
        if (lambdaTarget == null) {
            if (hiddenProperty == HiddenProperty.VALUE) {
                trackOperand(site);
            } else {
                recordUnknownUse();
            }
            return;
        }
        var ownerClassName = ClassFiles.internalName(lambdaTarget.owner());
        var methodName = lambdaTarget.methodName();
        if (!trackIntoCallee(
                ownerClassName,
                methodName + lambdaTarget.lookupDescriptor(),
                methodName.equals("<init>") ? argumentSlot + 1 : argumentSlot)) {
            var invocationType = lambdaTarget.invocationType();
            applyCallEffect(
                    new HiddenProperty.LibraryCall(
                            ownerClassName, methodName, invocationType, false, "", true),
                    () -> trackFunctionResult(site, invocationType.returnType()));
        }
    }

    /// Continues tracking the value as a parameter of the called model method. Returns false
    /// if the target is a library method.
    private boolean trackIntoCallee(String ownerClassName, String signature, int argumentSlot) {
        var calleeBodies = bytecodeIndex.possibleCallTargets(ownerClassName, signature);
        calleeBodies.forEach(body -> trackLocal(body, argumentSlot));
        // An interface may also be implemented by a lambda, and a receiver selects the override.
        if (bytecodeIndex.isInterface(ownerClassName)
                || hiddenProperty == HiddenProperty.VALUE && argumentSlot == 0) {
            calleeBodies.stream()
                    .filter(body -> !body.isStatic())
                    .findAny()
                    .ifPresent(_ -> recordUnknownUse());
        }
        return !calleeBodies.isEmpty();
    }

    private void applyCallEffect(HiddenProperty.LibraryCall call, Runnable trackCallResult) {
        switch (hiddenProperty.effectOf(call)) {
            case IGNORES -> {}
            case PROPAGATES -> trackCallResult.run();
            case OBSERVES -> isPropertyObserved = true;
        }
    }

    private static String adjacentCallName(InstructionSite site, int instructionOffset) {
        return adjacentInstruction(site, instructionOffset) instanceof InvokeInstruction call
                ? call.name().stringValue()
                : "";
    }

    private static Instruction adjacentInstruction(InstructionSite site, int instructionOffset) {
        for (int i = site.instructionIndex() + instructionOffset; ; i += instructionOffset) {
            if (site.body().instructions().get(i) instanceof Instruction instruction) {
                return instruction;
            }
        }
    }
}
