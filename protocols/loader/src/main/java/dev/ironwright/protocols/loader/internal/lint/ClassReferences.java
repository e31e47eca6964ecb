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
record ClassReferences(List<PoolEntry> constants) {

    static ClassReferences by(Class<?> type) {
        var found = new ArrayList<PoolEntry>();
        ClassFiles.parse(type).ifPresent(file -> file.constantPool().forEach(found::add));
        return new ClassReferences(found);
    }

    /// True when it uses a member of the type, or has something of the type.
    boolean uses(Class<?> type) {
        var described = "L" + ClassFiles.internalName(type) + ";";
        return usesMember(type, _ -> true)
                || constants.stream()
                        .anyMatch(constant ->
                                constant instanceof Utf8Entry text
                                        && text.stringValue().contains(described));
    }

    /// True when it uses a member of the type that has a name like this; a constructor is `<init>`.
    boolean usesMember(Class<?> type, Predicate<String> name) {
        return constants.stream()
                .anyMatch(constant ->
                        constant instanceof MemberRefEntry member
                                && member.owner().name().equalsString(ClassFiles.internalName(type))
                                && name.test(member.name().stringValue()));
    }

    /// True when it names the type in any way; a class names all that are nested in it.
    boolean names(Class<?> type) {
        return uses(type)
                || constants.stream()
                        .anyMatch(constant ->
                                constant instanceof ClassEntry other
                                        && other.name()
                                                .equalsString(ClassFiles.internalName(type)));
    }
}
