package dev.ironwright.launcher.grading;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.StepLimit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/// Finds a model's classes, their bytecode, and the source files that declare them.
record ModelTypes(Loaded model) {

    /// Those that these files declare, with what is nested in them.
    Set<Class<?>> in(Set<String> files) {
        var all = new LinkedHashSet<Class<?>>();
        roots().forEach(root -> collect(root, all, new HashSet<>()));
        all.removeIf(type -> !files.contains(fileOf(type)));
        return all;
    }

    /// The name of the file that declares a type; empty when none does.
    String fileOf(Class<?> type) {
        return model.sources().locate(type).map(span -> span.file().name()).orElse("");
    }

    /// A type as it was compiled; empty when it is not there.
    byte[] code(String name) {
        var loader = model.model().type().getClassLoader();
        try (var code = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
            return code == null ? new byte[0] : code.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stream<Class<?>> roots() {
        var read = model.model();
        var records =
                Stream.of(
                                read.actions().stream().map(ActionType::record),
                                read.claims().stream().map(ClaimType::record),
                                read.limits().stream().map(StepLimit::record))
                        .flatMap(each -> each)
                        .<Class<?>>map(Class::getNestHost);
        var named =
                model.sources().files().stream()
                        .map(file -> file.name().substring(0, file.name().lastIndexOf('.')))
                        .flatMap(this::named);
        return Stream.of(Stream.of(read.type()), records, named).flatMap(each -> each);
    }

    /// The type that a file is named after.
    private Stream<Class<?>> named(String name) {
        var home = model.model().type().getPackageName();
        try {
            var full = home.isEmpty() ? name : home + "." + name;
            return Stream.of(Class.forName(full, false, model.model().type().getClassLoader()));
        } catch (ClassNotFoundException _) {
            return Stream.empty();
        }
    }

    private static void collect(Class<?> type, Set<Class<?>> all, Set<Class<?>> seen) {
        if (!seen.add(type) || type.getPackage().equals(Protocol.class.getPackage())) {
            return;
        }
        all.add(type);
        Arrays.stream(type.getDeclaredClasses()).forEach(each -> collect(each, all, seen));
        Arrays.stream(type.getInterfaces()).forEach(each -> collect(each, all, seen));
    }
}
