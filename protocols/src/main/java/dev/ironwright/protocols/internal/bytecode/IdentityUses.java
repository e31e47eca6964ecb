package dev.ironwright.protocols.internal.bytecode;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.stream.StreamSupport;

/// Finds the classes whose results the loader may change by removing the effects of identity.
public final class IdentityUses {

    private IdentityUses() {}

    /// Returns true if a class has [ValueComparisons], or refers to a method that is listed in
    /// [HashReplacements].
    ///
    /// @param classLoader provides the class files of the types that the code uses
    public static boolean areIn(ClassModel classFile, ClassLoader classLoader) {
        return StreamSupport.stream(classFile.constantPool().spliterator(), false)
                        .anyMatch(IdentityUses::isReplacedHashMethod)
                || classFile.methods().stream()
                        .anyMatch(method -> !ValueComparisons.in(method, classLoader).isEmpty());
    }

    private static boolean isReplacedHashMethod(PoolEntry entry) {
        if (!(entry instanceof MemberRefEntry member)) {
            return false;
        }
        var owner = member.owner().asInternalName().replace('/', '.');
        var name = member.name().stringValue();
        return HashReplacements.ofInstanceMethod(owner, name).isPresent()
                || HashReplacements.ofStaticMethod(owner, name).isPresent();
    }
}
