package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The diagnostics for reference comparisons, misspelt roles and misused shared enums.
class IdentityScanTest {

    private static final String SWITCH_MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Lamp implements Protocol<Lamp.Bounds> {
                record Bounds() { List<Power> settings() { return List.of(Power.ON); } }
                enum Power { OFF, ON {} }
                record Node() {}
                record Use($COMPONENT) implements $KIND {
                    public Outcome<Node> step(Node self, $SHARED Local at) { return stay(); }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().shared(Power.ON).hosts(Node.class, 1, _ -> Outcome.to(new Node()));
                }
            }
            """;

    @Test
    void equalityOperatorCausesAWarningOnlyWhereItWillCompareObjectsByValue() {
        var source =
                ModelText.with(
                        "import java.util.*;",
                        """
                        enum Colour { RED }
                        record Own(int n) {
                            public boolean equals(Object o) { return this == o || o instanceof Own it && it.n == n; }
                            public int hashCode() { return n; }
                        }
                        static final Host NONE = new Host(-1);
                        static final Object ABSENT = new Own(0);
                        static void compare(long wide, Host a, Host b, Colour c, Map<Host, Colour> colours,
                                Map<Host, Long> sizes, String text, Object any, int[] array, boolean[] out) {
                            out[0] = a == b; // warning: Host
                            out[0] = a == (wide > 0 ? b : new Host(1)); // warning: Host
                            out[0] = text != "idle"; // warning: String
                            out[0] = sizes.get(a) == sizes.get(b); // warning: objects
                            out[0] = any == sizes; // warning: Map
                            out[0] = colours.get(a) == colours.get(b);
                            out[0] = c == colours.get(a) || any == c;
                            out[0] = a == NONE || NONE != (wide > 0 ? a : b) || any == ABSENT;
                            out[0] = a == null || null == b || sizes.get(a) == wide;
                            out[0] = a.getClass() == b.getClass() || any == array;
                        }
                        """);
        var lines = source.text().lines().toList();
        var warnings = Loader.compile(List.of(source)).warnings();
        assertEquals(
                lines.stream().filter(line -> line.contains("// warning")).toList(),
                warnings.stream().map(warning -> lines.get(warning.line() - 1)).toList());
        for (var warning : warnings) {
            var type = lines.get(warning.line() - 1).replaceFirst(".*warning: ", "");
            assertTrue(warning.message().contains(type + " by value"), warning::message);
        }
    }

    @Test
    void collectionsThatCompareIdentityAreRejected() {
        var source =
                ModelText.with(
                        "import java.util.*; import com.google.common.collect.*;",
                        """
                        static Object map() { return new IdentityHashMap<Host, Host>(); }
                        static Object set() { return Sets.newIdentityHashSet(); }
                        static Object order() { return Ordering.arbitrary(); }
                        """);
        assertEquals(
                List.of(Mistake.Kind.IMPURE, Mistake.Kind.IMPURE, Mistake.Kind.IMPURE),
                ModelText.mistakesIn(source).stream().map(Mistake::kind).toList());
    }

    @Test
    void hostIdWithWronglyCapitalizedRoleNameIsRejectedWithItsLine() {
        var source =
                ModelText.with(
                        "",
                        "static HostId first() { return java.util.List.of(\n"
                                + " new HostId(\"Host\", 0)).get(0); }");
        var errors = ModelText.mistakesIn(source);
        assertEquals(1, errors.size());
        var error = errors.getFirst();
        assertTrue(error.usualCause().startsWith("Write \"host\""), error::toString);
        assertTrue(
                source.text().lines().toList().get(error.site().line() - 1).contains("new HostId"));
    }

    @Test
    void unknownRoleNameCausesAWarningOnlyIfItResemblesADeclaredOne() {
        var source =
                ModelText.with(
                        "",
                        """
                        static HostId misspelt() { return new HostId("hosts", 0); }
                        static HostId correct() { return new HostId("host", 0); }
                        static HostId placeholder() { return new HostId("nobody", 0); }
                        """);
        var warnings = Loader.compile(List.of(source)).warnings();
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().message().contains("no host has the role \"hosts\""));
    }

    @Test
    void hostActionWithASharedVariableEnumAsParameterIsRejectedWithARemedy() {
        var error =
                assertThrows(
                                MistakeException.class,
                                () -> lamp("Power power", "HostAction<Node>", ""))
                        .mistake();
        assertEquals("power", error.site().member());
        assertTrue(error.usualCause().contains("List<Power> powers()"), error::toString);
    }

    @Test
    void sharedVariableEnumIsAValidParameterIfItHasADomainOrTheActionReadsIt() {
        assertEquals(1, lamp("Power setting", "HostAction<Node>", "").actions().size());
        assertEquals(
                2,
                lamp("Power power", "HostSharedAction<Node, Power>", "Power current,")
                        .actions()
                        .size());
    }

    private static Instance lamp(String component, String kind, String sharedParameter) {
        var text =
                SWITCH_MODEL
                        .replace("$COMPONENT", component)
                        .replace("$KIND", kind)
                        .replace("$SHARED", sharedParameter);
        return Loader.compile(List.of(new SourceFile("Lamp.java", text)))
                .model()
                .within(Map.of(), Optional.empty());
    }
}
