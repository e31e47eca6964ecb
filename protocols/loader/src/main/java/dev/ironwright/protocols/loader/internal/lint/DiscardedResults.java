package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Part;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.loader.internal.lint.ReachableCode.LocatedInstruction;

import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds calls that build an immutable value and discard it, such as `move.send(…);`.
///
/// The scan reads bytecode, where types are resolved and lambdas are ordinary methods.
record DiscardedResults(ReachableCode reachableCode) {

    /// Discarding a value of these types removes steps or claims from the model.
    private static final List<Class<?>> MUST_USE_TYPES =
            List.of(
                    Setup.class,
                    Faults.class,
                    Outcome.class,
                    History.class,
                    Part.class,
                    Link.class,
                    Ghost.class);

    Stream<IneffectiveCode> findDiscardedResults() {
        var instructions = reachableCode.instructions();
        return IntStream.range(1, instructions.size())
                .filter(i -> discardsResult(instructions.get(i - 1), instructions.get(i)))
                .mapToObj(i -> instructions.get(i - 1))
                .flatMap(locatedInstruction ->
                        locatedInstruction
                                .targetMethod()
                                .flatMap(method -> findingFor(locatedInstruction, method))
                                .stream());
    }

    /// Returns true if a call's result is discarded. Either the next instruction pops the
    /// result, or the call is a method reference that is used as a void method.
    private static boolean discardsResult(
            LocatedInstruction instruction, LocatedInstruction nextInstruction) {
        if (instruction.instruction() instanceof InvokeDynamicInstruction call) {
            return instruction.isLambda()
                    && call.bootstrapArgs().getFirst() instanceof MethodTypeDesc interfaceMethodType
                    && interfaceMethodType.returnType().equals(ConstantDescs.CD_void);
        }
        return nextInstruction.instruction().opcode() == Opcode.POP
                && !CopyableCheck.isCopy(instruction.instruction());
    }

    /// Returns a diagnostic for a call whose result is discarded, or empty if discarding it is
    /// harmless. Calls in library code, which the user may be unable to change, are reported
    /// only as warnings, and only for result types that must always be used.
    private Optional<IneffectiveCode> findingFor(
            LocatedInstruction instruction, MemberRefEntry method) {
        boolean isModelCode = reachableCode.isCompiledWithProtocol(instruction.declaringClass());
        if (method.owner().asInternalName().equals(ClassFiles.internalName(Values.class))) {
            var name = method.name().stringValue();
            return Optional.of(
                    new IneffectiveCode(
                            instruction.site(),
                            "the result of %s(…) is discarded".formatted(name),
                            ("Values.%s returns a new collection and changes nothing. Use the"
                                            + " result, or remove the call.")
                                    .formatted(name),
                            isModelCode));
        }
        return resultType(method)
                .filter(type ->
                        isMustUseType(type) || (isModelCode && returnsModifiedCopy(method, type)))
                .filter(_ -> !returnsExistingValue(method))
                .map(type ->
                        new IneffectiveCode(
                                instruction.site(),
                                "the result of %s(…) is discarded"
                                        .formatted(method.name().stringValue()),
                                ("%s is immutable, so the call changes nothing. Return the"
                                                + " result or assign it, or remove the call.")
                                        .formatted(type.getSimpleName()),
                                isModelCode && isMustUseType(type) && !declaresAssumption(method)));
    }

    private Optional<Class<?>> resultType(MemberRefEntry method) {
        return reachableCode.loadType(
                MethodTypeDesc.ofDescriptor(method.type().stringValue()).returnType());
    }

    private static boolean isMustUseType(Class<?> type) {
        return MUST_USE_TYPES.stream().anyMatch(mustUseType -> mustUseType.isAssignableFrom(type));
    }

    /// Returns true for a method of a record or sealed type that returns that type, such as
    /// `self.withTerm(2)`.
    private boolean returnsModifiedCopy(MemberRefEntry method, Class<?> resultType) {
        return (resultType.isRecord() || resultType.isSealed())
                && reachableCode
                        .loadType(method.owner().asSymbol())
                        .filter(ownerType ->
                                ownerType.isAssignableFrom(resultType)
                                        || resultType.isAssignableFrom(ownerType))
                        .isPresent();
    }

    /// Returns true if the model's method returns only values that already exist, like a
    /// validator that returns its argument. Discarding its result is harmless.
    private boolean returnsExistingValue(MemberRefEntry method) {
        var body = reachableCode.instructionsOf(method);
        return !body.isEmpty()
                && IntStream.range(1, body.size())
                        .filter(i -> body.get(i).instruction().opcode() == Opcode.ARETURN)
                        .allMatch(i -> body.get(i - 1).instruction() instanceof LoadInstruction)
                && body.stream()
                        .flatMap(locatedInstruction -> locatedInstruction.targetMethod().stream())
                        .noneMatch(callee ->
                                createsInstanceOf(callee, resultType(method).orElseThrow()));
    }

    private boolean createsInstanceOf(MemberRefEntry callee, Class<?> type) {
        var createdType =
                callee.name().equalsString(ConstantDescs.INIT_NAME)
                        ? reachableCode.loadType(callee.owner().asSymbol())
                        : resultType(callee);
        return createdType.filter(type::isAssignableFrom).isPresent();
    }

    /// Returns true for the [Setup] methods that declare symmetry or fairness. Discarding
    /// their result loses the declaration, but cannot hide a violation, because the checker
    /// then explores more behaviours.
    private boolean declaresAssumption(MemberRefEntry method) {
        var name = method.name().stringValue().toLowerCase(Locale.ROOT);
        return reachableCode
                        .loadType(method.owner().asSymbol())
                        .filter(Setup.class::equals)
                        .isPresent()
                && (name.contains("fair") || name.equals("symmetric") || name.equals("roundrobin"));
    }
}
