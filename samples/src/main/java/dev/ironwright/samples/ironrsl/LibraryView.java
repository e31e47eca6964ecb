package dev.ironwright.samples.ironrsl;

/// What an application learns from a replica that it embeds. No action uses this class.
public final class LibraryView {

    private LibraryView() {}

    /// Returns the number of a leader's ballot, which no other replica leads, or else of the view.
    static long term(Replica replica) {
        var proposer = replica.proposer();
        var ballot =
                Replacement.isLeader(replica)
                        ? proposer.maxBallotISent1a()
                        : proposer.electionState().currentView();
        return ballot.toViewNumber(replica.acceptor().lastCheckpointedOperation().size());
    }

    static boolean isRead(Replica replica, String request) {
        return replica.executor().app().isRead(request);
    }
}
