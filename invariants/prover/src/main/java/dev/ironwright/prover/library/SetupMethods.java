package dev.ironwright.prover.library;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Network;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicClocks.Limits;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicFaults;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The methods of `Setup` and `Local`.
final class SetupMethods {

    /// Settings that only remove executions or do not concern safety, so that a proof without them
    /// also covers the model with them.
    private static final Set<String> IGNORED_SETTINGS =
            Set.of(
                    "symmetric",
                    "capacity",
                    "assume",
                    "mayStop",
                    "roundRobin",
                    "fairDelivery",
                    "fairLoss",
                    "fairClocks",
                    "assumeLastTick",
                    "fairRestart",
                    "fairHealing",
                    "handlingRetries",
                    "clients",
                    "programs",
                    "boundingSessions",
                    "requestLimit",
                    "weaklyFair",
                    "stronglyFair",
                    "weaklyFairOneOf",
                    "stronglyFairOneOf",
                    "weaklyFairWhen",
                    "stronglyFairWhen");

    private SetupMethods() {}

    static Layout call(Layout layout, LibraryCall call) {
        if (IGNORED_SETTINGS.contains(call.name())) {
            return layout;
        }
        if (call.name().equals("shared") && !call.arguments().isEmpty()) {
            boolean listsValues =
                    call.arguments().size() == 1 && call.argument(0) instanceof SymbolicCollection;
            return layout.withShared(listsValues ? call.collection(0) : call.spreadArguments());
        }
        return switch (call.signature()) {
            case "hosts/3" ->
                    layout.withRole(
                            new Role(
                                    call.argument(0).payloadAs(Class.class),
                                    call.integer(1),
                                    call.argument(2)));
            case "over/1" -> layout.withNetwork(networkOf(call.argument(0).term()));
            case "faults/1" ->
                    layout.withFaults(
                            layout.faults()
                                    .mergeWith(call.argument(0).payloadAs(SymbolicFaults.class)));
            case "clocks/1" -> layout.withClocks(new Limits(call.integer(0), Optional.empty()));
            case "clocks/2" -> layout.withClocks(Limits.of(call.integer(0), call.integer(1)));
            case "withoutFaults/0" -> layout.withFaults(SymbolicFaults.NONE);
            case "ghost/1" ->
                    isOpaque(call.argument(0))
                            ? layout
                            : layout.withGhost(ghostClassOf(call.argument(0)), call.argument(0));
            case "withoutGhost/0" -> layout.withGhosts(Map.of());
            case "where/2", "where/3" -> layout.withRestrictedInitialStates();
            default ->
                    throw new UnsupportedConstructException(
                            "the setting Setup." + call.name(),
                            "Remove the call for the proof, or leave this model to a check.");
        };
    }

    private static Class<?> ghostClassOf(Value ghost) {
        if (ghost instanceof Value.Choice choice
                && ghostClassOf(choice.ifTrue()) == ghostClassOf(choice.ifFalse())) {
            return ghostClassOf(choice.ifTrue());
        }
        if (ghost instanceof Value.Composite composite) {
            return composite.type();
        }
        throw new UnsupportedConstructException(
                "a ghost whose class depends on a bound", "Declare one record as the ghost.");
    }

    /// Opaque ghost variables are left out, because no step depends on them.
    private static boolean isOpaque(Value ghost) {
        return ghost instanceof Value.Scalar scalar && OpaqueTypes.isOpaque(scalar.type());
    }

    private static Network networkOf(Term ordinal) {
        if (!ordinal.isNumber()) {
            throw new UnsupportedConstructException(
                    "a network that depends on the bounds",
                    "Fix the bound that selects it " + Advice.WITH_FIXED_BOUNDS.text() + ".");
        }
        return List.of(Network.values()).get((int) ordinal.value());
    }

    static Value callLocal(Layout.HostContext context, LibraryCall call) {
        var ownRole = context.role();
        return switch (call.signature()) {
            case "self/0" -> context.self();
            case "index/0" -> Value.of(Role.indexOf(context.self()));
            case "role/0" -> ownRole.hosts();
            case "peers/0" -> ownRole.hosts().toSet().minus(context.self()).asList();
            case "next/0" -> ownRole.hostAfter(context.self());
            case "hosts/0" -> context.layout().hosts();
            case "hosts/1" ->
                    context.layout().role(call.argument(0).payloadAs(Class.class)).hosts();
            case "host/1" -> {
                var role = context.layout().role(call.argument(0).payloadAs(Class.class));
                Failures.failIf(Terms.not(Terms.equal(role.size(), Terms.ONE)));
                yield role.host(Terms.ZERO);
            }
            default -> throw call.unsupported();
        };
    }
}
