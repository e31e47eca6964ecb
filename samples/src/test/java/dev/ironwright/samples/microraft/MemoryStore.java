package dev.ironwright.samples.microraft;

import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.NopRaftStore;
import io.microraft.persistence.RestoredRaftState;

import java.util.List;

/// Stores a node's identity, term and vote across restarts, but not its log.
class MemoryStore extends NopRaftStore {
    private RaftEndpointPersistentState endpoint;
    private RaftGroupMembersView members;
    private RaftTermPersistentState term = withoutVote(0);

    static RaftTermPersistentState withoutVote(int term) {
        return new DefaultRaftModelFactory()
                .createRaftTermPersistentStateBuilder()
                .setTerm(term)
                .build();
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
        endpoint = state;
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView view) {
        members = view;
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) {
        term = state;
    }

    RestoredRaftState restore() {
        return new RestoredRaftState(endpoint, members, term, null, List.of());
    }
}
