package dev.ironwright.invariants.induction.learner;

import java.util.Optional;

/// A quantified variable of a lemma.
///
/// @param slot the position of its value in a tuple
/// @param sort the sort that it ranges over, or that of the component that holds its collection
/// @param collection if present, it ranges over that list's indices, set's elements or map's keys
public record Variable(int slot, Sort sort, Optional<Expression> collection) {
    /// The length of a tuple. The slots before [#WITNESS] hold the universal variables.
    public static final int SLOT_COUNT = 8;

    /// The first of two slots for a packet, a host or an element that is claimed to exist.
    static final int WITNESS = 4;

    /// The slot of a component that stores the members of a quorum. No witness with a quorum
    /// has it.
    static final int OWNER = WITNESS + 1;

    /// The slot of a quorum's member.
    static final int MEMBER = 6;

    /// The slot of a packet that a quorum's member has sent.
    static final int VOTE = 7;

    public Variable(int slot, Sort sort) {
        this(slot, sort, Optional.empty());
    }

    public boolean isComponent() {
        return collection.isEmpty();
    }

    /// Returns true for the shared or ghost variables, or the environment.
    boolean isGlobal() {
        return isComponent() && sort.kind() == Sort.Kind.VARIABLES;
    }

    Optional<ValueDomain> domain() {
        return collection
                .filter(it -> it.is(Operation.DOMAIN))
                .map(it -> (ValueDomain) it.detail());
    }

    Datum[] rangeIn(Datum[] tuple, State state) {
        if (collection.isEmpty()) {
            return state.membersOf(sort);
        }
        var value = collection.get().valueIn(tuple, state);
        return value == null ? Datum.NONE : value.keys;
    }
}
