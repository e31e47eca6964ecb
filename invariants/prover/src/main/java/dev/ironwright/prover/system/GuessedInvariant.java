package dev.ironwright.prover.system;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Role;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// A generated invariant about roles, domains, routes, constant fields or single copies. It is
/// guessed from sampled states, and is used only if it is then proved like any claim.
///
/// @param path the path of the values that it is about
/// @param role the role of the host ids at that path, if that is what it states
/// @param mayNeedLemmas whether its proof may use the lemmas that keep actions from throwing
public record GuessedInvariant(
        String name,
        String path,
        Optional<Role> role,
        Function<SymbolicState, Term> condition,
        boolean mayNeedLemmas)
        implements Property {

    @Override
    public boolean isStateInvariant() {
        return true;
    }

    @Override
    public Term holdsInitially(SymbolicState initialState) {
        return holdsIn(initialState);
    }

    @Override
    public Term holdsForStep(SymbolicState before, SymbolicState after) {
        return Failures.ignored(() -> condition.apply(after));
    }

    /// Returns the roles that these invariants state, by path.
    public static Map<String, Role> rolesByPath(List<GuessedInvariant> invariants) {
        var roles = new HashMap<String, Role>();
        invariants.forEach(
                invariant -> invariant.role.ifPresent(role -> roles.put(invariant.path, role)));
        return roles;
    }

    /// Sets of premises are built for every obligation, so hashing must be cheap.
    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
