package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.NotSerializableException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Serializes model values for other cluster processes. Extends Java serialization to
/// `Optional` and to records that do not implement `Serializable`.
public final class ValueCoding {

    private final ClassLoader classLoader;
    private final StateEquivalence equivalence;

    /// Creates the coding for the values of a model.
    public ValueCoding(Model model) {
        this(model.type().getClassLoader(), StateEquivalence.of(model));
    }

    ValueCoding(ClassLoader classLoader, StateEquivalence equivalence) {
        this.classLoader = classLoader;
        this.equivalence = equivalence;
    }

    /// A constant that the model compares with `==`, written by name to preserve its identity.
    private record Constant(Class<?> owner, String name) implements Serializable {
        private Object readResolve() throws InvalidClassException {
            try {
                var field = owner.getDeclaredField(name);
                field.setAccessible(true);
                return field.get(null);
            } catch (ReflectiveOperationException e) {
                throw new InvalidClassException(
                        owner.getName(), "cannot read the constant " + name, e);
            }
        }
    }

    /// The serialization proxy for a record.
    ///
    /// @param type the record class, resolved by the class loader of the reading process
    @SuppressWarnings("ArrayRecordComponent")
    private record Written(Class<?> type, @Nullable Object[] components) implements Serializable {

        static Written of(Record value) {
            var componentValues =
                    Records.components(value.getClass()).stream()
                            .map(it -> Records.get(it, value))
                            .toArray();
            return new Written(value.getClass(), componentValues);
        }

        /// Reconstructs the record when this proxy is deserialized.
        private Object readResolve() throws InvalidClassException {
            try {
                return Records.constructor(type).newInstance(migratedComponents());
            } catch (InvocationTargetException e) {
                throw reconstructionError(Objects.requireNonNullElse(e.getCause(), e));
            } catch (ReflectiveOperationException | IllegalArgumentException e) {
                throw reconstructionError(e);
            }
        }

        /// Returns the deserialized record components. Earlier releases saved `ClaimCoverage`
        /// without its `hiddenCopies` component, so `false` is appended in that case.
        private @Nullable Object[] migratedComponents() {
            return type == Coverage.ClaimCoverage.class && components.length == 3
                    ? new @Nullable Object[] {components[0], components[1], components[2], false}
                    : components;
        }

        private InvalidClassException reconstructionError(Throwable cause) {
            return new InvalidClassException(
                    type.getName(), "cannot reconstruct the record from its components", cause);
        }
    }

    /// The serialization proxy for an `Optional`.
    private record Perhaps(@Nullable Object value) implements Serializable {

        private Object readResolve() {
            return Optional.ofNullable(value);
        }
    }

    /// The serialization proxy for a view of a collection.
    private record Copied(Object copy) implements Serializable {

        private Object readResolve() {
            return copy;
        }
    }

    private final class ValueOutputStream extends ObjectOutputStream {

        ValueOutputStream(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object value) throws IOException {
            var constantField =
                    classLoader.equals(value.getClass().getClassLoader())
                                    && !(value instanceof Enum<?>)
                            ? equivalence.identityComparedConstant(value)
                            : null;
            if (constantField != null) {
                return new Constant(constantField.getDeclaringClass(), constantField.getName());
            }
            return switch (value) {
                case Written _, Perhaps _, Constant _, Copied _ -> value;
                case Record record -> Written.of(record);
                case Optional<?> optional -> new Perhaps(optional.orElse(null));
                case Serializable _ -> value;
                case List<?> view when !ImmutableTypes.isThirdParty(view.getClass()) ->
                        new Copied(allowsNull(view) ? view.stream().toList() : List.copyOf(view));
                case Set<?> view when ImmutableTypes.isKeySetView(view.getClass()) ->
                        new Copied(
                                view.size() < 2 && !allowsNull(view)
                                        ? Set.copyOf(view)
                                        : Collections.unmodifiableSet(new LinkedHashSet<>(view)));
                default -> value;
            };
        }
    }

    /// The JDK's views are not serializable. Their copies must treat a lookup of null alike.
    private static boolean allowsNull(Collection<?> view) {
        try {
            var _ = view.contains(null);
            return true;
        } catch (NullPointerException _) {
            return false;
        }
    }

    private final class ValueInputStream extends ObjectInputStream {

        ValueInputStream(InputStream in) throws IOException {
            super(in);
            setObjectInputFilter(ValueCoding.this::checkClassAllowed);
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass classDescriptor)
                throws IOException, ClassNotFoundException {
            try {
                return Class.forName(classDescriptor.getName(), false, classLoader);
            } catch (ClassNotFoundException _) {
                return super.resolveClass(classDescriptor); // int.class and the like
            }
        }
    }

    /// Restricts deserialization to the classes of the model and of Ironwright, and to the
    /// value and collection classes of the supported libraries.
    private ObjectInputFilter.Status checkClassAllowed(ObjectInputFilter.FilterInfo info) {
        var type = info.serialClass();
        if (type == null) {
            return ObjectInputFilter.Status.UNDECIDED;
        }
        while (type.isArray()) {
            type = type.getComponentType();
        }
        var packageName = type.getPackageName();
        boolean isClassAllowed =
                type.isPrimitive()
                        || Objects.equals(type.getClassLoader(), classLoader)
                        || packageName.matches("java\\.(lang|util|math|time)")
                        || packageName.equals("com.google.common.collect")
                        || packageName.equals("com.google.common.primitives")
                        || packageName.equals("org.pcollections")
                        || packageName.startsWith("dev.ironwright.");
        return isClassAllowed
                ? ObjectInputFilter.Status.ALLOWED
                : ObjectInputFilter.Status.REJECTED;
    }

    /// Serializes a value.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if it contains an object that
    /// is not serializable
    public byte[] serialize(Object value) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ValueOutputStream(bytes)) {
            out.writeObject(value);
        } catch (NotSerializableException e) {
            var className = String.valueOf(e.getMessage());
            throw new Mistake(
                            Mistake.Kind.MALFORMED,
                            new Mistake.Site(className, "", 0, Optional.empty(), Optional.empty()),
                            "cannot send a value to other cluster processes, because"
                                    + " its class is not serializable: "
                                    + className,
                            "Make it a record, or let it implement Serializable.")
                    .asException();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// Deserializes a value.
    public <T> T deserialize(byte[] bytes, Class<T> type) {
        try (var in = new ValueInputStream(new ByteArrayInputStream(bytes))) {
            return type.cast(in.readObject());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "a model class is missing from the class path of this process: "
                            + e.getMessage(),
                    e);
        }
    }
}
