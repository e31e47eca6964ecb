package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;

import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The types and members that a class references, according to its constant pool.
record ClassReferences(List<PoolEntry> constantPool) {

    static ClassReferences of(Class<?> type) {
        var poolEntries = new ArrayList<PoolEntry>();
        ClassFiles.parse(type)
                .ifPresent(classModel -> classModel.constantPool().forEach(poolEntries::add));
        return new ClassReferences(poolEntries);
    }

    /// Returns true if the class uses a member of the type, or names the type in a descriptor.
    boolean usesType(Class<?> type) {
        var descriptor = "L" + ClassFiles.internalName(type) + ";";
        return usesMember(type, _ -> true)
                || constantPool.stream()
                        .anyMatch(constant ->
                                constant instanceof Utf8Entry utf8Entry
                                        && utf8Entry.stringValue().contains(descriptor));
    }

    /// Returns true if the class uses a member of the type with a matching name. A constructor
    /// is named `<init>`.
    boolean usesMember(Class<?> type, Predicate<String> memberNameFilter) {
        return constantPool.stream()
                .anyMatch(constant ->
                        constant instanceof MemberRefEntry memberRef
                                && memberRef
                                        .owner()
                                        .name()
                                        .equalsString(ClassFiles.internalName(type))
                                && memberNameFilter.test(memberRef.name().stringValue()));
    }

    /// Returns true if the class names the type in any way. A class names all its nested
    /// classes.
    boolean mentionsType(Class<?> type) {
        return usesType(type)
                || constantPool.stream()
                        .anyMatch(constant ->
                                constant instanceof ClassEntry classEntry
                                        && classEntry
                                                .name()
                                                .equalsString(ClassFiles.internalName(type)));
    }
}
