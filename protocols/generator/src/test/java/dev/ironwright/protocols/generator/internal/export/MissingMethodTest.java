package dev.ironwright.protocols.generator.internal.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.util.List;

class MissingMethodTest {

    private static final String GENERATED =
            """
            package p;
            class A extends B {
                public void ask(int number) {}
                public void ask(java.util.List<String> texts) {}
                private void help() {}
                @Override public String toString() { return ""; }
                class Inner extends B { @Override void undo() {} }
            }
            """;

    @Test
    void publicAndOverridingMethodsAreReported() {
        var kept = "package p; class A { public void ask(List<String> all) {} class Inner {} }";
        assertEquals(
                List.of(
                        new MissingMethod("p.A", "ask(int)", false),
                        new MissingMethod("p.A", "toString()", false),
                        new MissingMethod("p.A.Inner", "undo()", true)),
                MissingMethod.in(kept, GENERATED));
        assertEquals(List.of(), MissingMethod.in(GENERATED, GENERATED));
    }

    @Test
    void syntaxErrorIsLeftToTheCompiler() {
        assertEquals(List.of(), MissingMethod.in("package p; class A { int \"a }", GENERATED));
    }
}
