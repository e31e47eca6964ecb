package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

@Tag("integration")
class AbsentPacketWarningTest {
    private static final String SOURCE =
            """
            import dev.ironwright.protocols.*;

            public class Acks implements Protocol<Acks.Bounds> {
                record Bounds() {}
                record Node() {}
                record Ack() implements Message {}

                public Setup setup(Bounds bounds) { return new Setup().hosts(Node.class, 1, at -> Outcome.to(new Node())); }
                record Send() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return to(self).send(at.self(), new Ack()); }
                }
                record Once(Packet<Ack> ack) implements Eventually { public boolean holds() { return true; } }
                record Often(Packet<Ack> ack) implements AlwaysEventually { public boolean holds() { return true; } }
                record Stays(Packet<Ack> ack) implements EventuallyAlways { public boolean holds() { return true; } }
                record Always(Packet<Ack> ack) implements Invariant { public boolean holds() { return true; } }
                record Sent(Packets<Ack> acks) implements Eventually { public boolean holds() { return !acks.isEmpty(); } }
                record Arrives(Packet<Ack> ack) implements LeadsTo {
                    public boolean from() { return true; }
                    public boolean to() { return true; }
                }
            }
            """;

    @Test
    void onlyLivenessClaimsWithAPacketAndNoPremiseCauseAWarning() {
        var model = Loader.compile(List.of(new SourceFile("Acks.java", SOURCE))).model();
        var instance = model.within(Map.of(), Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        assertEquals(
                List.of("Often", "Once", "Stays"),
                CheckWarnings.of(report).stream()
                        .filter(warning -> warning.kind() == CheckWarnings.Kind.ABSENT_PACKET)
                        .map(CheckWarnings.Warning::subjectName)
                        .sorted()
                        .toList());
    }
}
