import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;

/// One server keeps a list of tasks. The network delivers each request once.
public final class Todo implements Protocol<Todo.Bounds> {

    record Bounds(@Default("2") int requests) {}

    record Task(String text) {}

    record Node(List<Task> tasks) {}

    record User(long sent) {}

    sealed interface Request extends Message {}

    record Append(long id, String text) implements Request {}

    record Count(long id) implements Request {}

    record Clear(long id) implements Request {}

    record Size(long id, int tasks) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Node.class, 1, _ -> Outcome.to(new Node(List.of())))
                .hosts(User.class, 1, _ -> Outcome.to(new User(0)))
                .clients(User.class, Request.class, Size.class)
                .over(Network.UNORDERED)
                .mayStop();
    }

    /// The user stands for the real clients, and sends any request.
    record Ask(Bounds bounds) implements HostAction<User> {
        public Outcome<User> step(User self, Local at) {
            if (self.sent == bounds.requests) return skip("has sent all requests");
            long id = self.sent + 1;
            var next = to(new User(id));
            var node = at.host(Node.class);
            return oneOf(List.of(
                    next.send(node, new Append(id, "a")),
                    next.send(node, new Count(id)),
                    next.send(node, new Clear(id))));
        }
    }

    record Serve() implements Receive<Node, Request> {
        public Outcome<Node> step(Node self, Packet<Request> in, Local at) {
            return switch (in.message()) {
                case Append it -> reply(in, it.id, append(self.tasks, new Task(it.text)));
                case Count it -> reply(in, it.id, self.tasks);
                case Clear it -> reply(in, it.id, List.of());
            };
        }

        private Outcome<Node> reply(Packet<Request> in, long id, List<Task> tasks) {
            return to(new Node(tasks)).send(in.source(), new Size(id, tasks.size()));
        }
    }

    /// No request adds two tasks.
    record NoExtraTask(At<Node> node, At<User> user) implements Invariant {
        public boolean holds() {
            return node.state().tasks.size() <= user.state().sent;
        }
    }
}
