package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.unsound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.prover.source.SourceConstants;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.ProofAudit;
import dev.ironwright.prover.value.Translation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Audits false claims as if they had been proved, so the audit cannot rely on the prover's fixes.
@Tag("integration")
class ProofAuditTest {

    /// The audit gets the least work, that of a proof without queries.
    private static Optional<String> audit(String source) {
        return audit(source, audit -> audit.refute(0));
    }

    private static <T> T audit(String source, Function<ProofAudit, T> result) {

        var loaded = TestModels.load(source);
        var model = loaded.model();
        var claims = Values.filter(model.claims(), SymbolicClaim::isSafetyClaim);
        var sizes = new ModelSizes(model, List.of(), Map.of(), Set.of(), Optional.empty());
        return ResolvedSources.read(
                model,
                loaded.sources().files(),
                sources -> {
                    var constants =
                            new SourceConstants(
                                    new SourceIndex(sources, model.type().getClassLoader()));
                    var audit =
                            new ProofAudit(
                                    claims,
                                    constants,
                                    source.contains("@Opaque"),
                                    sizes,
                                    (_, _) -> true);
                    return Translation.run(() -> {}, () -> result.apply(audit));
                });
    }

    @ParameterizedTest
    @CsvSource({"'Values.range(0, limit).size()', false", "'1 / (limit < BIG ? 1 : 0)', true"})
    void rangeThatIsTooLargeToListIsNoErrorOfOpaqueCode(String size, boolean isError) {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Meter implements Protocol<Meter.Bounds> {
                    static final int BIG = 1 << 24;
                    record Bounds(@Default("2") int limit) {}
                    record Dial(boolean isOn) {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Dial.class, 1, _ -> Outcome.to(new Dial(false)));
                    }
                    record Flip() implements HostAction<Dial> {
                        public Outcome<Dial> step(Dial self, Local at) { return to(new Dial(!self.isOn)); }
                    }
                    @Opaque static int size(int limit) { return SIZE; }
                    record Fits(At<Dial> dial, Bounds bounds) implements Invariant {
                        public boolean holds() { return !dial.state().isOn || size(bounds.limit) >= 0; }
                    }
                }
                """;
        boolean hasError =
                audit(
                        source.replace("SIZE", size),
                        audit -> audit.refute(0).isPresent() || audit.throwingState().isPresent());
        assertEquals(isError, hasError);
    }

    @Test
    void lemmasAboutTheOrderOfPacketsAreAudited() {
        var source = TestModels.withMembers(ChannelProofsTest.MIRROR, ChannelProofsTest.LEMMAS);
        var connected = TestModels.edited(source, "Network.ORDERED", ChannelProofsTest.CONNECTIONS);
        assertEquals(Optional.empty(), audit(connected));
        assertRefuted(
                "(packet loss) breaks", TestModels.edited(source, "ORDERED", "ORDERED_LOSSY"));
        assertRefuted(
                "breaks Drained",
                TestModels.edited(connected, "Packets<Message>", "Packets<Update>"));
    }

    private static void assertRefuted(String step, String source) {
        var finding = audit(source).orElse("nothing");
        assertTrue(finding.contains(step), finding);
    }

    @ParameterizedTest
    @CsvSource({
        "Monitored, Promote breaks NoSplitBrain",
        "Acks, Ack breaks NeverAlone",
        "HiddenNull, Count breaks Small",
        "TwoKeys, Count breaks Small",
        "Padding, Count breaks Small",
        "Stamps, Read breaks AfterTheEpoch",
        "Replies, RetryFirst breaks AtMostOnce"
    })
    void falseClaimIsRefuted(String model, String step) throws IOException {
        assertRefuted(step, unsound(model));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7 * 100",
                "3 << 8",
                "(1400 + 6) / 2",
                "Short.MAX_VALUE",
                "Byte.MAX_VALUE * 3"
            })
    void foldedThresholdIsRefuted(String threshold) {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Meter implements Protocol<Meter.Bounds> {
                    record Bounds(@Default("2") int limit) {}
                    record Dial(int count, boolean jammed) {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Dial.class, 1, _ -> Outcome.to(new Dial(0, false)));
                    }
                    record Turn(Bounds bounds) implements HostAction<Dial> {
                        public Outcome<Dial> step(Dial self, Local at) {
                            if (self.count >= bounds.limit) return skip("is at its limit");
                            return to(new Dial(self.count + 1, self.count == THRESHOLD));
                        }
                    }
                    record Turns(At<Dial> dial) implements Invariant {
                        public boolean holds() { return !dial.state().jammed; }
                    }
                }
                """;
        assertRefuted("Turn breaks Turns", edited(source, "THRESHOLD", threshold));
    }

    /// The loader now rejects the constant, so the model states what javac makes of it.
    @Test
    void foldedOverflowIsRefuted() throws IOException {
        var folded =
                edited(unsound("Retention"), "30 * 24 * 60 * 60 * 1000", "(int) 2_592_000_000L");
        assertRefuted("Append breaks NotBornExpired", folded);
    }

    @Test
    void missedLookupInOptionalMapIsRefuted() throws IOException {
        var mapped =
                edited(
                        unsound("Replies"),
                        "self.cache.get(0) instanceof String reply",
                        "java.util.Optional.of(0).map(self.cache::get).isPresent()");
        assertRefuted("RetryFirst breaks AtMostOnce", mapped);
    }

    @Test
    void trueClaimIsNotRefuted() throws IOException {
        assertEquals(Optional.empty(), audit(edited(unsound("Retention"), "+ 30 *", "+ 30L *")));
    }

    /// The proof assumes a contract that is false only where its tests do not look.
    @Test
    void failedAuditIsNotProved() throws IOException {
        var hidden =
                edited(
                                unsound("HiddenNull"),
                                "return holder != null;",
                                "return (holder.hashCode() ^ 1) != 99;")
                        .replace(
                                "new Lease(null)",
                                "new Lease(String.valueOf((char) (time % 100 + 21)))");
        var report = TestModels.prove(hidden, ProofRequest.DEFAULT.withCounterexampleSearch(false));

        var failure = assertInstanceOf(ProofOutcome.Unsupported.class, report.outcome());
        assertTrue(
                failure.remedy().orElseThrow().contains("Count breaks Small"), failure::toString);
        assertEquals(List.of(), report.provedClaims());
    }
}
