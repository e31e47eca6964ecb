package dev.ironwright.invariants.induction.kind;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.CopyMethods;

import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// A call of a method or constructor, with the kinds of its operands.
///
/// @param operands the receiver, if there is one, and then the arguments
record Call(ClassDesc owner, String name, MethodTypeDesc type, List<NumberKind> operands) {

    private static final Pattern CONTAINER_NAME =
            Pattern.compile(
                    ".*(Collection|Iterable|Iterator|List|Set|Map|Entry|Queue|Deque|Stream|Optional|\\[).*");
    private static final Pattern MAPPING_METHOD = Pattern.compile("map|mapTo.*|flatMap.*|mapOf");
    private static final Set<String> UNKEYED_MAP_METHODS = Set.of("containsValue", "setValue");

    /// Returns the name under which a method's kinds are stored. Methods that may override each
    /// other share it.
    static String memberName(ClassDesc owner, String name) {
        return name.equals("<init>") || name.startsWith("lambda$")
                ? owner.displayName() + name
                : name;
    }

    /// Merges the kinds that this call relates, and returns the kind of its result.
    NumberKind apply(NumberKinds kinds) {
        var arguments = operands.subList(operands.size() - type.parameterCount(), operands.size());
        if (CopyMethods.isWith(name, type)) {
            arguments.getFirst().part("result").merge(arguments.getLast());
            return new NumberKind();
        }
        if (name.equals("equals")) {
            operands.forEach(operand -> operand.merge(operands.getFirst()));
            return new NumberKind();
        }
        if (!owner.isArray() && kinds.isModelClass(ClassFiles.internalName(owner))) {
            kinds.recordCall(name);
            for (int i = 0; i < arguments.size(); i++) {
                kinds.ofParameter(memberName(owner, name), arguments.size(), i)
                        .merge(arguments.get(i));
            }
            return kinds.ofMember(memberName(owner, name));
        }
        if (isFunction(owner) && arguments.size() < operands.size()) {
            for (int i = 0; i < arguments.size(); i++) {
                operands.getFirst().part("argument" + i).merge(arguments.get(i));
            }
            return operands.getFirst().part("result");
        }
        return owner.packageName().equals(Values.class.getPackageName())
                        && !owner.displayName().equals("Values")
                ? applyModellingApi(kinds)
                : applyLibrary(kinds);
    }

    private NumberKind applyModellingApi(NumberKinds kinds) {
        return switch (name) {
            case "index" -> kinds.hostIndex();
            case "size" -> kinds.count();
            default -> type.returnType().isPrimitive() ? kinds.ofMember(name) : new NumberKind();
        };
    }

    /// Treats a library method as an operation on one container. Its other operands are keys,
    /// elements, or functions of those. This also fits methods such as `Math.max`.
    private NumberKind applyLibrary(NumberKinds kinds) {
        if (name.equals("floorMod")) {
            return operands.getLast();
        }
        var types =
                operands.size() > type.parameterCount()
                        ? type.insertParameterTypes(0, owner)
                        : type;
        boolean isMap = isMap(owner) || types.parameterCount() > 0 && isMap(types.parameterType(0));
        boolean takesKey = isMap && !UNKEYED_MAP_METHODS.contains(name);
        boolean takesIndex =
                isList(owner)
                        || types.parameterCount() > 0 && isList(types.parameterType(0))
                        || name.equals("nCopies");
        var container = new NumberKind();
        int valueCount = 0;
        for (int i = 0; i < operands.size(); i++) {
            var operandType = types.parameterType(i);
            var operand = operands.get(i);
            if (isFunction(operandType)) {
                operand.part("argument0")
                        .merge(
                                isMap && !name.equals("merge")
                                        ? container.key()
                                        : container.element());
                operand.part("argument1").merge(container.element());
                if (MAPPING_METHOD.matcher(name).matches()) {
                    return mapped(container, operand.part("result"));
                }
            } else if (isContainer(operandType)) {
                operand.merge(container);
            } else if (!operandType.equals(ConstantDescs.CD_String)) {
                boolean isKey =
                        takesKey ? valueCount++ % 2 == 0 : takesIndex && operandType.isPrimitive();
                operand.merge(isKey ? container.key() : container.element());
            }
        }
        return switch (name) {
            case "size", "count" -> isList(owner) ? container.key() : kinds.count();
            case "indexOf", "lastIndexOf", "getKey", "firstKey", "lastKey" -> container.key();
            case "keySet" -> container.keySet();
            case "entrySet" -> containing(container);
            case "collect" -> container;
            case "compare", "compareTo", "compareUnsigned" -> new NumberKind();
            default -> isContainer(type.returnType()) ? container : container.element();
        };
    }

    private NumberKind mapped(NumberKind container, NumberKind functionResult) {
        var result = name.startsWith("flat") ? functionResult : containing(functionResult);
        if (name.equals("mapOf")) {
            result.key().merge(container.element());
        }
        return result;
    }

    private static NumberKind containing(NumberKind element) {
        var container = new NumberKind();
        container.element().merge(element);
        return container;
    }

    private static boolean isFunction(ClassDesc type) {
        return type.packageName().equals("java.util.function");
    }

    private static boolean isContainer(ClassDesc type) {
        return CONTAINER_NAME.matcher(type.displayName()).matches();
    }

    private static boolean isMap(ClassDesc type) {
        return type.displayName().contains("Map");
    }

    private static boolean isList(ClassDesc type) {
        return type.displayName().endsWith("List");
    }
}
