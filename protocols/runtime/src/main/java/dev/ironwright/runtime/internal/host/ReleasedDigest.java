package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.ReplicaView;
import dev.ironwright.runtime.internal.io.TextDigest;
import dev.ironwright.runtime.internal.machine.Fields;
import dev.ironwright.runtime.internal.machine.MachineLoader;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Computes version 1 of the code digest: the one hash that [HostCode#codeDigest] returns, and that
/// released data directories, backups, peers and `@CompatibleCode` contain.
///
/// **This class is frozen.** It hides what generated code has gained up to 0.5.0, so that such code
/// hashes like that of earlier releases. For a later change, declare the earlier model part of the
/// [CodeDigest] compatible instead.
public final class ReleasedDigest {
    private static final ClassValue<String> DIGESTS =
            Fields.cachedByClass(type ->
                    MachineLoader.bindingOf(type)
                            .map(it -> TextDigest.of(of(type, it.classes()) + it.fingerprint()))
                            .orElseGet(() -> of(type, List.of())));

    private static final ClassValue<String> WHOLE_CLASS_DIGESTS =
            Fields.cachedByClass(ReleasedDigest::ofWholeClasses);

    private ReleasedDigest() {}

    public static String of(Class<?> serverClass) {
        return DIGESTS.get(serverClass);
    }

    /// Returns a digest that also covers an application's state machine and the types of its
    /// commands and replies, with their sealed cases and components. The result is not cached.
    ///
    /// @throws IllegalArgumentException if the class file of an application's root is unavailable
    public static String of(Class<?> serverClass, List<Class<?>> applicationRoots) {
        return hash(
                serverClass, CodeDescription.of(serverClass, applicationRoots, new Additions()));
    }

    /// Returns the digest that earlier releases stored, in which an application's classes count
    /// in full. If all their methods are reachable, it equals [#of(Class)].
    public static String ofWholeClasses(Class<?> serverClass) {
        return hash(serverClass, CodeDescription.ofWholeClasses(serverClass, new Additions()));
    }

    /// Returns whether a stored or declared digest, of any release, identifies this code.
    public static boolean identifies(String digest, HostCode code) {
        var current = code.codeDigest();
        return digest.equals(current)
                || (current.equals(of(code.getClass()))
                        && digest.equals(WHOLE_CLASS_DIGESTS.get(code.getClass())));
    }

    /// Returns the lines of the model's methods, from which [Refactorings] are recorded.
    static Set<String> describeModel(Class<?> serverClass) {
        return CodeDescription.of(serverClass, List.of(), new Additions()).modelLines();
    }

    private static String hash(Class<?> serverClass, CodeDescription code) {
        var lines = new TreeSet<>(code.modelLines());
        lines.addAll(code.machineLines());
        return TextDigest.of(String.join("\n", Refactorings.of(serverClass).undoIn(lines)));
    }

    /// The generated code that earlier releases lack. None of it changes the result of a replay.
    private static final class Additions implements CodeDescription.Omissions {
        private static final int TIMER_GUARD_LENGTH = 4;
        private static final String NODE = "Ldev/ironwright/runtime/EmbeddedNode";

        /// The digest of 0.2.0 covered a node if a state machine was nested in a class that used it.
        private static final Set<String> NODE_METHODS =
                Set.of(
                        "keepOpenAtExit()V",
                        "moveTo(Ljava/nio/file/Path;)V",
                        "leaderTerm()Ljava/util/OptionalLong;",
                        "health()" + NODE + "$Health;");

        private static final String APPLIED_STATE = "appliedState";
        private static final Set<String> REQUEST_LISTS =
                Set.of("executedRequests", "votedRequests", "newestReply");
        private static final Pattern RESIZE_METHOD =
                Pattern.compile(
                        "resize\\(L[^;]+;Ljava/util/Map;L[^;]+Local;\\)Ljava/util/Optional;"
                                + "|encodeResized\\(L[^;]+Saved;\\)Ljava/util/function/Supplier;");
        private static final Pattern LIST_CLASS =
                Pattern.compile(".*/runtime/(Host)?PersistentList");
        private static final Pattern PARAMETERS_CLASS =
                Pattern.compile(".*/runtime/(Host)?Parameters");
        private static final Pattern SHARING_CLASS = Pattern.compile(".*/runtime/(Host)?Sharing");

        @Override
        public boolean includes(MethodModel method) {
            return isNodeMethod(method) || comparesReplicas(method) || resizes(method);
        }

        @Override
        public List<CodeElement> removeFrom(String methodName, List<CodeElement> code) {
            var remaining =
                    code.stream()
                            .filter(it ->
                                    !(it instanceof InvokeInstruction call
                                            && completesNode(call.method())))
                            .toList();
            return withoutSharing(withoutTimerGuards(methodName, remaining)).stream()
                    .map(Additions::withoutTextCheck)
                    .toList();
        }

        @Override
        public void removeReferences(ClassModel type, List<String> names) {
            for (var entry : type.constantPool()) {
                if (entry instanceof MemberRefEntry it && completesNode(it)) {
                    names.remove(it.owner().asInternalName());
                }
            }
            names.removeAll(classesOnlyUsedToCompare(type));
        }

        private static boolean isNodeMethod(MethodModel method) {
            return NODE_METHODS.contains(
                            method.methodName().stringValue() + method.methodType().stringValue())
                    && method.parent().orElseThrow().fields().stream()
                            .anyMatch(it -> it.fieldType().equalsString(NODE + ";"));
        }

        /// Returns whether this is the method by which a library completes a node or its view.
        private static boolean completesNode(MemberRefEntry method) {
            return method.name().equalsString("forLibrary")
                    && method.type().stringValue().startsWith("(" + NODE);
        }

        private static boolean comparesReplicas(MethodModel method) {
            var name = method.methodName().stringValue();
            if (method.flags().has(AccessFlag.STATIC)) {
                var returnType = method.methodTypeSymbol().returnType();
                return name.equals(APPLIED_STATE) && returnType.equals(ConstantDescs.CD_Object);
            }
            return (name.equals(APPLIED_STATE) || REQUEST_LISTS.contains(name))
                    && isReplicaView(method.parent().orElseThrow());
        }

        private static boolean resizes(MethodModel method) {
            var name = method.methodName().stringValue();
            return RESIZE_METHOD.matcher(name + method.methodType().stringValue()).matches()
                    || (name.matches("resize|canResize")
                            && isReplicaView(method.parent().orElseThrow()));
        }

        private static Set<String> classesOnlyUsedToCompare(ClassModel type) {
            if (!isReplicaView(type)) {
                return Set.of();
            }
            var libraries = new HashSet<String>();
            var others = new HashSet<String>();
            for (var entry : type.constantPool()) {
                if (entry instanceof MemberRefEntry member) {
                    var owners =
                            REQUEST_LISTS.contains(member.name().stringValue())
                                    ? libraries
                                    : others;
                    owners.add(member.owner().asInternalName());
                }
            }
            libraries.removeAll(others);
            return libraries;
        }

        private static boolean isReplicaView(ClassModel type) {
            return DigestedClasses.supertypesOf(type)
                    .contains(DigestedClasses.nameOf(ReplicaView.class));
        }

        /// Removes each `if (isDue("Action"))` of a generated host, which earlier releases lack.
        /// The condition is always true while one of their journals is replayed.
        private static List<CodeElement> withoutTimerGuards(
                String methodName, List<CodeElement> code) {
            if (!methodName.equals("tryAll")) {
                return code;
            }
            var remaining = new ArrayList<CodeElement>();
            for (var element : code) {
                remaining.add(element);
                var tail =
                        remaining.subList(
                                Math.max(0, remaining.size() - TIMER_GUARD_LENGTH),
                                remaining.size());
                if (isTimerGuard(tail)) {
                    tail.clear();
                }
            }
            return remaining;
        }

        private static boolean isTimerGuard(List<CodeElement> code) {
            return code.size() == TIMER_GUARD_LENGTH
                    && code.get(0) instanceof LoadInstruction load
                    && load.slot() == 0
                    && code.get(1) instanceof ConstantInstruction
                    && code.get(2) instanceof InvokeInstruction call
                    && call.name().equalsString("isDue")
                    && code.get(3) instanceof BranchInstruction branch
                    && branch.opcode() == Opcode.IFEQ;
        }

        /// Returns the code with `List.copyOf` for its replacement, and without `Sharing.frozen`.
        private static List<CodeElement> withoutSharing(List<CodeElement> code) {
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

        /// The digest of 0.2.0 also covered a client, which did not yet check a request's text.
        private static CodeElement withoutTextCheck(CodeElement element) {
            if (element instanceof InvokeInstruction call
                    && isCallOf(PARAMETERS_CLASS, "request", call)) {
                var original =
                        ConstantPoolBuilder.of()
                                .methodRefEntry(call.owner().asSymbol(), "utf8", call.typeSymbol());
                return InvokeInstruction.of(call.opcode(), original);
            }
            return element;
        }

        private static boolean isCallOf(Pattern owner, String method, InvokeInstruction call) {
            return call.name().equalsString(method)
                    && owner.matcher(call.owner().asInternalName()).matches();
        }
    }
}
