package dev.ironwright.reports;

import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.util.List;

/// Recognizes invariants that simply return `false`. Such a claim states that no values exist for
/// its components, such as a packet that must never be sent. It is therefore not vacuous if a
/// search never evaluates it: that is the only way for it to hold.
public final class Prohibitions {

    private Prohibitions() {}

    public static boolean isProhibition(Model model, String claimName) {
        return model.claim(claimName).filter(it -> it.is(Invariant.class)).stream()
                .map(ClaimType::record)
                .flatMap(it ->
                        new ModelClassIndex(model.type())
                                .classFile(it.getName().replace('.', '/')).stream())
                .flatMap(it -> it.methods().stream())
                .filter(it -> it.methodName().equalsString("holds"))
                .filter(it -> it.methodType().equalsString("()Z"))
                .anyMatch(it -> opcodesOf(it).equals(List.of(Opcode.ICONST_0, Opcode.IRETURN)));
    }

    private static List<Opcode> opcodesOf(MethodModel method) {
        return method.code().stream()
                .flatMap(it -> it.elementStream())
                .filter(Instruction.class::isInstance)
                .map(it -> ((Instruction) it).opcode())
                .toList();
    }
}
