package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.Prover;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Tests that each theorem rejects a variant of its sample that does nothing useful. Only the
/// theorem's own claims are checked, because another claim may find a bug that the theorem accepts.
class UselessVariantsTest {
    private static final String PACKAGE = "dev.ironwright.samples.";

    /// @param theorem the class with the `@Theorem` annotation, without [#PACKAGE]
    record Useless(String theorem, String variant) {}

    static final List<Useless> UNSAFE =
            List.of(
                    new Useless("chainstore.ChainStoreLemmas", "chain-store:stores-nothing"),
                    new Useless("ironkv.IronKvTheorem", "iron-kv:delegates-nothing"),
                    new Useless("ironrsl.lemmas.IronRslTheorem", "iron-rsl:always-expired"),
                    new Useless("ironrsl.lemmas.IronRslTheorem", "iron-rsl:always-full"),
                    new Useless("raft.lemmas.RaftLemmas", "raft:keeps-one-entry"),
                    new Useless(
                            "viewstampedreplication.lemmas.CommitLemmas",
                            "viewstamped-replication:logs-nothing"));

    @Test
    void everyTheoremHasAUselessVariant() throws IOException {
        var root = Path.of("src/main/java", PACKAGE.split("\\."));
        var theorems = new TreeSet<String>();
        try (var files = Files.walk(root)) {
            for (var file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                if (Files.readString(file).contains("\n@Theorem(")) {
                    var name = root.relativize(file).toString();
                    theorems.add(name.replace(".java", "").replaceAll("[/\\\\]", "."));
                }
            }
        }

        assertEquals(theorems, new TreeSet<>(Values.map(UNSAFE, Useless::theorem)));
    }

    @Tag("long")
    @ParameterizedTest
    @FieldSource("UNSAFE")
    void safetyTheoremRejectsItsUselessVariant(Useless useless) throws ClassNotFoundException {
        var loaded = Loader.load(useless.variant);
        var model = Prover.modelWithProofOnlyClaims(loaded);
        var theorem =
                Class.forName(PACKAGE + useless.theorem, false, model.type().getClassLoader())
                        .getAnnotation(Theorem.class);
        var claims = Values.map(List.of(theorem.value()), Class::getSimpleName);

        var verdict = check(loaded, model, Map.of(), claims);

        assertTrue(claims.contains(assertInstanceOf(Verdict.Violated.class, verdict).property()));
    }

    /// The default theorem says only where values are, and that nothing but a write changes them.
    @Tag("long")
    @Test
    void hashTableTheoremRejectsAHostThatWritesNothing() {
        var loaded = Loader.load("iron-kv:writes-nothing");
        var model = Prover.modelWithProofOnlyClaims(loaded);

        var verdict = check(loaded, model, Map.of(), List.of("RefinesHashtable"));

        assertInstanceOf(Verdict.Violated.class, verdict);
    }

    @Tag("long")
    @Test
    void deliveryTheoremRejectsAHostThatNeverResends() {
        var loaded = Loader.load("iron-kv:never-resends");
        var settings = Map.of("lossy", "true", "clients", "0", "keys", "1");
        var model = Prover.modelWithProofOnlyClaims(loaded);

        var verdict = check(loaded, model, settings, List.of("EveryMessageIsDelivered"));

        assertInstanceOf(Verdict.NotLive.class, verdict);
    }

    /// The edits give the theorem's unknowns the values of this small instance.
    @Tag("long")
    @Test
    void expiryErrorIsNoAnswerForTheLivenessTheorem() {
        var loaded =
                EditedSamples.load(
                        "iron-rsl:always-expired",
                        "view() { return new Ballot(1, 1);",
                        "view() { return new Ballot(1, 0);",
                        "seqno() { return 1;",
                        "seqno() { return dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE +"
                                + " 1;");
        var settings =
                new HashMap<>(
                        Loader.load("iron-rsl:always-expired").variant().orElseThrow().settings());
        settings.putAll(Map.of("fair", "true", "clientsListen", "true", "heartbeats", "0"));
        // With sessions, the leader proposes the repeated request until it has used up its slots,
        // which the theorem excuses.
        settings.put("rememberedClients", "0");

        var model = Prover.modelWithProofOnlyClaims(loaded);

        var verdict = check(loaded, model, settings, List.of("ClientGetsReply"));

        assertInstanceOf(Verdict.NotLive.class, verdict);
    }

    private static Verdict check(
            Loaded loaded, Model model, Map<String, String> changes, List<String> claims) {
        var settings = new HashMap<String, String>();
        loaded.variant().ifPresent(it -> settings.putAll(it.settings()));
        settings.putAll(changes);
        var instance = model.within(settings, Optional.empty()).claiming(claims);
        var plan = Plan.DEFAULT.withDeadlock(false).withMaxStates(100_000);
        return LivenessChecker.check(instance, plan, new Control(), _ -> {}).report().verdict();
    }
}
