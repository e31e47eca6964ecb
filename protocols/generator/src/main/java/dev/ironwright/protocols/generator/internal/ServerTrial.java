package dev.ironwright.protocols.generator.internal;

import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Triggered;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.runtime.ActionTimer;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.simulation.BusyActions;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Loads a generated project's servers in memory, to report when they take their actions.
public final class ServerTrial {

    private ServerTrial() {}

    /// Describes each timer, including those that only the name of an action implies.
    public static List<String> describeTimers(GeneratedProject project) {
        return project.server().stream()
                .flatMap(className -> instantiate(project, className).timers().stream())
                .map(ServerTrial::describe)
                .toList();
    }

    private static String describe(ActionTimer timer) {
        if (!timer.isRandomized()) {
            return "%s repeats every %s ms".formatted(timer.action(), timer.millis());
        }
        var restarting =
                timer.restartedBy().isEmpty()
                        ? "no other action"
                        : String.join(", ", timer.restartedBy());
        return "%s waits %s to %s ms, restarted by %s"
                .formatted(timer.action(), timer.millis(), 2 * timer.millis(), restarting);
    }

    /// Returns a warning for each timer that only the name of its action selects.
    public static List<String> timerWarnings(GeneratedProject project, Model model) {
        return project.server()
                .map(className -> timerWarnings(instantiate(project, className), model))
                .orElse(List.of());
    }

    /// Like [#timerWarnings(GeneratedProject, Model)], for servers that are already compiled.
    public static List<String> timerWarnings(HostCode code, Model model) {
        return code.timers().stream()
                .filter(timer ->
                        model.action(timer.action())
                                .filter(it -> !isTimerIntended(it.record()))
                                .isPresent())
                .map(ServerTrial::timerWarning)
                .toList();
    }

    /// The actions of the built-in samples are named for their timers, and users cannot edit them.
    private static boolean isTimerIntended(Class<?> action) {
        var classFile = "/" + ClassFiles.internalName(action) + ".class";
        boolean isBuiltIn =
                classFile.startsWith("/dev/ironwright/samples/")
                        && Model.class.getResource(classFile) != null;
        return isBuiltIn || action.isAnnotationPresent(Triggered.class);
    }

    private static String timerWarning(ActionTimer timer) {
        var delay =
                timer.isRandomized()
                        ? timer.millis() + " to " + 2 * timer.millis()
                        : "" + timer.millis();
        return ("%s has a timer only because of its name, so each of its steps waits %s ms."
                        + " Add @Triggered(Trigger.%s) to keep the timer, or"
                        + " @Triggered(Trigger.AUTOMATIC) to remove it.")
                .formatted(
                        timer.action(),
                        delay,
                        timer.isRandomized() ? Trigger.TIMEOUT : Trigger.PERIODIC);
    }

    /// Returns the warning of [BusyActions], if any. The project must compile.
    public static Optional<String> warning(GeneratedProject project, Model model) {
        return project.server()
                .flatMap(className -> {
                    var code = instantiate(project, className);
                    var servers =
                            model.within(Map.of(), Optional.empty()).hosts().stream()
                                    .filter(host -> code.serverRoles().contains(host.role()))
                                    .map(host -> new HostName(host.role(), host.index()))
                                    .toList();
                    return BusyActions.warning(
                            code, servers, ServerParameters.startValuesOf(project));
                });
    }

    private static HostCode instantiate(GeneratedProject project, String className) {
        var loader =
                new MemoryLoader(
                        InMemory.compile(project.sources()).classes(),
                        HostCode.class.getClassLoader());
        try {
            return loader.loadClass(className)
                    .asSubclass(HostCode.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot instantiate the generated server class " + className, e);
        }
    }
}
