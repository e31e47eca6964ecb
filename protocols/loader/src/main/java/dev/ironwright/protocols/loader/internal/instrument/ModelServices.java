package dev.ironwright.protocols.loader.internal.instrument;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The `java.util.ServiceLoader` registrations for the interfaces that a model defines itself.
///
/// A copy of a built-in protocol has sources only. In the original's package it would inherit the
/// original's registration, whose provider implements the original's interface and not the copy's.
/// In another package it would have no registration.
///
/// @param classFiles the model's classes, by binary name
record ModelServices(Map<String, byte[]> classFiles) {
    private static final String FOLDER = "META-INF/services/";

    /// Returns true if a resource registers providers for an interface of the model.
    boolean isOwn(String resource) {
        return resource.startsWith(FOLDER)
                && classFiles.containsKey(resource.substring(FOLDER.length()));
    }

    /// Returns the registrations that can work. If there is none, the model's only implementation
    /// of the interface is registered.
    ///
    /// @param inherited those of the parent loader, whose other classes cannot see the model's
    /// @param local those on the model's class path
    List<URL> registrations(String resource, List<URL> inherited, List<URL> local)
            throws IOException {
        var usable = new ArrayList<URL>();
        for (var url : inherited) {
            if (classFiles.keySet().containsAll(providersIn(url))) {
                usable.add(url);
            }
        }
        usable.addAll(local);
        if (!usable.isEmpty()) {
            return usable;
        }
        var service = resource.substring(FOLDER.length()).replace('.', '/');
        var providers =
                classFiles.entrySet().stream()
                        .filter(it -> implementsDirectly(it.getValue(), service))
                        .map(Map.Entry::getKey)
                        .toList();
        return providers.size() == 1 ? List.of(urlOf(providers.getFirst())) : List.of();
    }

    private static List<String> providersIn(URL registration) throws IOException {
        return Resources.readLines(registration, UTF_8).stream()
                .map(it -> it.replaceFirst("#.*", "").strip())
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private static boolean implementsDirectly(byte[] classFile, String service) {
        var type = ClassFile.of().parse(classFile);
        return type.flags().has(AccessFlag.PUBLIC)
                && !type.flags().has(AccessFlag.ABSTRACT)
                && type.interfaces().stream().anyMatch(it -> it.asInternalName().equals(service));
    }

    private static URL urlOf(String text) throws IOException {
        var handler =
                new URLStreamHandler() {
                    @Override
                    protected URLConnection openConnection(URL address) {
                        return new URLConnection(address) {
                            @Override
                            public void connect() {}

                            @Override
                            public InputStream getInputStream() {
                                return new ByteArrayInputStream(text.getBytes(UTF_8));
                            }
                        };
                    }
                };
        return URL.of(URI.create("model:services"), handler);
    }
}
