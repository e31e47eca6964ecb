package dev.ironwright.runtime.internal.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;

/// Loads a copy of an export's generated classes, whose state machine is that of one service.
///
/// Generated code finds its machine through `ServiceLoader`, which allows one for each class
/// loader. This loader supplies the service file. A global variable would allow one machine in a
/// process, and a thread-local one would have to follow each task that decodes a state.
public final class MachineLoader extends ClassLoader {

    private final Class<?> adapterClass;
    private final String serviceFile;
    private final MachineVersions versions;

    /// Creates a loader for the export that contains the adapter and its interface.
    public MachineLoader(
            Class<?> machineInterface,
            Class<? extends MachineAdapter> adapterClass,
            MachineVersions versions) {
        super(adapterClass.getClassLoader());
        this.adapterClass = adapterClass;
        this.serviceFile = "META-INF/services/" + machineInterface.getName();
        this.versions = versions;
    }

    /// Returns the machine's operations, if a generated class belongs to a service.
    public static Optional<MachineBinding<Object>> bindingOf(Class<?> generatedClass) {
        return versionsOf(generatedClass).map(it -> it);
    }

    /// Returns the machines, if a generated class belongs to a service.
    public static Optional<MachineVersions> versionsOf(Class<?> generatedClass) {
        return generatedClass.getClassLoader() instanceof MachineLoader loader
                ? Optional.of(loader.versions)
                : Optional.empty();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
            throws ClassNotFoundException {
        var packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        var exportPackage = adapterClass.getPackageName();
        if (!packageName.equals(exportPackage) && !packageName.equals(exportPackage + ".runtime")) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded != null ? loaded : copy(name);
    }

    private Class<?> copy(String name) throws ClassNotFoundException {
        try (var in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length, adapterClass.getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        return name.equals(serviceFile) ? openServiceFile() : getParent().getResourceAsStream(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (!name.equals(serviceFile)) {
            return super.getResources(name);
        }
        var url = URL.of(URI.create("memory:/service"), new ServiceFileHandler());
        return Collections.enumeration(List.of(url));
    }

    private InputStream openServiceFile() {
        return new ByteArrayInputStream(adapterClass.getName().getBytes(UTF_8));
    }

    private final class ServiceFileHandler extends URLStreamHandler {
        @Override
        protected URLConnection openConnection(URL location) {
            return new URLConnection(location) {
                @Override
                public void connect() {}

                @Override
                public InputStream getInputStream() {
                    return openServiceFile();
                }
            };
        }
    }
}
