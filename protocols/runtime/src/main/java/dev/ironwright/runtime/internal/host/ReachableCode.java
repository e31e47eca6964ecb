package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.host.MethodReferences.Member;

import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the methods of an application that its state machine may run. In doubt, a method counts.
///
/// A class whose instances the machine handles contributes all its instance methods, because the
/// JDK may call them. A static method or lambda counts only if reachable code refers to it, or
/// uses reflection. [ConfiguringCode] adds the methods that may pass code to the machine.
final class ReachableCode {

    private static final Pattern REFLECTION =
            Pattern.compile(
                    "java/lang/(reflect/(Method|Field|Constructor)#|invoke/MethodHandles|Class#(forName|newInstance)|ClassLoader#loadClass)");

    private final DigestedClasses classes;
    private final Set<String> modelClasses;
    private final Map<String, ClassModel> types = new HashMap<>();
    private final Set<String> initializedClasses = new HashSet<>();
    private final Map<Member, MethodModel> methods = new HashMap<>();
    private final ArrayDeque<Runnable> pendingVisits = new ArrayDeque<>();
    private final Set<Member> readFields = new HashSet<>();
    private final Set<String> possibleClassNames = new HashSet<>();
    private boolean usesReflection;

    /// @param modelClasses the classes that the digest covers already
    ReachableCode(DigestedClasses classes, Set<String> modelClasses, List<String> roots) {
        this.classes = classes;
        this.modelClasses = modelClasses;
        roots.forEach(this::addType);
        visitAll();
        new ConfiguringCode(classes, roots)
                .find(methods.keySet(), readFields)
                .forEach(this::addMethod);
        visitAll();
    }

    Collection<MethodModel> methods() {
        return methods.values();
    }

    /// Returns the classes whose instances the machine may handle.
    Collection<ClassModel> types() {
        return types.values();
    }

    private void visitAll() {
        while (!pendingVisits.isEmpty()) {
            pendingVisits.remove().run();
            if (pendingVisits.isEmpty() && usesReflection) {
                possibleClassNames.forEach(this::addType);
                List.copyOf(types.values()).forEach(this::addReflectiveTargets);
            }
        }
    }

    private void addReflectiveTargets(ClassModel type) {
        type.methods().forEach(this::addMethod);
        var name = DigestedClasses.nameOf(type);
        classes.namedBy(type).stream()
                .filter(other -> !name.startsWith(other + "$"))
                .forEach(this::addType);
    }

    private void addType(String name) {
        var type = classes.find(name).orElse(null);
        if (type != null && !modelClasses.contains(name) && types.putIfAbsent(name, type) == null) {
            pendingVisits.add(() -> visitType(type));
        }
    }

    private void visitType(ClassModel type) {
        addInitializers(DigestedClasses.nameOf(type));
        DigestedClasses.supertypesOf(type).forEach(this::addType);
        classes.providersOf(type).forEach(this::addType);
        addTypeArguments(type);
        type.findAttribute(Attributes.permittedSubclasses()).stream()
                .flatMap(it -> it.permittedSubclasses().stream())
                .forEach(it -> addType(it.asInternalName()));
        for (var field : type.fields()) {
            if (!field.flags().has(AccessFlag.STATIC)) {
                MethodReferences.classesIn(field.fieldType().stringValue()).forEach(this::addType);
                addTypeArguments(field);
            }
        }
        type.methods().stream()
                .filter(it -> !it.flags().has(AccessFlag.STATIC))
                .forEach(this::addMethod);
    }

    private void addTypeArguments(AttributedElement declaration) {
        declaration.findAttribute(Attributes.signature()).stream()
                .flatMap(it -> MethodReferences.classesIn(it.signature().stringValue()).stream())
                .forEach(this::addType);
    }

    private void addInitializers(String name) {
        if (initializedClasses.add(name)) {
            classes.methodsFor(new Member(name, "<clinit>", "()V")).forEach(this::addMethod);
        }
    }

    private void addMethod(MethodModel method) {
        var member = Member.of(method);
        if (!modelClasses.contains(member.owner()) && methods.putIfAbsent(member, method) == null) {
            pendingVisits.add(() -> visitMethod(method));
        }
    }

    private void visitMethod(MethodModel method) {
        var references = new MethodReferences(method);
        references.types.forEach(this::addType);
        possibleClassNames.addAll(references.possibleClassNames);
        readFields.addAll(references.staticReads);
        references.staticReads.forEach(field -> addInitializers(field.owner()));
        references.staticWrites.forEach(field -> addInitializers(field.owner()));
        for (var call : references.calls) {
            addInitializers(call.owner());
            classes.methodsFor(call).forEach(this::addMethod);
            if (REFLECTION.matcher(call.owner() + "#" + call.name()).lookingAt()) {
                usesReflection = true;
                classes.namedBy(method.parent().orElseThrow()).forEach(this::addType);
            }
        }
    }
}
