package dev.ironwright.explorer.checkpoint;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.checkpoint.Manifest.Counts;
import dev.ironwright.explorer.checkpoint.Manifest.Level;
import dev.ironwright.explorer.checkpoint.Manifest.Position;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Reads and writes the binary format of a checkpoint [Manifest].
final class ManifestCoding {

    private ManifestCoding() {}

    static void write(Manifest manifest, DataOutputStream out) throws IOException {
        out.writeInt(manifest.subject().size());
        for (var entry : manifest.subject().entrySet()) {
            writeString(entry.getKey(), out);
            writeString(entry.getValue(), out);
        }
        out.writeInt(manifest.request().size());
        for (var argument : manifest.request()) {
            writeString(argument, out);
        }
        write(manifest.position(), out);
        write(manifest.counts(), out);
    }

    private static void writeString(String text, DataOutputStream out) throws IOException {
        var bytes = text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static void write(Position position, DataOutputStream out) throws IOException {
        out.writeLong(position.logEnd());
        out.writeInt(position.chunks());
        out.writeLong(position.journalBytes());
        out.writeInt(position.journalSum());
        out.writeInt(position.level().start());
        out.writeInt(position.level().next());
        out.writeInt(position.level().end());
        out.writeInt(position.depth());
    }

    private static void write(Counts counts, DataOutputStream out) throws IOException {
        out.writeLong(counts.initialDistinct());
        out.writeLong(counts.distinct());
        out.writeLong(counts.generated());
        out.writeLong(counts.expanded());
        out.writeLong(counts.nanos());
        var arrays =
                List.of(
                        counts.visits(),
                        counts.fresh(),
                        counts.asked(),
                        counts.found(),
                        counts.leftOut());
        for (var array : arrays) {
            out.writeInt(array.length());
            for (int i = 0; i < array.length(); i++) {
                out.writeLong(array.get(i));
            }
        }
        out.writeLong(counts.stopped());
    }

    static Manifest read(DataInputStream in) throws IOException {
        var subject = ImmutableMap.<String, String>builder();
        int subjectSize = in.readInt();
        for (int i = 0; i < subjectSize; i++) {
            subject.put(readString(in), readString(in));
        }
        var request = new ArrayList<String>();
        int wordCount = in.readInt();
        for (int i = 0; i < wordCount; i++) {
            request.add(readString(in));
        }
        return new Manifest(
                subject.buildOrThrow(),
                SavedRequest.read(request),
                readPosition(in),
                readCounts(in));
    }

    private static String readString(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), java.nio.charset.StandardCharsets.UTF_8);
    }

    private static Position readPosition(DataInputStream in) throws IOException {
        return new Position(
                in.readLong(),
                in.readInt(),
                in.readLong(),
                in.readInt(),
                new Level(in.readInt(), in.readInt(), in.readInt()),
                in.readInt());
    }

    private static Counts readCounts(DataInputStream in) throws IOException {
        return new Counts(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                readLongs(in),
                readLongs(in),
                readLongs(in),
                readLongs(in),
                in.available() > 0 ? readLongs(in) : ImmutableLongArray.of(),
                in.available() > 0 ? in.readLong() : 0);
    }

    private static ImmutableLongArray readLongs(DataInputStream in) throws IOException {
        var array = ImmutableLongArray.builder();
        int length = in.readInt();
        for (int i = 0; i < length; i++) {
            array.add(in.readLong());
        }
        return array.build();
    }
}
