package dev.ironwright.explorer.checkpoint;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.checkpoint.Manifest.LevelChunkRange;
import dev.ironwright.explorer.checkpoint.Manifest.SearchCounts;
import dev.ironwright.explorer.checkpoint.Manifest.SearchPosition;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Reads and writes the binary format of a checkpoint [Manifest].
final class ManifestCodec {

    private ManifestCodec() {}

    static void write(Manifest manifest, DataOutputStream out) throws IOException {
        out.writeInt(manifest.searchProperties().size());
        for (var property : manifest.searchProperties().entrySet()) {
            writeString(property.getKey(), out);
            writeString(property.getValue(), out);
        }
        out.writeInt(manifest.commandArguments().size());
        for (var argument : manifest.commandArguments()) {
            writeString(argument, out);
        }
        write(manifest.searchPosition(), out);
        write(manifest.counts(), out);
    }

    private static void writeString(String text, DataOutputStream out) throws IOException {
        var bytes = text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static void write(SearchPosition position, DataOutputStream out) throws IOException {
        out.writeLong(position.stateLogBytes());
        out.writeInt(position.chunkCount());
        out.writeLong(position.journalBytes());
        out.writeInt(position.journalChecksum());
        out.writeInt(position.currentLevel().startChunk());
        out.writeInt(position.currentLevel().nextChunk());
        out.writeInt(position.currentLevel().endChunk());
        out.writeInt(position.depth());
    }

    private static void write(SearchCounts counts, DataOutputStream out) throws IOException {
        out.writeLong(counts.distinctInitialStates());
        out.writeLong(counts.distinctStates());
        out.writeLong(counts.generatedStates());
        out.writeLong(counts.expandedStates());
        out.writeLong(counts.elapsedNanos());
        var counterArrays =
                List.of(
                        counts.transitionRowUseCounts(),
                        counts.newStatesByAction(),
                        counts.evaluationsByClaim(),
                        counts.encodedFindings(),
                        counts.prunedByConstraint());
        for (var counterArray : counterArrays) {
            out.writeInt(counterArray.length());
            for (int i = 0; i < counterArray.length(); i++) {
                out.writeLong(counterArray.get(i));
            }
        }
        out.writeLong(counts.clockBlockedStates());
    }

    static Manifest read(DataInputStream in) throws IOException {
        var searchProperties = ImmutableMap.<String, String>builder();
        int propertyCount = in.readInt();
        for (int i = 0; i < propertyCount; i++) {
            searchProperties.put(readString(in), readString(in));
        }
        var commandArguments = new ArrayList<String>();
        int argumentCount = in.readInt();
        for (int i = 0; i < argumentCount; i++) {
            commandArguments.add(readString(in));
        }
        return new Manifest(
                searchProperties.buildOrThrow(),
                SavedArgumentMigration.migrateArguments(commandArguments),
                readPosition(in),
                readCounts(in));
    }

    private static String readString(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), java.nio.charset.StandardCharsets.UTF_8);
    }

    private static SearchPosition readPosition(DataInputStream in) throws IOException {
        return new SearchPosition(
                in.readLong(),
                in.readInt(),
                in.readLong(),
                in.readInt(),
                new LevelChunkRange(in.readInt(), in.readInt(), in.readInt()),
                in.readInt());
    }

    private static SearchCounts readCounts(DataInputStream in) throws IOException {
        return new SearchCounts(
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
