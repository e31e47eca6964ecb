package dev.ironwright.runtime.internal.host;

import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The calls with which generated code shares its collections. They change no result, and earlier
/// releases lack them, so a [CodeDigest] must not depend on them.
final class SharingCalls {

    private static final Pattern LIST_CLASS = Pattern.compile(".*/runtime/(Host)?PersistentList");
    private static final Pattern SHARING_CLASS = Pattern.compile(".*/runtime/(Host)?Sharing");

    private SharingCalls() {}

    /// Returns the code with `List.copyOf` for its replacement, and without `Sharing.frozen`.
    static List<CodeElement> removeFrom(List<CodeElement> code) {
        var result = new ArrayList<CodeElement>();
        for (var element : code) {
            if (!(element instanceof InvokeInstruction call)) {
                result.add(element);
            } else if (isCallOf(LIST_CLASS, "copyOf", call)) {
                var original =
                        ConstantPoolBuilder.of()
                                .interfaceMethodRefEntry(
                                        ConstantDescs.CD_List, "copyOf", call.typeSymbol());
                result.add(InvokeInstruction.of(call.opcode(), original));
            } else if (!isCallOf(SHARING_CLASS, "frozen", call)) {
                result.add(call);
            }
        }
        return result;
    }

    private static boolean isCallOf(Pattern owner, String method, InvokeInstruction call) {
        return call.name().equalsString(method)
                && owner.matcher(call.owner().asInternalName()).matches();
    }
}
