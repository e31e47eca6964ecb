package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.internal.bytecode.MemberName;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the classes of a model that a client's code may instantiate.
///
/// It follows calls by the method's name. Any instance method of an instantiated class counts as
/// called, and using a class runs its static initializer.
final class CreatedTypes {

    private static final String CONSTRUCTOR = "<init>";
    private static final String INITIALIZER = "<clinit>";

    private final ModelClassIndex index;
    private final Set<MemberName> reached;

    /// @param clientClasses the classes whose instances run in the client
    CreatedTypes(Class<?> protocol, List<? extends Class<?>> clientClasses) {
        index = new ModelClassIndex(protocol);
        reached =
                index.reachableMembers(
                        clientClasses.stream().map(type -> MemberName.of(type, CONSTRUCTOR)),
                        it ->
                                index.classFile(it.owner()).stream()
                                        .flatMap(type -> usesOf(type, it)));
    }

    boolean contains(Class<?> type) {
        var constructor = MemberName.of(type, CONSTRUCTOR);
        return reached.contains(constructor) && index.classFile(constructor.owner()).isPresent();
    }

    private static Stream<MemberName> usesOf(ClassModel type, MemberName member) {
        var name = member.name();
        var uses = Stream.<MemberName>builder().add(new MemberName(member.owner(), INITIALIZER));
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .forEach(supertype -> uses.add(new MemberName(supertype.asInternalName(), name)));
        for (var method : type.methods()) {
            if (method.methodName().equalsString(name)
                    || (name.equals(CONSTRUCTOR) && !method.flags().has(AccessFlag.STATIC))) {
                method.code().ifPresent(code -> code.forEach(it -> usesOf(it).forEach(uses)));
            }
        }
        return uses.build();
    }

    private static Stream<MemberName> usesOf(CodeElement element) {
        return element instanceof FieldInstruction field
                ? Stream.of(new MemberName(field.owner().asInternalName(), INITIALIZER))
                : MemberName.calledBy(element);
    }
}
