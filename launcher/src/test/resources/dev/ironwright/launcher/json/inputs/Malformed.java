import dev.ironwright.protocols.*;

public class Malformed implements Protocol<Malformed.Bounds> {
    record Bounds() {}

    record Node(int[] counts) {}

    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(new int[1])));
    }
}
