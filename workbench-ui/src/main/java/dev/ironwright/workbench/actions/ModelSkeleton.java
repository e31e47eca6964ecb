package dev.ironwright.workbench.actions;

import java.util.regex.Pattern;

/// The text with which a new model starts. It has one of each part, and passes a check.
final class ModelSkeleton {
    private static final String TEMPLATE =
            """
            import dev.ironwright.protocols.*;

            /// Press F5 to check this model. Then replace its state, messages, actions and claims.
            public final class %1$s implements Protocol<%1$s.Bounds> {

                record Bounds(@Default("2") int nodes) {}

                record Node(int count) {}

                record Ping() implements Message {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes(), _ -> Outcome.to(new Node(0)));
                }

                record SendPing() implements HostAction<Node> {
                    @Override
                    public Outcome<Node> step(Node self, Local at) {
                        return to(self).send(at.next(), new Ping());
                    }
                }

                record ReceivePing() implements Receive<Node, Ping> {
                    @Override
                    public Outcome<Node> step(Node self, Packet<Ping> in, Local at) {
                        return to(new Node((self.count() + 1) %% 3));
                    }
                }

                /// No count reaches three.
                record CountIsSmall(At<Node> node) implements Invariant {
                    @Override
                    public boolean holds() {
                        return node.state().count() < 3;
                    }
                }
            }
            """;

    private ModelSkeleton() {}

    /// Returns the skeleton. Its class gets a suffix if the skeleton uses that name already.
    static String of(String className) {
        boolean isTaken =
                Pattern.compile("\\b" + Pattern.quote(className) + "\\b").matcher(TEMPLATE).find();
        return TEMPLATE.formatted(isTaken ? className + "Model" : className);
    }
}
