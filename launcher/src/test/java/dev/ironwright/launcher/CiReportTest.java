package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.xml.parsers.DocumentBuilderFactory;

/// Tests the JUnit XML and SARIF reports of `check`.
class CiReportTest {

    private static final String MODEL = "lock:forgets-the-epoch";

    private static Document junit(Run run) throws Exception {
        var text = new InputSource(new StringReader(run.out()));
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(text);
    }

    private static Element test(Document report, String name) {
        var tests = report.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            if (tests.item(i) instanceof Element test && test.getAttribute("name").equals(name)) {
                return test;
            }
        }
        throw new AssertionError("no such test: " + name);
    }

    private static int count(Element test, String outcome) {
        return test.getElementsByTagName(outcome).getLength();
    }

    @Test
    void reportHasOneTestCasePerClaim() throws Exception {
        var property = Run.of("check", MODEL, "--format", "json").json().get("property");
        var run = Run.of("check", MODEL, "--format", "junit");
        assertEquals(12, run.exit(), run::err);
        var report = junit(run);
        var failedTestCase = test(report, property.getAsString());
        assertEquals(1, count(failedTestCase, "failure"));
        assertTrue(
                failedTestCase.getTextContent().contains("1  start"),
                failedTestCase::getTextContent);
        var suite = (Element) report.getElementsByTagName("testsuite").item(0);
        assertEquals("1", suite.getAttribute("failures"));
        var passingReport = junit(Run.of("check", "lock", "--format", "junit"));
        assertEquals(0, passingReport.getElementsByTagName("failure").getLength());
        assertEquals(0, passingReport.getElementsByTagName("skipped").getLength());
    }

    @Test
    void incompleteSearchMarksNoJUnitTestCaseAsPassed() throws Exception {
        var run = Run.of("check", "lock", "--max-states", "3", "--format", "junit");
        assertEquals(78, run.exit(), run::err);
        var report = junit(run);
        assertEquals(1, count(test(report, "search"), "error"));
        assertEquals(1, count(test(report, "MutualExclusion"), "skipped"));
    }

    @Test
    void sarifResultOfAViolationRefersToItsRuleAndASourceLine() {
        var run = Run.of("check", MODEL, "--format", "sarif");
        var log = run.json().getAsJsonArray("runs").get(0).getAsJsonObject();
        var result = log.getAsJsonArray("results").get(0).getAsJsonObject();
        var rules = log.getAsJsonObject("tool").getAsJsonObject("driver").getAsJsonArray("rules");
        var rule = rules.get(result.get("ruleIndex").getAsInt()).getAsJsonObject();
        assertEquals(result.get("ruleId"), rule.get("id"));
        assertTrue(line(result) > 1, run::out);
    }

    @Test
    void aModelThatDoesNotCompileIsReportedAtItsLine(@TempDir Path folder) throws Exception {
        var file = folder.resolve("Ein Ärger.java");
        Files.writeString(file, "\nclass Wrong implements Protocol {}\n");
        var run = Run.of("check", file.toString(), "--format", "sarif");
        assertEquals(150, run.exit());
        var log = run.json().getAsJsonArray("runs").get(0).getAsJsonObject();
        assertEquals(2, line(log.getAsJsonArray("results").get(0).getAsJsonObject()));
        assertTrue(run.out().contains("/Ein%20%C3%84rger.java"), run::out);
        var junit = junit(Run.of("check", file.toString(), "--format", "junit"));
        assertEquals(1, count(test(junit, "compiler"), "error"));
    }

    @ParameterizedTest
    @CsvSource({
        "lock,                  --max-depth=2,  Lock.java",
        "lock,                  --set=nobody=1, lock",
        "./src/None.java:stale, --workers=1,    src/None.java"
    })
    void everySarifResultHasALocation(String model, String option, String file) {
        var run = Run.of("check", model, option, "--format", "sarif");
        var results = sarif(run).getAsJsonArray("results");
        assertEquals(1, results.size(), run::out);
        assertTrue(line(results.get(0).getAsJsonObject()) >= 1);
        assertTrue(run.out().matches("(?s).*\"uri\":\"(\\w+/)*" + file + "\".*"), run::out);
    }

    @Test
    void sarifCategoryDiffersForEachModelAndChoiceOfBounds() {
        assertEquals("ironwright/lock/", category("lock", "--max-states", "3"));
        assertEquals("ironwright/" + MODEL + "/", category(MODEL));
        assertEquals("ironwright/lock,hosts=2/", category("lock", "--set", "hosts=2"));
        assertEquals("ironwright/None.java,hosts=2/", category("./None.java", "--set=hosts=2"));
    }

    @Test
    void bracesInSarifMessagesAreEscaped() {
        var run = Run.of("check", "no{0}such", "--format", "sarif");
        var result = sarif(run).getAsJsonArray("results").get(0).getAsJsonObject();
        var text = result.getAsJsonObject("message").get("text").getAsString();
        assertTrue(text.contains("no{{0}}such"), text);
    }

    private static String category(String... arguments) {
        var command = new ArrayList<>(List.of("check"));
        command.addAll(List.of(arguments));
        command.add("--format=sarif");
        var run = Run.of(command.toArray(String[]::new));
        return sarif(run).getAsJsonObject("automationDetails").get("id").getAsString();
    }

    private static JsonObject sarif(Run run) {
        return run.json().getAsJsonArray("runs").get(0).getAsJsonObject();
    }

    private static int line(JsonObject result) {
        return result.getAsJsonArray("locations")
                .get(0)
                .getAsJsonObject()
                .getAsJsonObject("physicalLocation")
                .getAsJsonObject("region")
                .get("startLine")
                .getAsInt();
    }
}
