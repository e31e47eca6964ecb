package dev.ironwright.workbench.start;

import dev.ironwright.explorer.Step;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.state.WindowState;

import java.util.List;
import java.util.function.Predicate;

/// The instructions for the start page's models. Tests execute their wording.
final class Guides {
    static final List<Instruction> IRON_RSL =
            List.of(
                    new Instruction(
                            "To commit a request, click *SendRequest* on client0, and click"
                                    + " *Run until quiet*.",
                            took("client0", "ReceiveReply")),
                    new Instruction(
                            "To stop the leader, click the *power icon* on replica0.",
                            stopped("replica0")),
                    new Instruction(
                            "Followers suspect a leader only while a request waits. Click"
                                    + " *SendRequest* on client0, and click *Run until quiet*.",
                            tookWithout("replica0", "replica2", "ProcessRequest")),
                    new Instruction(
                            "A quorum must suspect the leader. Click *Timeout* on replica1,"
                                    + " click *Timeout* on replica2, and click *Run until quiet*.",
                            tookWithout("replica0", "client0", "ReceiveReply")),
                    Instruction.last(
                            "A new leader has answered the request. Select an earlier step"
                                    + " in the diagram to try something else from there."));

    static final List<Instruction> VIEWSTAMPED_REPLICATION =
            List.of(
                    new Instruction(
                            "The client has sent a request. To commit it, click *Run until"
                                    + " quiet*.",
                            took("replica0", "CommitNext")),
                    new Instruction(
                            "To stop the primary, click the *power icon* on replica0.",
                            stopped("replica0")),
                    new Instruction(
                            "To send a second request, click *AskNext* on client0.",
                            tookWithout("replica0", "client0", "AskNext")),
                    new Instruction(
                            "To start a view change, click *Timeout* on replica1, and click"
                                    + " *Run until quiet*.",
                            tookWithout("replica0", "replica1", "CommitNext")),
                    Instruction.last(
                            "The new primary has committed the request. Select an earlier"
                                    + " step in the diagram to try something else from there."));

    static final List<Instruction> RAFT =
            List.of(
                    new Instruction(
                            "To elect a leader, click *Timeout* on server0, and click *Run"
                                    + " until quiet*.",
                            took("server0", "BecomeLeader")),
                    new Instruction(
                            "To commit an entry, click *ClientRequest* on server0, and"
                                    + " click *Run until quiet*.",
                            took("server0", "AdvanceCommitIndex")),
                    new Instruction(
                            "To stop the leader, click the *power icon* on server0.",
                            stopped("server0")),
                    new Instruction(
                            "To elect its successor, click *Timeout* on server1, and click"
                                    + " *Run until quiet*.",
                            tookWithout("server0", "server1", "BecomeLeader")),
                    new Instruction(
                            "Two of three servers are a quorum. Click *ClientRequest* on"
                                    + " server1, and click *Run until quiet*.",
                            tookWithout("server0", "server1", "AdvanceCommitIndex")),
                    Instruction.last(
                            "The new leader has committed the entry. Select an earlier step"
                                    + " in the diagram to try something else from there."));

    static final List<Instruction> STALL =
            List.of(
                    new Instruction(
                            "This Raft leader never checks its quorum. Press *F5* to search"
                                    + " for a state from which the cluster does not recover.",
                            window -> !window.counterexamples().entriesProperty().get().isEmpty()),
                    Instruction.last(
                            "The leader cannot hear a majority, but its heartbeats keep the"
                                    + " followers from electing another. To try an election"
                                    + " yourself, click *Timeout* on a follower."));

    static final List<Instruction> CHECK_AND_EXPORT =
            List.of(
                    new Instruction(
                            "Read the actions and claims, then press *F5* to check every"
                                    + " state within the bounds.",
                            allClaims(ClaimVerdict::isSuccess)),
                    new Instruction(
                            "To generate a Maven project, click *Export the"
                                    + " implementation*, and choose a folder.",
                            Guides::isExported),
                    Instruction.last(
                            "Select a file to read it. The README lists the claims and the"
                                    + " bounds within which they were checked."));

    static final List<Instruction> FAILOVER =
            List.of(
                    new Instruction(
                            "This election has a bug. Press *F5* to search for a term with"
                                    + " two leaders.",
                            window -> !window.counterexamples().entriesProperty().get().isEmpty()),
                    new Instruction(
                            "One node votes twice in a term. Click *Model*, change *term <"
                                    + " self.term* to *term <= self.term* in GrantVote, and press"
                                    + " *F5*.",
                            allClaims(ClaimVerdict::isSuccess)),
                    new Instruction(
                            "A check covers only its bounds. For any number of nodes, click"
                                    + " *Claims*, and click *Prove*. Finding the lemmas can take a"
                                    + " minute.",
                            allClaims(ClaimVerdict::isProved)),
                    new Instruction(
                            "To generate the servers, click *Export the implementation*,"
                                    + " and choose a folder.",
                            allClaims(ClaimVerdict::isProved).and(Guides::isExported)),
                    Instruction.last(
                            "The README lists the proved claims and their assumptions."
                                    + " Press *F10* to run the servers, then stop their leader."));

    private Guides() {}

    private static Predicate<WindowState> took(String host, String action) {
        return onPath(node -> isStep(node, host, action));
    }

    private static Predicate<WindowState> stopped(String host) {
        return onPath(node -> isStopped(node, host));
    }

    private static Predicate<WindowState> tookWithout(
            String stoppedHost, String host, String action) {
        return onPath(node ->
                isStep(node, host, action) && isStopped(node.parent().orElseThrow(), stoppedHost));
    }

    private static Predicate<WindowState> onPath(Predicate<ExplorationNode> condition) {
        return window ->
                window.explore().explorationTree().stream()
                        .flatMap(tree -> tree.currentNode().pathFromRoot().stream())
                        .anyMatch(condition);
    }

    private static boolean isStep(ExplorationNode node, String host, String action) {
        return node.incomingTransition()
                .filter(it ->
                        it.step() instanceof Step.Taken step
                                && step.host().toString().equals(host)
                                && step.action().getClass().getSimpleName().equals(action))
                .isPresent();
    }

    private static boolean isStopped(ExplorationNode node, String host) {
        return node.interventions().stoppedHosts().stream()
                .anyMatch(it -> it.toString().equals(host));
    }

    private static Predicate<WindowState> allClaims(Predicate<ClaimVerdict> condition) {
        return window -> {
            var verdicts =
                    window.claims().rowsProperty().get().stream()
                            .map(row -> row.status().verdict())
                            .filter(verdict -> verdict != ClaimVerdict.NOT_CHECKED)
                            .toList();
            return !verdicts.isEmpty() && verdicts.stream().allMatch(condition);
        };
    }

    private static boolean isExported(WindowState window) {
        return window.analyses().codeExport().followUpProperty().get().writtenProject().isPresent();
    }
}
