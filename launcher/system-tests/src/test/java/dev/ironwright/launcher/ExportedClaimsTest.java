package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Tests what `generate` records and requires of a model's claims.
@Tag("integration")
class ExportedClaimsTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Gates implements Protocol<Gates.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int gates) {}
                record Gate(int number, boolean open) {}
                record Open() implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().hosts(Gate.class, bounds.gates,
                            at -> Outcome.to(new Gate(at.index(), false)));
                }
                record Ask() implements HostAction<Gate> {
                    public Outcome<Gate> step(Gate self, Local at) {
                        return self.open ? skip("is open") : to(new Gate(self.number, true)).send(at.self(), new Open());
                    }
                }
                record Obey() implements Receive<Gate, Open> {
                    public Outcome<Gate> step(Gate self, Packet<Open> in, Local at) {
                        return to(new Gate(self.number, true));
                    }
                }
                /// Either <b> | `a < b`.
                record Valid(At<Gate> gate) implements Invariant { public boolean holds() { return gate.state().number >= 0; } }
            }
            """;

    @TempDir private Path folder;

    private Path project() {
        return folder.resolve("it's out");
    }

    private Run generate(String source, String options) throws IOException {
        var file = Files.writeString(folder.resolve("Gates.java"), source);
        var words =
                new ArrayList<>(
                        List.of("generate", file.toString(), "--out", project().toString()));
        words.addAll(Splitter.on(' ').splitToList(options));
        return Run.of(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        ">= 0, --require proved, 0, proved, true",
        ">= 0, --require proved --set gates=1, 19, proved, false",
        ">= 0, --prove --network unordered, 0, proved, false",
        ">= 0, --require holds --max-depth 1, 19, unknown, false",
        ">= 0, --require holds --search symbolic, 0, holds, true",
        "< 3, --require holds, 0, holds, true",
        "< 3, --set gates=1, 0, holds, false",
        "< 3, --prove, 12, violated, false",
        "< 3, --prove --expect violated:Valid, 0, violated, false",
        "< 3, --prove --require holds, 19, violated, false",
        "< 1, --require holds, 19, violated, false"
    })
    void readmeAndJsonReportTheSameStatus(
            String condition, String options, int exit, String status, boolean coversServers)
            throws IOException {
        var run = generate(MODEL.replace(">= 0", condition), options + " --format json");
        assertEquals(exit, run.exit(), run::toString);
        var claim = run.json().getAsJsonArray("claims").get(0).getAsJsonObject();
        assertEquals(status, claim.get("status").getAsString());
        assertEquals(coversServers, claim.get("coversServers").getAsBoolean());
        assertEquals(exit != 19, Files.exists(project()));
        if (exit != 19) {
            var readme = Files.readString(project().resolve("README.md"));
            assertTrue(
                    readme.contains("| `Valid` | Either \\<b> \\| `a < b`. | **" + status), readme);
            assertEquals(!status.equals("violated"), readme.contains("**holds**"), readme);
            assertTrue(readme.contains("generate Gates.java --out 'it'\\''s out'"), readme);
            assertFalse(readme.contains(folder.toString()), readme);
        }
    }

    @Test
    void capacitiesAndRealClocksAreNotCovered() throws IOException {
        var limited =
                generate(
                        MODEL.replace(
                                ".mayStop()", ".mayStop().over(Network.UNORDERED).capacity(1)"),
                        "--format json");
        assertTrue(limited.out().contains("\"coversServers\":false"), limited::toString);
        var clocked =
                MODEL.replace("Ask()", "Ask(@Now int now)")
                        .replace(
                                "int gates) {}",
                                "int gates) { java.util.List<Integer> nows() { return"
                                        + " Values.range(0, 1); } }");
        var run = generate(clocked, "--require proved");
        assertEquals(19, run.exit());
        assertTrue(run.out().contains("Ask reads a real clock"), run::toString);
    }

    @Tag("extended")
    @Test
    void remainderByTheNumberOfHostsIsProvedToNameAHost() throws IOException {
        var source =
                MODEL.replace(
                        "send(at.self(),",
                        "send(at.role().get((self.number + 7) % at.role().size()),");
        assertEquals(0, generate(source, "--require proved").exit());
        assertEquals(
                19,
                generate(
                                source.replace("at.role().size())", "(at.role().size() + 1))"),
                                "--require proved --max-depth 1")
                        .exit());
    }

    static JsonObject claimOf(Run run, String name) {
        assertTrue(run.json().has("claims"), run::toString);
        return run.json().getAsJsonArray("claims").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(it -> it.get("name").getAsString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String readme() throws IOException {
        return Files.readString(project().resolve("README.md"));
    }

    static String withMember(String member) {
        return MODEL.replace("record Open()", member + "\nrecord Open()");
    }

    static String service() {
        return withMember(
                        """
                        record User() {}
                        record Get(long id, String text) implements Message {}
                        record Got(long id, String text) implements Message {}
                        """)
                .replace(
                        "int gates)",
                        "int gates, @Default(\"2\") @Range(min = 1, max = 3) int users)")
                .replace(
                        ".mayStop()",
                        ".mayStop().hosts(User.class, bounds.users, _ -> Outcome.to(new"
                                + " User())).clients(User.class, Get.class, Got.class)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ".over(Network.UNORDERED).handlingRetries().faults(new"
                        + " Faults().drops(1).duplicates(1))"
            })
    void proofOfAServiceStatesItsAssumptionAboutClients(String network) throws IOException {
        var source =
                service()
                        .replace(".mayStop()", ".mayStop()" + network)
                        .replace("at.self()", "at.hosts(Gate.class).get(0)");
        var run = generate(source, "--require proved");
        assertTrue(run.verdict().contains("settings, if real clients send only"), run::toString);
        assertTrue(readme().contains("| yes, if real clients send only"), readme());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    bounds.users | 1                         | --prove                      | any number of clients
                    bounds.users | bounds.gates              | --prove                      | any number of clients
                    bounds.users | Math.min(bounds.users, 9) | --prove                      | any number of clients
                    users        | users                     | --set users=2                | any number of clients
                    users        | users                     | --keep-maximum users         | any number of clients
                    users) {}    | users) { Bounds { if (users > 9) throw new IllegalArgumentException(); } } | --prove | any number of clients
                    send(at.self(), | broadcast(at.hosts(),  | --prove                      | list or count the clients
                    mayStop()    | mayStop().over(Network.UNORDERED).handlingRetries() | --prove | repeated requests
                    mayStop()    | mayStop().over(Network.ORDERED).handlingRetries().faults(new Faults().duplicates(1)) | --prove | drop any number
                    """)
    void proofOfAServiceMustAllowItsRealEnvironment(
            String before, String after, String options, String reason) throws IOException {
        var run =
                generate(
                        service().replace(before, after),
                        options + " --require proved --format json");
        var claim = claimOf(run, "Valid");
        assertEquals(19, run.exit(), run::toString);
        assertEquals("proved", claim.get("status").getAsString(), run::toString);
        assertTrue(claim.get("gap").getAsString().contains(reason), run::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    (?s)(mayStop..)(.*)Invariant(.*)number >= 0 | $1.roundRobin()$2Eventually$3open | fairness
                    Invariant      | Reachable                       | reach the goal
                    At<Gate> gate  | At<Gate> gate, Environment real | real faults
                    mayStop..      | mayStop().over(Network.UNORDERED).handlingRetries().faults(new Faults().drops(1)) | drop any number
                    (?s)Receive(.*)Packet | ReadInbox$1Inbox         | have arrived
                    (?s)int gates. ..(.*)Ask.. | int gates, Limits limits) { java.util.List<Boolean> flags() { return java.util.List.of(true); } } record Limits(@Default("1") int size) {} $1 Ask(boolean flag) | domain of Ask.flag
                    """)
    void searchDoesNotCoverADifferentEnvironment(String pattern, String replacement, String reason)
            throws IOException {
        var run = generate(MODEL.replaceFirst(pattern, replacement), "--format json");
        var gap = claimOf(run, "Valid").get("gap").getAsString();
        assertTrue(gap.contains(reason), run::toString);
        assertTrue(readme().contains("| no: " + gap + " |"), readme());
    }

    @Tag("extended")
    @Test
    void exportWithoutServersCoversNoneButMeetsTheRequirement() throws IOException {
        var source = MODEL.replaceAll("record Open.*|\\.send[^;]*|(?s)record Obey[^/]*", "");
        var run = generate(source, "--require proved");
        assertEquals(0, run.exit(), run::toString);
        assertTrue(readme().contains("| no: the export has no servers |"), readme());
    }

    @Test
    void editedHostsAreNotCovered() throws IOException {
        assertEquals(0, generate(MODEL, "--workers 1").exit());
        Files.writeString(
                project().resolve("cluster.conf"),
                "host.gate2 = 127.0.0.1:7402",
                StandardOpenOption.APPEND);
        var run = generate(MODEL, "--keep --format json");
        assertTrue(claimOf(run, "Valid").get("gap").getAsString().contains("other hosts"));
    }

    static String claim(String components, String condition) {
        return "record Other(%s) implements Invariant { public boolean holds() { return %s; } }"
                .formatted(components, condition);
    }

    private static String withVacuousClaim() {
        return withMember(
                "record Shut() implements Message {}\n" + claim("Packet<Shut> shut", "true"));
    }

    static List<Arguments> modelsWithContraryEvidence() {
        var theorem = "@ProofOnly @Theorem(Valid.class) interface Lemmas {}\n";
        var vacuous = withVacuousClaim();
        var closed = claim("At<Gate> gate", "gate.state().number == 0 || !gate.state().open");
        var onlyFirst =
                "record OnlyFirst(Change<Gate> gate) implements StepConstraint { public"
                        + " boolean holds() { return gate.after().number == 0; } }";
        var throwing =
                withMember(
                                "@Opaque static boolean opens(int number) { return"
                                        + " \"ab\".charAt(number) > 0; }")
                        .replace(
                                "self.number, true)).send",
                                "self.number, opens(self.number))).send");
        var prunedThrowing =
                withMember(
                                onlyFirst
                                        + "@Opaque static boolean opens(int number) { return"
                                        + " \"a\".charAt(number) > 0; }")
                        .replace("self.number, true));", "self.number, opens(self.number)));");
        return List.of(
                Arguments.of("vacuous", 78, vacuous, "--workers 1"),
                Arguments.of(
                        "Other is violated at gates=3",
                        12,
                        withMember(theorem + claim("At<Gate> gate", "gate.state().number < 2")),
                        "--prove"),
                Arguments.of(
                        "Other is false in a state",
                        78,
                        withMember(theorem + closed + onlyFirst),
                        "--prove"),
                Arguments.of("IndexOutOfBounds", 75, throwing, "--prove"),
                Arguments.of("IndexOutOfBounds", 75, prunedThrowing, "--prove"),
                Arguments.of(
                        "the claim Valid is left out",
                        78,
                        MODEL + claim("", "false").replace("Other", "Valid"),
                        "--workers 1"));
    }

    @ParameterizedTest(name = "{0} {3}")
    @MethodSource("modelsWithContraryEvidence")
    void contraryEvidenceReachesTheStatusVerdictReadmeJsonAndRequirement(
            String evidence, int exit, String source, String options) throws IOException {
        var rejected = generate(source, options + " --require holds --format json");
        assertEquals(19, rejected.exit(), rejected::toString);
        var findings = List.of(rejected.json().get("failures"), rejected.json().get("doubts"));
        assertTrue(findings.toString().contains(evidence), rejected::toString);

        var written = generate(source, options + " --format json");
        assertEquals(exit, written.exit(), written::toString);
        assertEquals(
                Map.of(12, "violated", 75, "error", 78, "in-doubt").get(exit),
                written.json().get("verdict").getAsString());
        assertTrue(
                written.json().get("message").getAsString().contains(evidence), written::toString);
        assertTrue(readme().contains(evidence), readme());
        assertFalse(readme().contains(folder.toString()), readme());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--prove", "--prove --max-depth 1"})
    void provedSafetyClaimThatIsVacuousIsNotInDoubtButMeetsNoRequirement(String options)
            throws IOException {
        var source = withVacuousClaim();
        var rejected = generate(source, options + " --require proved");
        assertEquals(19, rejected.exit(), rejected::toString);
        assertTrue(rejected.out().contains("Other is vacuous"), rejected::toString);

        var written = generate(source, options + " --no-simulation");
        assertEquals(0, written.exit(), written::toString);
        assertTrue(readme().contains("**vacuous**"), readme());
    }

    @Test
    void doubtAboutAProofIsADoubtAboutTheExport() throws IOException {
        var source =
                withMember(
                                "@Opaque static String labelOf(int number) { return number % 1001"
                                        + " == 77 ? null : \"gate\"; }")
                        .replace("record Open()", "record Open(String label)")
                        .replace("new Open()", "new Open(labelOf(self.number))");
        var options = "--no-simulation --format json ";
        assertEquals(19, generate(source, options + "--require proved").exit());

        var doubted = generate(source, options + "--prove");
        assertEquals(78, doubted.exit(), doubted::toString);
        assertTrue(doubted.json().get("doubts").toString().contains("opaque-code"));
        assertEquals("unknown", claimOf(doubted, "Valid").get("status").getAsString());

        var accepted = generate(source, options + "--require proved --accept opaque-code");
        assertEquals(0, accepted.exit(), accepted::toString);
        assertEquals("proved", claimOf(accepted, "Valid").get("status").getAsString());
        assertTrue(readme().contains("**In doubt.** An opaque value may contain null"), readme());
    }

    @Test
    void codecThatIsOnlyTestedIsInDoubt() throws IOException {
        var source =
                "import com.google.common.collect.ImmutableMultiset;"
                        + MODEL.replace(
                                        "record Open()",
                                        "record Open(ImmutableMultiset<Integer> by)")
                                .replace("new Open()", "new Open(ImmutableMultiset.of(1))");
        var run = generate(source, "--no-simulation --format json");
        assertEquals(78, run.exit(), run::toString);
        assertTrue(readme().contains("**In doubt.** The codec is only tested"), readme());
    }

    @Test
    void warningAboutAClaimFailsARequirement() throws IOException {
        var source = MODEL.replace("gate.state().number >= 0", "gate.state() == gate.state()");
        var run = generate(source, "--require holds");
        assertEquals(19, run.exit(), run::toString);
        assertTrue(run.out().contains("may affect Valid"), run::toString);
    }

    @Tag("extended")
    @Test
    void acceptedDoubtNeitherFailsTheRequirementNorLeavesTheReport() throws IOException {
        var source = MODEL + claim("", "false").replace("Other", "Valid");
        var options = "--no-simulation --format json --require holds --accept ";
        assertEquals(19, generate(source, options + "vacuous").exit());

        var run = generate(source, options + "unchecked-claim");
        assertEquals(0, run.exit(), run::toString);
        assertEquals("holds", run.json().get("verdict").getAsString());
        var doubt = run.json().getAsJsonArray("doubts").get(0).getAsJsonObject();
        assertTrue(doubt.get("accepted").getAsBoolean());
        assertTrue(readme().contains("**In doubt.**"), readme());
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Invariant  | < 1  | --workers 1                   | 12
                    Invariant  | < 1  | --expect violated             | 0
                    Invariant  | < 1  | --expect holds                | 19
                    Invariant  | >= 0 | --expect violated             | 19
                    Invariant  | >= 0 | --max-depth 1 --expect holds  | 19
                    Eventually | < 0  | --workers 1                   | 13
                    Reachable  | < 0  | --workers 1                   | 18
                    Reachable  | < 0  | --expect unreached:Valid      | 0
                    """)
    void projectIsWrittenWithTheStatusOfTheModel(
            String kind, String condition, String options, int exit) throws IOException {
        var source = MODEL.replace("Invariant", kind).replace(">= 0", condition);
        var run = generate(source, options + " --no-simulation");
        assertEquals(exit, run.exit(), run::toString);
        assertTrue(Files.exists(project().resolve("pom.xml")));
    }

    @Test
    void requirementFailsIfServersCanLeaveTheCheckedStates() throws IOException {
        var source = MODEL.replaceFirst("(?s)Receive(.*)Packet", "ReadInbox$1Inbox");
        var inbox = generate(source, "--require holds");
        assertEquals(19, inbox.exit(), inbox::toString);
        assertTrue(inbox.out().contains("may be false for the servers"), inbox::toString);
    }

    @Test
    void modelWithoutClaimsDoesNotHold() throws IOException {
        var source = MODEL.replaceAll("///.*|record Valid.*", "");
        assertEquals(19, generate(source, "--require holds").exit());
        assertTrue(generate(source, "--prove").verdict().contains("No claims: "));
        assertFalse(Files.readString(project().resolve("README.md")).contains("holds*"));
    }

    @ParameterizedTest
    @CsvSource({
        "cluster.conf, --keep, true",
        "pom.xml, --keep, false",
        "src/main/java/dev/ironwright/runtime/Client.java, --keep, false",
        "pom.xml, --force, true"
    })
    void runtimeOfAnEarlierExportMovesUnlessAnEditNeedsIt(
            String editedPath, String option, boolean moves) throws IOException {
        assertEquals(0, generate(MODEL, "--workers 1").exit());
        var earlierFolder =
                Files.move(
                        project().resolve("src/main/runtime/dev"),
                        project().resolve("src/main/java/dev"));
        var manifest = project().resolve(".ironwright-generated");
        Files.writeString(
                manifest, Files.readString(manifest).replace("main/runtime/", "main/java/"));
        var edited =
                Files.writeString(project().resolve(editedPath), "\t", StandardOpenOption.APPEND);

        var run = generate(MODEL, option);

        assertEquals(editedPath.endsWith(".java") ? 78 : 0, run.exit(), run::toString);
        assertEquals(option.equals("--keep"), Files.readString(edited).endsWith("\t"));
        assertEquals(moves, Files.exists(project().resolve("src/main/runtime/dev")));
        assertEquals(!moves, Files.exists(earlierFolder));
    }

    @Test
    void livenessProofIsRecordedButDoesNotCoverTheServers() throws IOException {
        var source =
                MODEL.replace("Invariant", "Eventually")
                        .replace("number >= 0", "open")
                        .replace(".mayStop()", ".mayStop().weaklyFair(Ask.class)");
        var run = generate(source, "--liveness --format json");

        var claim = run.json().getAsJsonArray("claims").get(0).getAsJsonObject();
        assertEquals("proved", claim.get("status").getAsString(), run::toString);
        assertFalse(claim.get("coversServers").getAsBoolean());
        var readme = Files.readString(project().resolve("README.md"));
        assertTrue(readme.contains("weak fairness of Ask"), readme);
    }

    @Tag("extended")
    @Test
    void livenessTheoremsOfAProofOnlyInterfaceAreListed() throws IOException {
        var source =
                MODEL.replace(".mayStop()", ".mayStop().weaklyFair(Ask.class)")
                        + """
                        @ProofOnly
                        interface Progress {
                            record Opens(At<Gates.Gate> gate) implements Eventually {
                                public boolean holds() { return gate.state().open(); }
                            }
                            @Proof(uses = Opens.class)
                            record OpensOrIsLast(At<Gates.Gate> gate) implements Eventually {
                                public boolean holds() { return gate.state().open() || gate.state().number() > 5; }
                            }
                        }
                        """;
        var run = generate(source, "--liveness");

        assertEquals(0, run.exit(), run::toString);
        var readme = Files.readString(project().resolve("README.md"));
        for (var name : List.of("Opens", "OpensOrIsLast")) {
            assertTrue(readme.contains("| `" + name + "` |  | **proved**"), readme);
        }
    }

    @Tag("extended")
    @Test
    void manyClaimsAreSummarizedInTheReadmeAndListedInTheirOwnFile() throws IOException {
        var claim =
                "/// "
                        + "A long comment. ".repeat(70)
                        + "\n"
                        + "record Below%1$d(At<Gate> gate) implements Invariant { public boolean"
                        + " holds() { return gate.state().number < %1$d; } }\n";
        var claims =
                IntStream.range(2, 12).mapToObj(claim::formatted).collect(Collectors.joining());
        var run = generate(MODEL.replace("/// Either", claims + "/// Either"), "--no-simulation");
        assertEquals(0, run.exit(), run::toString);
        assertTrue(readme().contains("| **holds** | 11 claims |"), readme());
        assertTrue(readme().contains("No claim is proved in this export."), readme());
        assertFalse(readme().contains("Below7"), readme());
        var report = project().resolve("CLAIMS.md");
        assertTrue(Files.readString(report).contains("| `Below7` | A long comment."));
        assertTrue(Files.readString(report).contains("## Coverage of the comparison"));

        var source = MODEL.replace("/// Either", "/// Long.\n".repeat(2000) + "/// Either");
        var proved = generate(source, "--prove --no-simulation --format json");
        assertTrue(proved.out().contains("under the assumptions in CLAIMS.md"), proved::toString);

        assertEquals(0, generate(MODEL, "--keep --no-simulation").exit());
        assertFalse(Files.exists(report));
    }
}
