package dev.ironwright.prover.validation;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.io.Resources;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.loader.SourceFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import javax.lang.model.element.Element;
import javax.lang.model.element.Name;

/// The lines of `library-operations.txt`, compiled as the methods of one model.
record LibraryExamples(List<Example> all, Loaded loaded) {
    /// A line, with the class that translates it and the name of its method.
    record Example(String translator, String code, String methodName) {
        boolean needsUnfolding() {
            return code.startsWith(UNFOLDING_PREFIX);
        }
    }

    private static final String UNFOLDING_PREFIX = "contract: ";

    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import com.google.common.collect.ImmutableList;
            import com.google.common.collect.ImmutableSet;
            import com.google.common.primitives.Ints;
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.function.*;
            import java.util.stream.*;
            import org.pcollections.TreePMap;

            public class Calls implements Protocol<Bounds> {
                public Setup setup(Bounds bounds) { return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(0))); }
                record Rest() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return stay(); }
                }
            }
            record Bounds() {}
            record Node(int n) {}
            record Ping(int n) implements Message {}
            enum Colour { RED, GREEN }
            record Prompt(int period, int delay) implements Timely {}
            record Close(int skew) implements LimitedSkew {}
            record Act() implements ReadInbox<Node, Ping> {
                public Outcome<Node> step(Node self, Inbox<Ping> in, Local at) { return stay(); }
            }
            record Spec() implements Specification<Bounds> {
                public Setup setup(Bounds bounds) { return new Setup().shared(new Node(0)); }
            }
            record Claims() implements Chain, InParts, Witnessed<Integer>, Refinement<Node>, Ghost<Claims> {
                public List<Link> links() { return List.of(); }
                public boolean reached() { return true; }
                public List<Part> parts() { return List.of(); }
                public Optional<Integer> witness(Iterable<Integer> all) { return Optional.empty(); }
                public Specified specification() { return new Spec().within(new Bounds()); }
                public Node abstraction() { return new Node(0); }
                public Claims after(HostStep step) { return this; }
            }
            record Inputs(int a, int b, List<Integer> xs, Set<Integer> set, Map<Integer, Integer> map, Optional<Integer> option, Hosts<Node> hosts, Packets<Ping> pings) {
                static List<Inputs> all() {
                    var all = new ArrayList<Inputs>();
                    var ids = HostId.all(Node.class, 2);
                    for (var xs : List.of(List.<Integer>of(), List.of(1, 0), List.of(3, 1, 1)))
                        for (int a = -2; a <= 4; a++)
                            for (int b = -1; b <= 4; b++)
                                all.add(new Inputs(a, b, xs, Set.copyOf(xs), mapOf(xs, x -> x + 1), Optional.of(a).filter(x -> !xs.isEmpty()),
                                        new Hosts<>(Values.map(ids, id -> new At<>(id, new Node(id.index())))),
                                        new Packets<>(Values.map(xs, x -> new Packet<>(ids.get(x % 2), ids.get(0), new Ping(x))))));
                    return all;
                }
                List<Queued<Ping>> queue() {
                    List<Message> all = Values.map(xs, Ping::new);
                    var id = HostId.of(Node.class, 0);
                    return IntStream.range(0, xs.size())
                            .mapToObj(i -> new Queued<>(id, id, (Ping) all.get(i), all.subList(0, i), all.subList(i + 1, all.size()))).toList();
                }
                static String text(int i) { return List.of("", "-1", "01", "2147483648", "-").get(i); }
                METHODS
            }
            """;

    static LibraryExamples load() throws IOException {
        var examples = new ArrayList<Example>();
        var methods = new StringBuilder();
        var translator = "";
        var file = Resources.getResource(LibraryExamples.class, "library-operations.txt");
        for (var line : Resources.readLines(file, StandardCharsets.UTF_8)) {
            if (line.startsWith("[")) {
                translator = line.substring(1, line.length() - 1);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                var name = "example" + examples.size();
                var code = line.replace(UNFOLDING_PREFIX, "");
                var body = code.endsWith(";") ? code : "return " + code + ";";
                examples.add(new Example(translator, line, name));
                methods.append(
                        "Object %s(Local at, Ghost.HostStep step, Environment time, List<Queued<Ping>> queue) { %s }\n"
                                .formatted(name, body));
            }
        }
        var source = new SourceFile("Calls.java", MODEL.replace("METHODS", methods));
        return new LibraryExamples(examples, Loader.compile(List.of(source)));
    }

    Class<?> classNamed(String name) throws ClassNotFoundException {
        return loaded.model().type().getClassLoader().loadClass(name);
    }

    <T> T withSources(Function<ResolvedSources, T> task) {
        return ResolvedSources.read(loaded.model(), loaded.sources().files(), task);
    }

    /// Returns the operations that the examples of each translator call, in every notation of the
    /// library: `max`, `max/2`, `Math.max/2` and, for a constructor, `HashSet.class`.
    SetMultimap<String, String> calledOperations(ResolvedSources sources) {
        var byMethodName = Maps.uniqueIndex(all, Example::methodName);
        var called = HashMultimap.<String, String>create();
        var scanner =
                new TreePathScanner<@Nullable Void, String>() {
                    @Override
                    public @Nullable Void visitMethod(MethodTree tree, String unused) {
                        var example = byMethodName.get(tree.getName().toString());
                        return example == null ? null : super.visitMethod(tree, example.translator);
                    }

                    @Override
                    public @Nullable Void visitMethodInvocation(
                            MethodInvocationTree tree, String translator) {
                        var name = callee().getSimpleName().toString();
                        var signature = name + "/" + tree.getArguments().size();
                        called.putAll(
                                translator, List.of(name, signature, owner() + "." + signature));
                        return super.visitMethodInvocation(tree, translator);
                    }

                    @Override
                    public @Nullable Void visitNewClass(NewClassTree tree, String translator) {
                        called.put(translator, owner() + ".class");
                        return super.visitNewClass(tree, translator);
                    }

                    private Element callee() {
                        return sources.trees().getElement(getCurrentPath());
                    }

                    private Name owner() {
                        return Objects.requireNonNull(callee().getEnclosingElement())
                                .getSimpleName();
                    }
                };
        sources.syntaxTreesByFile().values().forEach(it -> scanner.scan(new TreePath(it), ""));
        called.removeAll(""); // The calls outside any example.
        return called;
    }
}
