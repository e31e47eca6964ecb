package dev.ironwright.explorer.cluster;

import dev.ironwright.explorer.Coverage;
import dev.ironwright.explorer.equivalence.StateEquivalence;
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
import java.util.Objects;
import java.util.Optional;

/// Serializes model values for other cluster processes. Extends Java serialization to
/// `Optional` and to records that do not implement `Serializable`.
public final class ValueCoding {

    private final ClassLoader classes;
    private final StateEquivalence equivalence;

    /// Creates the coding for the values of a model.
    public ValueCoding(Model model) {
        this(model.type().getClassLoader(), StateEquivalence.of(model));
    }

    ValueCoding(ClassLoader classes, StateEquivalence equivalence) {
        this.classes = classes;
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
            var written =
                    Records.components(value.getClass()).stream()
                            .map(it -> Records.get(it, value))
                            .toArray();
            return new Written(value.getClass(), written);
        }

        /// What is read in place of this.
        private Object readResolve() throws InvalidClassException {
            try {
                return Records.constructor(type).newInstance(migrated());
            } catch (InvocationTargetException e) {
                throw refused(Objects.requireNonNullElse(e.getCause(), e));
            } catch (ReflectiveOperationException | IllegalArgumentException e) {
                throw refused(e);
            }
        }

        /// Levels saved by earlier releases lack `ClaimCoverage.hiddenCopies`.
        private @Nullable Object[] migrated() {
            return type == Coverage.ClaimCoverage.class && components.length == 3
                    ? new @Nullable Object[] {components[0], components[1], components[2], false}
                    : components;
        }

        private InvalidClassException refused(Throwable cause) {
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

    private final class Output extends ObjectOutputStream {

        Output(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object value) throws IOException {
            var constant =
                    classes.equals(value.getClass().getClassLoader()) && !(value instanceof Enum<?>)
                            ? equivalence.comparedConstant(value)
                            : null;
            if (constant != null) {
                return new Constant(constant.getDeclaringClass(), constant.getName());
            }
            return switch (value) {
                case Written _, Perhaps _, Constant _ -> value;
                case Record record -> Written.of(record);
                case Optional<?> optional -> new Perhaps(optional.orElse(null));
                default -> value;
            };
        }
    }

    private final class Input extends ObjectInputStream {

        Input(InputStream in) throws IOException {
            super(in);
            setObjectInputFilter(ValueCoding.this::filter);
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description)
                throws IOException, ClassNotFoundException {
            try {
                return Class.forName(description.getName(), false, classes);
            } catch (ClassNotFoundException _) {
                return super.resolveClass(description); // int.class and the like
            }
        }
    }

    /// Lets in what values are made of: classes of the model, and collections and values of libraries.
    private ObjectInputFilter.Status filter(ObjectInputFilter.FilterInfo info) {
        var type = info.serialClass();
        if (type == null) {
            return ObjectInputFilter.Status.UNDECIDED;
        }
        while (type.isArray()) {
            type = type.getComponentType();
        }
        var home = type.getPackageName();
        boolean wanted =
                type.isPrimitive()
                        || Objects.equals(type.getClassLoader(), classes)
                        || home.matches("java\\.(lang|util|math|time)")
                        || home.equals("com.google.common.collect")
                        || home.equals("com.google.common.primitives")
                        || home.equals("org.pcollections")
                        || home.startsWith("dev.ironwright.");
        return wanted ? ObjectInputFilter.Status.ALLOWED : ObjectInputFilter.Status.REJECTED;
    }

    /// The bytes of a value.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when it holds something that cannot be
    ///     written
    public byte[] write(Object value) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new Output(bytes)) {
            out.writeObject(value);
        } catch (NotSerializableException e) {
            var type = String.valueOf(e.getMessage());
            throw new Mistake(
                            Mistake.Kind.MALFORMED,
                            new Mistake.Site(type, "", 0, Optional.empty(), Optional.empty()),
                            "cannot send a value to other cluster processes, because"
                                    + " its class is not serializable: "
                                    + type,
                            "Make it a record, or let it implement Serializable.")
                    .asException();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// The value of these bytes.
    public <T> T read(byte[] bytes, Class<T> type) {
        try (var in = new Input(new ByteArrayInputStream(bytes))) {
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
