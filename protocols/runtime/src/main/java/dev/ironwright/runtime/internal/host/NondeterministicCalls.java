package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.machine.MachineLoader;

import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Finds the clocks and random numbers that a service's machine uses. It recognizes only the usual
/// calls, in the machine's own package, so an empty result proves nothing.
public final class NondeterministicCalls {

    private static final Pattern CALL =
            Pattern.compile(
                    String.join(
                            "|",
                            "java/time/\\w+\\.now\\(",
                            "java/lang/System\\.(currentTimeMillis|nanoTime)",
                            "java/lang/Math\\.random",
                            "java/util/UUID\\.randomUUID",
                            "java/util/concurrent/ThreadLocalRandom\\.current",
                            "java/.*/(\\w*Random|Date)\\.<init>\\(\\)"));

    private NondeterministicCalls() {}

    /// Returns a warning for each such call, if the server belongs to a service.
    public static List<String> warningsFor(Class<?> serverClass) {
        return MachineLoader.bindingOf(serverClass)
                .map(it -> warningsFor(serverClass, it.classes()))
                .orElse(List.of());
    }

    private static List<String> warningsFor(Class<?> serverClass, List<Class<?>> roots) {
        var names = roots.stream().map(DigestedClasses::nameOf).toList();
        var classes = new DigestedClasses(serverClass, roots, CodeDescription.Omissions.NONE);
        var code = new ReachableCode(classes, Set.of(), names);
        var warnings = new TreeSet<String>();
        for (var method : code.methods()) {
            var caller = MethodReferences.Member.of(method);
            var owner = ClassDesc.ofInternalName(caller.owner());
            // A constructor may well put the client's time into a command.
            if (caller.name().equals("<init>")
                    || !owner.packageName().equals(roots.getFirst().getPackageName())) {
                continue;
            }
            for (var call : new MethodReferences(method).calls) {
                var callee = call.owner() + "." + call.name();
                if (CALL.matcher(callee + call.descriptor()).lookingAt()) {
                    warnings.add(
                            "%s.%s calls %s. Replicas diverge if a state or reply depends on that; put the value into the command instead."
                                    .formatted(
                                            owner.displayName(),
                                            caller.name(),
                                            callee.replace('/', '.')));
                }
            }
        }
        return List.copyOf(warnings);
    }
}
