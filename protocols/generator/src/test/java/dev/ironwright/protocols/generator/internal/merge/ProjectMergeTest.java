package dev.ironwright.protocols.generator.internal.merge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// Merges edits of a class with changes that the generator made to it.
class ProjectMergeTest {
    private static final String PATH = "src/main/java/p/A.java";
    private static final String CONFLICT_COMMENT =
            "// Upgrade conflict in p.A.f: merge it with a new export, then delete this comment.\n";

    private static Map<String, String> project(String members) {
        return Map.of(PATH, "package p;\nclass A { " + members + " }\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    separate statements | void f() { a(); b(); c(); } | void f() { x(); b(); c(); } | void f() { a(); b(); y(); } | void f() { x(); b(); y(); }
                    one statement | int n = 1 + 2; | int n = 3 + 2; | int n = 1 + 4; | int n = 3 + 4;
                    same change | int n = 1 + 2; | int n = 3 + 4; | int n = 1 + 4; | int n = 3 + 4;
                    comment on replaced code | int n = 1; | int n = /* mine */ 1; | int n = 2; | int n = /* mine */ 2;
                    renamed variable | void f(int a) { g(a); } | void f(int a) { g(a); h(a); } | void f(int b) { g(b); } | void f(int b) { g(b); h(b); }
                    renamed overload | void f() {} | void f() {} void f(int n) { f(); f(n); } | void g() {} | void g() {} void f(int n) { g(); f(n); }
                    override | void f() {} | void f() {} A a = new A() { void f() {} }; | void g() {} | void g() {} A a = new A() { void g() {} };
                    renamed type | record R() {} | record R() {} R r = new R(); | record S() {} | record S() {} S r = new S();
                    reason | int n = skip("a"); | int n = skip("a"); int m = skip("a"); | int n = skip("b"); | int n = skip("b"); int m = skip("b");
                    removed fields in use | int a = 1; int b = a; int c = 3; | int a = 1; int b = a; int c = 3; int m = b; | int d = 4; | int a = 1; int b = a; int m = b; int d = 4;
                    deleted member | int a; int b = 1; | int b = 1; | int a; int b = 2; | int b = 2;
                    reordered members | int a; int b = 1; | int b = 1; int a; | int a; int b = 2; | int b = 2; int a;
                    """)
    void bothChangesAreApplied(
            String title, String original, String edited, String current, String expected) {
        assertEquals(
                new ProjectMerge(project(expected)),
                ProjectMerge.of(project(original), project(edited), project(current)),
                title);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    same token | int f = 1; | int f = 2; | int f = 3;
                    same position | void f() { a(); } | void f() { a(); b(); } | void f() { a(); c(); }
                    captured name | void f(int a) { g(a); } | void f(int a) { g(a); h(b); } | void f(int b) { g(b); }
                    removed member | int a; int f = 1; | int a; int f = 2; | int a;
                    added twice | int a; | int a; int f = 1; | int a; int f = 2;
                    """)
    void conflictKeepsTheEditAndIsReported(
            String title, String original, String edited, String current) {
        var merge = ProjectMerge.of(project(original), project(edited), project(current));
        assertEquals(Set.of("p.A.f"), merge.conflicts(), title);
        assertEquals(Map.of(PATH, CONFLICT_COMMENT + project(edited).get(PATH)), merge.files());
    }

    @Test
    void publicAndOverridingMethodsMayBeMissing() {
        var generated =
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
        var kept = "package p; class A { public void ask(List<String> all) {} class Inner {} }";
        assertEquals(
                List.of(
                        new MissingMethod("p.A", "ask(int)", false),
                        new MissingMethod("p.A", "toString()", false),
                        new MissingMethod("p.A.Inner", "undo()", true)),
                MissingMethod.in(kept, generated));
        assertEquals(List.of(), MissingMethod.in(generated, generated));
    }

    @Test
    void conflictIsReportedUntilItsCommentIsDeleted() {
        var edited = project("int f = 2;");
        var current = project("int f = 3;");
        var merged = ProjectMerge.of(project("int f = 1;"), edited, current).files();

        assertEquals(Set.of("p.A.f"), ProjectMerge.of(current, merged, current).conflicts());
        assertEquals(merged, ProjectMerge.of(current, merged, project("int f = 4;")).files());
        assertEquals(Set.of(), ProjectMerge.of(current, edited, current).conflicts());
    }

    @Test
    void fileWithSyntaxErrorIsNotMerged() {
        assertEquals(
                Map.of(),
                ProjectMerge.of(project("int a;"), project("int \"a"), project("int b;")).files());
    }
}
