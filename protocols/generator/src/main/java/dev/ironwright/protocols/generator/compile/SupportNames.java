package dev.ironwright.protocols.generator.compile;

import dev.ironwright.protocols.generator.source.SupportTypes;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.Collection;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The names of one project's support classes, which replace the placeholders of the
/// [SupportArchive].
///
/// @param prefixed the support classes whose names have a prefix, without that prefix
record SupportNames(String packageName, Set<String> prefixed) {

    private static final Pattern CLASS_PLACEHOLDER =
            Pattern.compile(SupportArchive.PREFIX + "(\\w+)");

    private static final Pattern PREFIXED_NAME =
            Pattern.compile(SupportTypes.CLASH_PREFIX + "(\\w+)");

    /// The length of a class file's magic number and version.
    private static final int HEADER_LENGTH = 8;

    /// Guesses the names from the package's sources. A wrong guess only causes a mismatch with the
    /// archive.
    static SupportNames in(String packageName, Collection<String> sources) {
        var prefixed =
                sources.stream()
                        .flatMap(text -> PREFIXED_NAME.matcher(text).results())
                        .map(match -> match.group(1))
                        .collect(Collectors.toSet());
        return new SupportNames(packageName, prefixed);
    }

    /// Replaces the placeholders in source code, or in a constant of a class file.
    String fill(String text) {
        var withClassNames = CLASS_PLACEHOLDER.matcher(text).replaceAll(it -> nameOf(it.group(1)));
        return withClassNames
                .replace(SupportArchive.PACKAGE + "/", packageName.replace('.', '/') + "/")
                // The compiler names the table of an enum switch after the enum.
                .replace(SupportArchive.PACKAGE + "$", packageName.replace('.', '$') + "$")
                .replace(SupportArchive.PACKAGE, packageName);
    }

    byte[] fill(byte[] classFile) {
        try {
            return withTextConstants(classFile, this::fill);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String nameOf(String className) {
        return prefixed.contains(className) ? SupportTypes.CLASH_PREFIX + className : className;
    }

    /// Edits the texts of the constant pool (JVMS 4.4). The rest of a class file refers to them by
    /// index, so the result is what javac writes for the edited source. `java.lang.classfile`
    /// cannot change a pool in place.
    private static byte[] withTextConstants(byte[] classFile, UnaryOperator<String> edit)
            throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(classFile));
        var result = new ByteArrayOutputStream(classFile.length);
        var out = new DataOutputStream(result);
        out.write(in.readNBytes(HEADER_LENGTH));
        int poolSize = in.readUnsignedShort();
        out.writeShort(poolSize);
        for (int index = 1; index < poolSize; index++) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            switch (tag) {
                case PoolEntry.TAG_UTF8 -> out.writeUTF(edit.apply(in.readUTF()));
                case PoolEntry.TAG_LONG, PoolEntry.TAG_DOUBLE -> {
                    out.writeLong(in.readLong());
                    index++; // These constants occupy two entries.
                }
                case PoolEntry.TAG_CLASS, PoolEntry.TAG_STRING, PoolEntry.TAG_METHOD_TYPE ->
                        out.writeShort(in.readShort());
                case PoolEntry.TAG_METHOD_HANDLE -> out.write(in.readNBytes(3));
                default -> out.writeInt(in.readInt());
            }
        }
        in.transferTo(out);
        return result.toByteArray();
    }
}
