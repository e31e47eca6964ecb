package dev.ironwright.samples.tokentermination;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Dijkstra's token-ring algorithm for distributed termination detection (EWD 840).
///
/// Node 0 sends a white token around the ring in descending order, and each node forwards it
/// when idle. A node that sends a message to a higher node may reactivate one that the token
/// has passed, so it turns black and later blackens the token. Termination is detected when a
/// white token returns to node 0 while that node is idle and white.
public final class TokenTermination implements Protocol<TokenTermination.Bounds> {

    /// The number of nodes on the ring.
    ///
    /// @param fair whether the token is eventually forwarded when possible
    public record Bounds(
            @Default("3") @Range(min = 1, max = 10) int nodes, @Default("false") boolean fair) {

        /// The nodes by number.
        public List<Integer> nodeIndexes() {
            return range(0, nodes - 1);
        }
    }

    /// The color of a node or the token. Black means that a node may have been reactivated.
    public enum Color {
        WHITE,
        BLACK
    }

    /// A node on the ring.
    public record Node(boolean active, Color color) {}

    /// The whole ring.
    ///
    /// @param token the node that has the token
    /// @param color the color of the token
    public record Ring(List<Node> nodes, int token, Color color) implements Copyable<Ring> {

        Node nodeAt(int node) {
            return nodes.get(node);
        }

        Ring withNode(int node, boolean active, Color nodeColor) {
            return with(Ring::nodes, replace(nodes, node, new Node(active, nodeColor)));
        }

        boolean sawTermination() {
            return token == 0
                    && color == Color.WHITE
                    && nodes.getFirst().equals(new Node(false, Color.WHITE));
        }
    }

    /// A condition that allows the token to move. As in TLC, each counts as a separate
    /// transition.
    public enum Reason {
        NODE_IS_DONE,
        NODE_IS_BLACK,
        TOKEN_IS_BLACK;

        boolean appliesTo(Ring ring) {
            var holder = ring.nodeAt(ring.token);
            return switch (this) {
                case NODE_IS_DONE -> !holder.active();
                case NODE_IS_BLACK -> holder.color() == Color.BLACK;
                case TOKEN_IS_BLACK -> ring.color == Color.BLACK;
            };
        }
    }

    /// The nodes start active or not, in any color, and a black token is anywhere.
    @Override
    public Setup setup(Bounds bounds) {
        var initialStates =
                nodeStateCombinations(bounds.nodes)
                        .flatMap(nodes ->
                                bounds.nodeIndexes().stream()
                                        .map(token -> new Ring(nodes, token, Color.BLACK)))
                        .toList();
        var setup = new Setup().shared(initialStates);
        return bounds.fair ? setup.weaklyFair(InitiateProbe.class, PassToken.class) : setup;
    }

    /// Returns every combination of node states for a ring of the given size.
    private static Stream<List<Node>> nodeStateCombinations(int nodes) {
        return nodes == 0
                ? Stream.of(List.of())
                : nodeStateCombinations(nodes - 1)
                        .flatMap(ring -> allNodeStates().map(node -> append(ring, node)));
    }

    private static Stream<Node> allNodeStates() {
        return Stream.of(Color.values())
                .flatMap(color -> Stream.of(new Node(true, color), new Node(false, color)));
    }

    /// After an inconclusive round, node 0 starts another with a white token.
    public record InitiateProbe(Reason reason) implements SharedAction<Ring> {
        @Override
        public Outcome<Ring> step(Ring ring) {
            if (ring.token != 0) return skip("a probe is in progress");
            if (reason == Reason.NODE_IS_DONE) {
                return skip("only a black node or token triggers a new probe");
            }
            if (!reason.appliesTo(ring)) {
                return skip("the condition named by the action's reason parameter is false");
            }
            var ringAfterWhitening = ring.withNode(0, ring.nodeAt(0).active(), Color.WHITE);
            return to(new Ring(ringAfterWhitening.nodes, ring.nodes.size() - 1, Color.WHITE));
        }
    }

    /// A node forwards the token if it is idle or the round is already inconclusive.
    public record PassToken(@In("nodeIndexes") int node, Reason reason)
            implements SharedAction<Ring> {
        @Override
        public Outcome<Ring> step(Ring ring) {
            var self = ring.nodeAt(node);
            if (node == 0) return skip("node 0 only initiates probes");
            if (ring.token != node) return skip("does not have the token");
            if (!reason.appliesTo(ring)) {
                return skip("the condition named by the action's reason parameter is false");
            }
            var ringAfterWhitening = ring.withNode(node, self.active(), Color.WHITE);
            var color = self.color() == Color.BLACK ? Color.BLACK : ring.color;
            return to(new Ring(ringAfterWhitening.nodes, node - 1, color));
        }
    }

    /// An active node sends a message, which immediately activates the receiver.
    public record SendMessage(@In("nodeIndexes") int node, @In("nodeIndexes") int receiver)
            implements SharedAction<Ring> {
        @Override
        public Outcome<Ring> step(Ring ring) {
            var self = ring.nodeAt(node);
            if (node == receiver) return skip("cannot send to itself");
            if (!self.active()) return skip("is not active");
            return to(
                    ring.withNode(receiver, true, ring.nodeAt(receiver).color())
                            .withNode(node, true, receiver > node ? Color.BLACK : self.color()));
        }
    }

    /// An active node becomes idle.
    public record Deactivate(@In("nodeIndexes") int node) implements SharedAction<Ring> {
        @Override
        public Outcome<Ring> step(Ring ring) {
            if (!ring.nodeAt(node).active()) return skip("is not active");
            return to(ring.withNode(node, false, ring.nodeAt(node).color()));
        }
    }

    /// If node 0 detects termination, all nodes are idle.
    public record TerminationIsReal(Ring ring, @In("nodeIndexes") int node) implements Invariant {
        @Override
        public boolean holds() {
            return !ring.sawTermination() || !ring.nodeAt(node).active();
        }
    }

    /// Dijkstra's invariant: all nodes that the token has passed are idle, or one of the
    /// remaining nodes is black, or the token is black.
    public record BehindTheTokenAllAreDone(Ring ring, @In("nodeIndexes") int node)
            implements Invariant {
        @Override
        public boolean holds() {
            return node <= ring.token
                    || !ring.nodeAt(node).active()
                    || ring.color == Color.BLACK
                    || ring.nodes.subList(0, ring.token + 1).stream()
                            .anyMatch(each -> each.color() == Color.BLACK);
        }
    }

    /// Termination is detected within three rounds of the token.
    ///
    /// The first round may leave black nodes behind. The second whitens them but may return a
    /// black token. In the third, everything is white.
    @When("fair")
    public record DoneIsSeen(Ring ring, Bounds bounds) implements Chain {
        @Override
        public List<Link> links() {
            var links = new ArrayList<Link>();
            for (int round = 1; round <= 3; round++) {
                for (int token = bounds.nodes - 1; token > 0; token--) {
                    links.add(tokenPositionLink(round, token).by(PassToken.class));
                }
                links.add(tokenPositionLink(round, 0).by(InitiateProbe.class));
            }
            return links;
        }

        private Link.Start tokenPositionLink(int round, int token) {
            boolean allIdle = ring.nodes.stream().noneMatch(Node::active);
            return link(
                    "round %s, the token at node %s".formatted(round, token),
                    allIdle && ring.token == token && currentRound() == round);
        }

        private int currentRound() {
            if (isBlack(0)
                    || IntStream.range(ring.token + 1, bounds.nodes).anyMatch(this::isBlack)) {
                return 1;
            }
            boolean allWhite = IntStream.range(0, bounds.nodes).noneMatch(this::isBlack);
            return allWhite && ring.color == Color.WHITE ? 3 : 2;
        }

        private boolean isBlack(int node) {
            return ring.nodeAt(node).color() == Color.BLACK;
        }

        @Override
        public boolean reached() {
            return ring.sawTermination();
        }
    }

    /// Node 0 can detect termination.
    public record TerminationIsSeen(Ring ring) implements Reachable {
        @Override
        public boolean holds() {
            return ring.sawTermination();
        }
    }

    /// The algorithm ends when node 0 has detected termination.
    public record Terminated(Ring ring) implements Final {
        @Override
        public boolean holds() {
            return ring.sawTermination();
        }
    }
}
