package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.generator.compile.ExactText;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.steps.ActionText;
import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Assembles a generated project: sources, support classes, tests, configuration and POM.
public final class Projects {

    private final ModelSource model;
    private final Assembly assembly;
    private final Layout layout;
    private final RuntimeFiles runtime;
    private final String title;
    private final String bounds;
    private final Instance instance;
    private final Map<String, String> files = new LinkedHashMap<>();

    private Projects(
            ModelSource model, Assembly assembly, String title, String bounds, Instance instance) {
        this.model = model;
        this.assembly = assembly;
        this.layout = assembly.layout();
        this.runtime = new RuntimeFiles(layout);
        this.title = title;
        this.bounds = bounds;
        this.instance = instance;
    }

    /// Assembles the project of a model.
    ///
    /// @param title the model's name, with its variant
    /// @param instance the model within its default bounds
    /// @param verbatimActions the actions to copy instead of rewriting
    public static Project of(
            ModelSource model,
            List<Role> roles,
            String title,
            Instance instance,
            Set<String> verbatimActions) {
        var assembly = new Assembly(model, roles, verbatimActions, instance, title);
        var bounds = BoundsText.of(model.bounds(), BoundsType.configured(instance.bounds()));
        return new Projects(model, assembly, title, bounds, instance).assemble();
    }

    private Project assemble() {
        var readme = readme(instance.setup().network());
        files.put("README.md", "");
        var code = new LinkedHashMap<String, String>();
        assembly.hosts().forEach(host -> copyClass(host.role().host(), code));
        assembly.code().keySet().forEach(name -> copyClass(name, code));
        if (!assembly.messages().isEmpty()) {
            var codec = new CodecFile(layout, assembly.messages(), assembly.adapters());
            code.put(CodecFile.name(layout), codec.text());
        }
        var imports =
                new Imports(layout, runtime.names(), assembly.sharedNames(), ServerFile.IMPORTS);
        addOverflowChecks(code, imports);
        code.forEach((name, text) ->
                files.put(
                        layout.path(layout.base() + "." + name),
                        Wrap.lines(imports.file(name, generatedByComment(), text))));
        files.putAll(requiredSupportFiles(code));
        addTests();
        assembly.services()
                .forEach((type, classes) ->
                        files.put(
                                "src/main/resources/META-INF/services/" + type,
                                String.join("\n", classes) + "\n"));
        serverClass().ifPresent(_ -> files.put("cluster.conf", ClusterFile.text(instance)));
        files.put(
                "pom.xml",
                new PomFile(title.replace(':', '-'), List.copyOf(files.values()), serverClass())
                        .text());
        return new Project(layout.base(), files, methods(), hosts(), types(), readme);
    }

    /// Returns the name of the server's main class, if the project has one.
    private Optional<String> serverClass() {
        return assembly.adapters().isEmpty()
                ? Optional.empty()
                : Optional.of(layout.base() + "." + ServerFile.name(layout));
    }

    /// Makes generated arithmetic throw on overflow, as it does during model checking.
    private void addOverflowChecks(Map<String, String> code, Imports imports) {
        var completeFiles = new LinkedHashMap<String, String>();
        code.forEach((name, text) ->
                completeFiles.put(
                        layout.path(layout.base() + "." + name),
                        imports.file(name, generatedByComment(), text)));
        var sources = new LinkedHashMap<>(completeFiles);
        sources.putAll(requiredSupportFiles(code));
        var overflowCheckedSources = ExactText.of(sources, assembly.types()::runtime);
        code.replaceAll((name, text) -> {
            var path = layout.path(layout.base() + "." + name);
            // Drop the header, because the imports are computed again.
            int headerLength = completeFiles.getOrDefault(path, "").length() - text.length() - 1;
            return assembly.code().containsKey(name)
                    ? overflowCheckedSources
                            .getOrDefault(path, "")
                            .substring(headerLength)
                            .stripTrailing()
                    : text;
        });
    }

    private void copyClass(String name, Map<String, String> code) {
        code.put(name, assembly.code().get(name));
    }

    private String generatedByComment() {
        return "// Generated by Ironwright from %s.".formatted(model.protocol().text().file());
    }

    private Map<String, String> requiredSupportFiles(Map<String, String> code) {
        var identifiers = new LinkedHashSet<String>();
        code.values().forEach(text -> identifiers.addAll(Tokens.of(text)));
        identifiers.add("Outbox");
        if (!assembly.services().isEmpty()) {
            // A custom class may need any of them.
            identifiers.addAll(List.of("StableSet", "StableMap", "StableHashSet", "StableHashMap"));
        }
        var requiredFiles = new LinkedHashMap<String, String>();
        runtime.referencedBy(identifiers)
                .forEach((name, text) ->
                        requiredFiles.put(layout.path(layout.runtime() + "." + name), text));
        return requiredFiles;
    }

    private void addTests() {
        if (assembly.messages().isEmpty()) {
            return;
        }
        var test = new CodecTestFile(layout, assembly.messages());
        var imports = new Imports(layout, runtime.names(), Set.of(), CodecTestFile.IMPORTS);
        var path = "src/test/java/" + layout.base() + "/" + test.name() + ".java";
        files.put(path, Wrap.lines(test.withImports(imports, generatedByComment())));
    }

    private Map<String, Project.Method> methods() {
        var methods = new LinkedHashMap<String, Project.Method>();
        for (var host : assembly.hosts()) {
            var type = layout.base() + "." + host.role().host();
            var path = layout.path(type);
            for (var action : host.actions()) {
                methods.put(action.action(), locateMethod(type, path, action));
            }
        }
        return methods;
    }

    private Project.Method locateMethod(String type, String path, ActionText action) {
        var lines = files.getOrDefault(path, "").lines().toList();
        int signatureLine = 0;
        while (!isSignatureLine(lines.get(signatureLine), action)) {
            signatureLine++;
        }
        int firstLine = signatureLine;
        while (lines.get(firstLine - 1).strip().startsWith("///")) {
            firstLine--;
        }
        // A verbatim action consists of a method and a record.
        int remainingBraces = action.rule().isEmpty() ? 1 : 2;
        int lastLine = signatureLine;
        while (!lines.get(lastLine).equals("    }") || --remainingBraces > 0) {
            lastLine++;
        }
        return new Project.Method(type, action.name(), path, firstLine + 1, lastLine + 1);
    }

    private static boolean isSignatureLine(String line, ActionText action) {
        return line.matches("    public \\w+ " + Pattern.quote(action.name()) + "\\(.*");
    }

    private Map<String, String> hosts() {
        var hosts = new LinkedHashMap<String, String>();
        for (var role : layout.roles()) {
            hosts.put(role.state().type().getName(), layout.base() + "." + role.host());
        }
        return hosts;
    }

    /// Returns a map from the binary name of each copied model class to the binary name of the
    /// corresponding generated class.
    private Map<String, String> types() {
        var types = new LinkedHashMap<String, String>();
        for (var type : assembly.included()) {
            addTypeMapping(type.type(), types);
        }
        for (var role : layout.roles()) {
            var name = role.state().type().getName();
            addTypeMapping(role.state().type(), types);
            types.remove(name);
            if (!role.hasFields()) {
                types.put(name, layout.base() + "." + role.state().name());
            } else if (assembly.hasState(role)) {
                types.put(name, layout.base() + "." + role.host() + "$" + role.stateType());
            }
        }
        return types;
    }

    private void addTypeMapping(Class<?> type, Map<String, String> types) {
        layout.qualified(type)
                .map(name -> name.substring(layout.base().length() + 1).replace('.', '$'))
                .ifPresent(name -> types.put(type.getName(), layout.base() + "." + name));
        for (var nested : type.getDeclaredClasses()) {
            addTypeMapping(nested, types);
        }
    }

    private Readme readme(Network network) {
        return new Readme(
                title,
                model.protocol().doc().prose(),
                model.protocol().text().file(),
                network,
                assembly.hosts().stream().map(Projects::host).toList(),
                bounds,
                Optional.of(CodecFile.name(layout)).filter(_ -> !assembly.messages().isEmpty()),
                assembly.types().runtime("Step"),
                assembly.types().runtime("Choice"),
                serverClass().isPresent()
                        ? Optional.of(ClusterFile.firstServer(instance))
                        : Optional.empty(),
                extensionInterfaces());
    }

    private List<Readme.Open> extensionInterfaces() {
        return assembly.services().entrySet().stream()
                .map(service -> {
                    var name = service.getKey().substring(layout.base().length() + 1);
                    var example = layout.path(service.getValue().getFirst());
                    return new Readme.Open(
                            name, model.type(name).orElseThrow().doc().prose(), example);
                })
                .toList();
    }

    private static Readme.Host host(HostCode host) {
        return new Readme.Host(
                host.role().host(),
                host.role().state().name(),
                host.start(),
                host.actions().stream().map(ActionText::signature).toList());
    }
}
