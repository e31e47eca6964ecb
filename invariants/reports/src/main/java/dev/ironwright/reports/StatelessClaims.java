package dev.ironwright.reports;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// Recognizes claims that read nothing of the state, and thus say nothing about the protocol.
public final class StatelessClaims {

    private static final Set<String> RECORD_METHODS =
            Set.of("<init>", "equals", "hashCode", "toString");

    private StatelessClaims() {}

    /// Returns those of a model's claims. A lemma may state a fact of arithmetic, and is exempt.
    public static List<ClaimType> in(Model model) {
        var classes = new ModelClassIndex(model.type());
        return Values.filter(model.claims(), it -> isStateless(it, classes));
    }

    public static boolean includes(Model model, String claimName) {
        return model.claim(claimName)
                .filter(it -> isStateless(it, new ModelClassIndex(model.type())))
                .isPresent();
    }

    private static boolean isStateless(ClaimType claim, ModelClassIndex classes) {
        return needsState(claim)
                && !Model.isProofOnly(claim.record())
                && !mayReadState(claim, classes);
    }

    private static boolean needsState(ClaimType claim) {
        return switch (ClaimKind.of(claim)) {
            case INVARIANT, STEP_INVARIANT, REFINEMENT, GOAL, TEMPORAL -> true;
            case CONSTRAINT, FINAL, CHAIN, LIVENESS_LEMMA, TIME_BOUND -> false;
        };
    }

    private static boolean mayReadState(ClaimType claim, ModelClassIndex classes) {
        var names =
                Values.map(List.of(claim.record().getRecordComponents()), RecordComponent::getName);
        var constants = new ArrayList<String>();
        for (int i = 0; i < names.size(); i++) {
            var component = claim.components().get(i);
            if (!(component instanceof Component.OfState)) {
                constants.add(names.get(i));
            } else if (component instanceof Component.Packets
                    || component instanceof Component.QueuedPackets
                    || isInherited(claim.record(), names.get(i))) {
                // A claim about each packet depends on which packets exist.
                return true;
            }
        }
        if (claim.witness().isPresent() || constants.equals(names)) {
            return claim.witness().isPresent();
        }
        return classes.classFile(ClassFiles.internalName(claim.record()))
                .map(file ->
                        file.methods().stream()
                                .filter(it -> !isGenerated(it, names))
                                .anyMatch(it -> usesOtherThan(constants, it)))
                .orElse(true);
    }

    /// A default method of an interface can call such an accessor.
    private static boolean isInherited(Class<?> record, String accessor) {
        return TypeToken.of(record).getTypes().interfaces().rawTypes().stream()
                .flatMap(it -> Arrays.stream(it.getDeclaredMethods()))
                .anyMatch(it -> it.getName().equals(accessor));
    }

    private static boolean isGenerated(MethodModel method, List<String> componentNames) {
        var name = method.methodName().stringValue();
        return RECORD_METHODS.contains(name)
                || (componentNames.contains(name)
                        && method.methodTypeSymbol().parameterCount() == 0);
    }

    /// Returns true if a method uses `this` for anything but reading these components.
    private static boolean usesOtherThan(List<String> constants, MethodModel method) {
        var code =
                method.code().stream()
                        .flatMap(it -> it.elementStream())
                        .filter(Instruction.class::isInstance)
                        .toList();
        for (int i = 0; i + 1 < code.size() && !method.flags().has(AccessFlag.STATIC); i++) {
            if (code.get(i) instanceof LoadInstruction load && load.slot() == 0) {
                var member =
                        switch (code.get(i + 1)) {
                            case FieldInstruction field -> field.name().stringValue();
                            case InvokeInstruction call
                                    when call.typeSymbol().parameterCount() == 0 ->
                                    call.name().stringValue();
                            default -> "";
                        };
                if (!constants.contains(member)) {
                    return true;
                }
            }
        }
        return false;
    }
}
