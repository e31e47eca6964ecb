package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Changes single instructions of exported hosts. Running the code is an independent test of the
/// checker: a mutant that it proves must behave like the model.
@Tag("integration")
class CodeMutantsTest {

    private static final Map<String, String> OTHER_RELATIONS =
            Map.of("LT", "LE", "LE", "LT", "GT", "GE", "GE", "GT", "EQ", "NE", "NE", "EQ");

    @ParameterizedTest
    @ValueSource(strings = {"Meter", "LockService", "Delicate"})
    void noMutantThatBehavesDifferentlyIsProved(String name) {
        var model = Models.load(name);
        var project = Generator.generate(model);
        var instance = Models.instance(model);
        var reached =
                List.of(new Conformance.Reached(instance, ReachableCells.cells(instance, 200)));
        var classes = InMemory.compile(project.sources()).classes();
        var libraries = model.model().type().getClassLoader();
        var hierarchy = ClassHierarchyResolver.ofClassLoading(new MemoryLoader(classes, libraries));
        var files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
        int rejected = 0;
        for (var host : project.hosts().values()) {
            for (var mutant : mutantsOf(files, files.parse(classes.get(host))).entrySet()) {
                var mutated = new HashMap<>(classes);
                mutated.put(host, mutant.getValue());
                if (ProvedProject.proverOf(model.model(), project, mutated)
                        .prove(Optional.empty())
                        .provesHosts()) {
                    var target = project.conformanceTarget(new MemoryLoader(mutated, libraries));
                    var result = Conformance.check(model, target, reached, true);
                    assertTrue(
                            result.passed(), () -> mutant.getKey() + " is proved, but " + result);
                } else {
                    rejected++;
                }
            }
        }
        assertTrue(rejected >= 10, "only " + rejected + " mutants were rejected");
    }

    private static Map<String, byte[]> mutantsOf(ClassFile files, ClassModel type) {
        var mutants = new LinkedHashMap<String, byte[]>();
        for (var method : type.methods()) {
            var elements = method.code().orElseThrow().elementList();
            for (int i = 0;
                    i < elements.size() && !method.methodName().equalsString("toString");
                    i++) {
                var mutation = mutationOf(elements.get(i));
                if (mutation.isEmpty()) {
                    continue;
                }
                var remaining = new AtomicInteger(i);
                var transform =
                        ClassTransform.transformingMethodBodies(
                                it ->
                                        it.methodName().equals(method.methodName())
                                                && it.methodType().equals(method.methodType()),
                                (out, element) ->
                                        mutation.filter(_ -> remaining.getAndDecrement() == 0)
                                                .orElse(it -> it.with(element))
                                                .accept(out));
                mutants.put(
                        method.methodName() + " " + i + " " + elements.get(i),
                        files.transformClass(type, transform));
            }
        }
        return mutants;
    }

    private static Optional<Consumer<CodeBuilder>> mutationOf(CodeElement element) {
        return switch (element) {
            case BranchInstruction it -> {
                var name = it.opcode().name();
                var prefix = name.substring(0, name.length() - 2);
                yield Optional.ofNullable(OTHER_RELATIONS.get(name.substring(prefix.length())))
                        .map(other ->
                                out -> out.branch(Opcode.valueOf(prefix + other), it.target()));
            }
            case ConstantInstruction it when it.constantValue() instanceof Integer value ->
                    Optional.of(out -> out.loadConstant(value ^ 1));
            case ConstantInstruction it when it.constantValue() instanceof Long value ->
                    Optional.of(out -> out.loadConstant(value ^ 1));
            case FieldInstruction it when it.opcode() == Opcode.PUTFIELD ->
                    Optional.of(out ->
                            (TypeKind.from(it.typeSymbol()).slotSize() == 2
                                            ? out.pop2()
                                            : out.pop())
                                    .pop());
            case InvokeInstruction it when it.owner().asInternalName().endsWith("Outbox") ->
                    Optional.of(out -> out.pop2().pop());
            case InvokeInstruction it when it.name().equalsString("addExact") ->
                    Optional.of(out ->
                            out.invokestatic(
                                    it.owner().asSymbol(), "subtractExact", it.typeSymbol()));
            default -> Optional.empty();
        };
    }
}
