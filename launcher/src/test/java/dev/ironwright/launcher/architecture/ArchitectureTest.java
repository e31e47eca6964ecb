package dev.ironwright.launcher.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.google.common.collect.ImmutableSet;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.induction.Induction;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.mutator.Mutator;
import dev.ironwright.prover.Prover;
import dev.ironwright.reports.mutation.MutantRunner;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// Enforces the allowed dependencies between modules and packages.
class ArchitectureTest {
    /// A module and the modules that it may use. If its folder has sources, its rules must
    /// match at least one class, so that no rule holds vacuously.
    enum Part {
        RUNTIME("protocols/runtime"),
        PROTOCOLS("protocols", RUNTIME),
        EXPLORER("explorer", PROTOCOLS),
        INVARIANTS("invariants", PROTOCOLS, EXPLORER),
        OPERATIONS("invariants/operations", PROTOCOLS, EXPLORER, INVARIANTS),
        JUNIT("invariants/junit", PROTOCOLS, EXPLORER, INVARIANTS, OPERATIONS),
        SAMPLES("samples", PROTOCOLS, INVARIANTS),
        WORKBENCH("workbench-ui", RUNTIME, PROTOCOLS, EXPLORER, INVARIANTS, OPERATIONS),
        LAUNCHER(
                "launcher",
                RUNTIME,
                PROTOCOLS,
                EXPLORER,
                INVARIANTS,
                OPERATIONS,
                SAMPLES,
                WORKBENCH);

        private final Path folder;
        private final ImmutableSet<Part> mayUse;

        Part(String folder, Part... mayUse) {
            this.folder = Path.of("..", folder);
            this.mayUse = ImmutableSet.copyOf(mayUse);
        }

        String[] packages() {
            var roots =
                    switch (this) {
                        case INVARIANTS -> Stream.of("invariants", "prover", "reports", "diagrams");
                        case LAUNCHER -> Stream.of("launcher", "grader");
                        default -> Stream.of(name().toLowerCase(Locale.ROOT));
                    };
            return roots.map(root -> "dev.ironwright." + root + "..").toArray(String[]::new);
        }

        static String[] packagesOf(Set<Part> parts) {
            return parts.stream()
                    .flatMap(part -> Arrays.stream(part.packages()))
                    .toArray(String[]::new);
        }

        boolean isEmpty() {
            return !Files.isDirectory(folder.resolve("src/main/java"));
        }

        String[] forbidden() {
            var parts = EnumSet.allOf(Part.class);
            parts.remove(this);
            parts.removeAll(mayUse);
            return packagesOf(parts);
        }
    }

    private static JavaClasses code;

    @BeforeAll
    static void readCode() {
        code =
                new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(it -> !it.contains("/dev/ironwright/testing/"))
                        .importPackages("dev.ironwright");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LAUNCHER")
    void eachModuleDependsOnlyOnItsPermittedModules(Part part) {
        noClasses()
                .that()
                .resideInAnyPackage(part.packages())
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(part.forbidden())
                .because(
                        "%s may use only %s: turn the arrow with an interface or an event here"
                                .formatted(part.folder.getFileName(), part.mayUse))
                .allowEmptyShould(part.isEmpty())
                .check(code);
    }

    @Test
    void everyClassBelongsToAKnownModule() {
        var parts = Part.packagesOf(EnumSet.allOf(Part.class));
        classes()
                .should()
                .resideInAnyPackage(parts)
                .because("the arrows say nothing of another package: move the class into a part")
                .allowEmptyShould(allEmpty())
                .check(code);
    }

    @Test
    void frontEndsCallEnginesOnlyThroughTheOperationsLayer() {
        noClasses()
                .that()
                .resideInAnyPackage(Part.packagesOf(EnumSet.of(Part.LAUNCHER, Part.WORKBENCH)))
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        Checker.class,
                        LivenessChecker.class,
                        RandomWalkSimulator.class,
                        RandomSearch.class,
                        Induction.class,
                        Prover.class,
                        Mutator.class,
                        MutantRunner.class,
                        Conformance.class)
                .orShould()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "an estimate is computed",
                                access ->
                                        access.getTarget()
                                                .getFullName()
                                                .matches(
                                                        ".*\\.(StateSpaceSizeReport|Estimate|Growth)"
                                                            + "\\.(of|all|estimateAndAdvise|applyBestAdvice)\\(.*")))
                .because("both front ends must run the same request from invariants/operations")
                .check(code);
    }

    @Test
    void nothingIsDeprecated() {
        var reason = "what the manual teaches stays, and everything else can simply change";
        noClasses().should().beAnnotatedWith(Deprecated.class).because(reason).check(code);
        noMembers().should().beAnnotatedWith(Deprecated.class).because(reason).check(code);
    }

    @Test
    void onlyEntryPointsReadStandardInput() {
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(Main|GradingProcessMain|runtime\\.Server)")
                .should()
                .accessField(System.class, "in")
                .because("Surefire hangs if a test consumes its commands: use Console.in()")
                .check(code);
    }

    @Test
    void viewModelsDoNotDependOnJavaFxNodes() {
        noClasses()
                .that()
                .haveSimpleNameEndingWith("ViewModel")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("javafx.scene..", "javafx.stage..")
                .because("a view-model is tested without a window: give it properties to bind to")
                .allowEmptyShould(Part.WORKBENCH.isEmpty())
                .check(code);
    }

    @Test
    void onlyInductionDependsOnSolvers() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.ironwright.invariants.induction..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.chocosolver..", "org.sat4j..")
                .because(
                        "the solver must stay replaceable: ask invariants.induction for the answer")
                .allowEmptyShould(allEmpty())
                .check(code);
    }

    @Test
    void onlyTheProverDependsOnZ3() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.ironwright.prover..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.microsoft.z3..", "tools.aqua..")
                .because("every other command must work where Z3 cannot be loaded")
                .check(code);
    }

    @Test
    void onlyProofsInJUnitDependOnItsOptionalLibraries() {
        noClasses()
                .that()
                .resideInAnyPackage(Part.JUNIT.packages())
                .and()
                .haveNameNotMatching(".*\\.ProofRunner(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.ironwright.operations.prove..",
                        "dev.ironwright.prover..",
                        "dev.ironwright.invariants.induction..")
                .because("tests that only check models must not need the solvers")
                .check(code);
    }

    @Test
    void onlyDiagramsDependOnTheLayoutLibrary() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.ironwright.diagrams..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.eclipse.elk..", "org.eclipse.emf..")
                .because("a diagram has places for everything: draw those")
                .allowEmptyShould(allEmpty())
                .check(code);
    }

    @Test
    void onlyLoaderGeneratorAndMutatorDependOnJavaParser() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "dev.ironwright.protocols.loader..",
                        "dev.ironwright.protocols.generator..",
                        "dev.ironwright.protocols.mutator..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.github.javaparser..")
                .because("a tree of syntax is no value to hand on: ask the loader for places")
                .allowEmptyShould(allEmpty())
                .check(code);
    }

    @Test
    void checkerOfGeneratedCodeSharesNothingWithTheGenerator() {
        var checker = "dev.ironwright.protocols.generator.internal.equivalence";
        noClasses()
                .that()
                .resideInAPackage(checker)
                .should()
                .dependOnClassesThat(
                        JavaClass.Predicates.resideInAPackage(
                                        "dev.ironwright.protocols.generator..")
                                .and(JavaClass.Predicates.resideOutsideOfPackage(checker)))
                .because("a fault that both share would give a false proof")
                .allowEmptyShould(allEmpty())
                .check(code);
    }

    @Test
    void mutatorDoesNotDependOnTheGenerator() {
        noClasses()
                .that()
                .resideInAPackage("dev.ironwright.protocols.mutator..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.ironwright.protocols.generator..")
                .because("mutants are models: whoever explores them sits above")
                .allowEmptyShould(allEmpty())
                .check(code);
    }

    @Test
    void schemaDependsOnNoHostOrSession() {
        classes()
                .that()
                .resideInAPackage("dev.ironwright.runtime.internal.schema")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "",
                        "java..",
                        "org.jspecify..",
                        "dev.ironwright.runtime.internal.schema",
                        "dev.ironwright.runtime.internal.io")
                .because("the stored types must not depend on how a host is wrapped")
                .check(code);
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("dev.ironwright.(**)")
                .should()
                .beFreeOfCycles()
                // These released packages hold both entry points and the value types that their
                // implementations use.
                .ignoreDependency(
                        resideInAPackage("dev.ironwright.runtime.internal.."),
                        resideInAPackage("dev.ironwright.runtime"))
                .ignoreDependency(
                        resideInAPackage("dev.ironwright.protocols.loader.internal.."),
                        resideInAPackage("dev.ironwright.protocols.loader"))
                .because("packages of a cycle are one package: move what both need below them")
                .allowEmptyShould(allEmpty())
                .check(code);
    }

    private static boolean allEmpty() {
        return Arrays.stream(Part.values()).allMatch(Part::isEmpty);
    }
}
