import dev.ironwright.protocols.*;

public class Counter implements Protocol<Counter.Bounds> {
    record Bounds(@Default("2") int last, @Default("9") int throwsAt) {}

    record Node(int count) {}

    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0)));
    }

    record Count(Bounds bounds) implements HostAction<Node> {
        public Outcome<Node> step(Node self, Local at) {
            if (self.count == bounds.throwsAt) {
                throw new IllegalStateException("cannot count <further> & \"beyond\"");
            }
            return self.count < bounds.last ? to(new Node(self.count + 1)) : skip("is done");
        }
    }

    record AtMostFour(At<Node> node) implements Constraint {
        public boolean holds() {
            return node.state().count <= 4;
        }
    }

    /// The count is not in {3}.
    record NeverThree(At<Node> node) implements Invariant {
        public boolean holds() {
            return node.state().count != 3;
        }
    }

    record NeverFive(At<Node> node) implements Invariant {
        public boolean holds() {
            return node.state().count != 5;
        }
    }

    record ReachesTwo(At<Node> node) implements Reachable {
        public boolean holds() {
            return node.state().count == 2;
        }
    }
}
