package dev.ironwright.runtime.internal.host;

import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.invoke.MethodHandleInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The classes and members that the instructions of one method use.
final class MethodReferences {

    private static final Pattern CLASS_IN_SIGNATURE = Pattern.compile("L([^;<:]+)[;<]");
    private static final Pattern CLASS_NAME = Pattern.compile("[\\w$]++(\\.[\\w$]++)*+");

    /// The classes whose instances the method may handle.
    final List<String> types = new ArrayList<>();

    /// The string constants that have the form of a class name, as internal names.
    final List<String> possibleClassNames = new ArrayList<>();

    final List<Member> calls = new ArrayList<>();
    final List<Member> staticReads = new ArrayList<>();
    final List<Member> staticWrites = new ArrayList<>();

    /// A method or field, which `owner` declares or inherits.
    record Member(String owner, String name, String descriptor) {

        static Member of(MemberRefEntry entry) {
            return new Member(
                    entry.owner().asInternalName(),
                    entry.name().stringValue(),
                    entry.type().stringValue());
        }

        static Member of(MethodModel method) {
            return new Member(
                    DigestedClasses.nameOf(method.parent().orElseThrow()),
                    method.methodName().stringValue(),
                    method.methodType().stringValue());
        }
    }

    MethodReferences(MethodModel method) {
        method.code().ifPresent(code -> code.forEach(this::add));
    }

    /// Returns the classes in a descriptor or a generic signature.
    static List<String> classesIn(String signature) {
        return CLASS_IN_SIGNATURE.matcher(signature).results().map(it -> it.group(1)).toList();
    }

    private void add(CodeElement element) {
        switch (element) {
            case InvokeInstruction it
                    when it.name().equalsString("desiredAssertionStatus") && !types.isEmpty() ->
                    types.removeLast(); // For `assert`, javac loads the outermost class.
            case InvokeInstruction it ->
                    addCall(Member.of(it.method()), it.opcode() == Opcode.INVOKESTATIC);
            case FieldInstruction it when it.opcode() == Opcode.GETSTATIC ->
                    staticReads.add(Member.of(it.field()));
            case FieldInstruction it when it.opcode() == Opcode.PUTSTATIC ->
                    staticWrites.add(Member.of(it.field()));
            case FieldInstruction it -> types.add(it.owner().asInternalName());
            case TypeCheckInstruction it -> addConstant(it.type().asSymbol());
            case NewReferenceArrayInstruction it -> addConstant(it.componentType().asSymbol());
            case ConstantInstruction it -> addConstant(it.constantValue());
            case InvokeDynamicInstruction it -> {
                addConstant(it.typeSymbol().returnType());
                addConstant(it.bootstrapMethod());
                it.bootstrapArgs().forEach(this::addConstant);
            }
            default -> {}
        }
    }

    private void addCall(Member method, boolean isStatic) {
        calls.add(method);
        if (!isStatic) {
            types.add(method.owner());
        }
    }

    private void addConstant(ConstantDesc constant) {
        switch (constant) {
            case ClassDesc it -> types.addAll(classesIn(it.descriptorString()));
            case String it when CLASS_NAME.matcher(it).matches() ->
                    possibleClassNames.add(it.replace('.', '/'));
            case DirectMethodHandleDesc it -> {
                boolean isStatic = it.refKind() == MethodHandleInfo.REF_invokeStatic;
                for (var owner : classesIn(it.owner().descriptorString())) {
                    addCall(new Member(owner, it.methodName(), it.lookupDescriptor()), isStatic);
                }
            }
            case DynamicConstantDesc<?> it -> {
                addConstant(it.bootstrapMethod());
                it.bootstrapArgsList().forEach(this::addConstant);
            }
            default -> {}
        }
    }
}
