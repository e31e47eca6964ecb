package dev.ironwright.explorer.checkpoint;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.cluster.LevelFiles;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.store.Folders;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/// Reads and writes a checkpoint folder, which contains the state log (`states`), the journal
/// that rebuilds the transition tables (`journal`) and a `manifest`.
///
/// The manifest is replaced atomically after the other files are synced, so a crash always
/// leaves the last complete checkpoint.
public final class CheckpointFolder implements AutoCloseable {

    private static final long MAGIC = 0x49524F4E57523031L;

    /// The version of the file format.
    private static final int VERSION = 1;

    private static final String LOCK = CheckpointLock.FILE;

    private static final String MANIFEST = "manifest";
    private static final String NEW_MANIFEST = "manifest.new";

    private static final int HEADER_BYTES = 8 + 4 + 8 + 4 + 4;

    private final Path folder;
    private final CheckpointLock lock;

    /// Null on a remote file system. Only cluster searches use one, and they have no journal.
    private final @Nullable FileChannel journalFile;

    private final CRC32C journalSum = new CRC32C();

    private CheckpointFolder(Path folder, CheckpointLock lock, @Nullable FileChannel journalFile) {
        this.folder = folder;
        this.lock = lock;
        this.journalFile = journalFile;
    }

    /// Opens a folder for a new search.
    ///
    /// @throws CheckpointException if it already contains a checkpoint
    public static CheckpointFolder create(Path folder) {
        if (Files.exists(manifestPath(folder))) {
            throw new CheckpointException(
                    ("%s already contains a checkpoint. Continue with ./ironwright"
                                    + " resume %s, or overwrite it with --force.")
                            .formatted(folder, folder));
        }
        try {
            Folders.create(folder);
            rejectUnrelatedFiles(folder);
            var checkpoint = open(folder);
            checkpoint.lock.sign();
            if (checkpoint.journalFile != null) {
                checkpoint.journalFile.truncate(0);
            }
            return checkpoint;
        } catch (IOException e) {
            throw CheckpointErrors.inaccessible("write", folder, e);
        }
    }

    /// Throws if a new checkpoint would overwrite an unrelated file. The check is skipped if
    /// an earlier search marked the folder as a checkpoint folder, because the files then
    /// belong to that search.
    private static void rejectUnrelatedFiles(Path folder) throws IOException {
        if (CheckpointLock.isSigned(folder)) {
            return;
        }
        for (var name : List.of(LOCK, "journal", "states", NEW_MANIFEST, "levels")) {
            var file = folder.resolve(name);
            if (Files.exists(file) && (Files.isDirectory(file) || Files.size(file) > 0)) {
                throw new CheckpointException(
                        ("the checkpoint would overwrite the unrelated file %s. Choose"
                                        + " another folder, or overwrite it with --force.")
                                .formatted(file));
            }
        }
    }

    /// Deletes the files of a checkpoint, or any other files with their names.
    ///
    /// @throws CheckpointException if another search uses the folder
    public static void discard(Path folder) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try {
            open(folder).close();
            for (var name : List.of(MANIFEST, NEW_MANIFEST, "journal", "states", LOCK)) {
                Files.deleteIfExists(folder.resolve(name));
            }
            LevelFiles.ofCheckpoint(folder).delete();
            LevelFiles.ofCheckpoint(folder).alternate().delete();
        } catch (IOException e) {
            throw CheckpointErrors.inaccessible("delete", folder, e);
        }
    }

    /// Opens the folder of a search that is resumed.
    public static CheckpointFolder reopen(Path folder) {
        try {
            return open(folder);
        } catch (IOException e) {
            throw CheckpointErrors.inaccessible("read", folder, e);
        }
    }

    private static CheckpointFolder open(Path folder) throws IOException {
        var lock = CheckpointLock.acquire(folder);
        var journal =
                Folders.channel(
                        folder.resolve("journal"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        return new CheckpointFolder(folder, lock, journal);
    }

    private FileChannel journalFile() {
        return Objects.requireNonNull(journalFile, "a journal requires a local folder");
    }

    /// Returns the path of the current manifest. Some remote file systems replace a file by
    /// deleting it and then renaming the new file. If a crash came between those two steps,
    /// this returns the new file under its temporary name.
    private static Path manifestPath(Path folder) {
        var manifest = folder.resolve(MANIFEST);
        var newManifest = folder.resolve(NEW_MANIFEST);
        boolean remote = !folder.getFileSystem().equals(FileSystems.getDefault());
        return remote && !Files.exists(manifest) && Files.exists(newManifest)
                ? newManifest
                : manifest;
    }

    /// The file of the log.
    public Path log() {
        return folder.resolve("states");
    }

    /// Appends to the journal and syncs it. The entries count once a manifest includes them.
    public void append(ImmutableLongArray entries) throws IOException {
        var bytes = ByteBuffer.allocate(8 * entries.length()).order(ByteOrder.LITTLE_ENDIAN);
        entries.forEach(bytes::putLong);
        bytes.flip();
        journalSum.update(bytes.duplicate());
        var journal = journalFile();
        journal.position(journal.size());
        while (bytes.hasRemaining()) {
            journal.write(bytes);
        }
        journal.force(false);
    }

    /// The bytes of the journal.
    public long journalBytes() throws IOException {
        return journalFile().size();
    }

    /// The checksum of the journal.
    public int journalSum() {
        return (int) journalSum.getValue();
    }

    /// Replaces the manifest.
    public void write(Manifest manifest) throws IOException {
        var body = new ByteArrayOutputStream();
        ManifestCoding.write(Relocation.mark(manifest, folder), new DataOutputStream(body));
        var file = new ByteArrayOutputStream();
        var out = new DataOutputStream(file);
        out.writeLong(MAGIC);
        out.writeInt(VERSION);
        out.writeLong(hashFunctionId());
        out.writeInt(body.size());
        out.writeInt(checksum(body.toByteArray()));
        body.writeTo(out);
        var newManifest = folder.resolve(NEW_MANIFEST);
        Files.write(newManifest, file.toByteArray());
        Folders.syncFile(newManifest);
        Files.move(
                newManifest,
                folder.resolve(MANIFEST),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        Folders.sync(folder);
    }

    private static int checksum(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /// Returns a value that identifies the hash function, to detect incompatible checkpoints.
    private static long hashFunctionId() {
        return StableHash.of(Manifest.class.getSimpleName());
    }

    /// The manifest of a folder.
    ///
    /// @throws CheckpointException when there is none, or none that can be trusted
    public static Manifest read(Path folder) {
        var path = manifestPath(folder);
        if (!Files.exists(path)) {
            throw new CheckpointException(
                    ("there is no checkpoint in %s. Specify the folder that was passed to"
                                    + " --checkpoint.")
                            .formatted(folder));
        }
        try (var in = Files.newInputStream(path)) {
            return Relocation.apply(read(path, in.readAllBytes()), folder);
        } catch (IOException e) {
            throw CheckpointErrors.inaccessible("read", folder, e);
        }
    }

    private static Manifest read(Path path, byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        if (bytes.length < HEADER_BYTES || in.readLong() != MAGIC) {
            throw new CheckpointException(
                    ("%s is not an Ironwright checkpoint manifest. Check the folder name, or"
                                    + " start a new check.")
                            .formatted(path));
        }
        int version = in.readInt();
        long hashFunction = in.readLong();
        if (version != VERSION || hashFunction != hashFunctionId()) {
            throw new CheckpointException(
                    ("the checkpoint %s was written by another version of Ironwright (format %d;"
                         + " this version reads format %d). Resume it with that version.")
                            .formatted(path, version, VERSION));
        }
        int length = in.readInt();
        int expectedChecksum = in.readInt();
        var body = in.readAllBytes();
        if (body.length != length || checksum(body) != expectedChecksum) {
            throw CheckpointErrors.damaged("checksum mismatch in " + path);
        }
        return ManifestCoding.read(new DataInputStream(new ByteArrayInputStream(body)));
    }

    /// Reads the journal, truncating it to the length recorded in the manifest.
    public ImmutableLongArray journal(Manifest.Position position) {
        var journal = journalFile();
        try {
            if (journal.size() < position.journalBytes()) {
                throw CheckpointErrors.damaged(
                        "the journal in %s is truncated to %d of %d bytes"
                                .formatted(folder, journal.size(), position.journalBytes()));
            }
            journal.truncate(position.journalBytes());
            var journalWords = readJournalWords();
            if (journalSum() != position.journalSum()) {
                throw CheckpointErrors.damaged("checksum mismatch in the journal in " + folder);
            }
            return journalWords;
        } catch (IOException e) {
            throw CheckpointErrors.inaccessible("read", folder, e);
        }
    }

    private ImmutableLongArray readJournalWords() throws IOException {
        var journal = journalFile();
        journal.position(0);
        var journalWords = ImmutableLongArray.builder();
        var bytes = ByteBuffer.allocate(1 << 16).order(ByteOrder.LITTLE_ENDIAN);
        while (journal.read(bytes) >= 0) {
            bytes.flip();
            journalSum.update(bytes.slice(0, bytes.limit() & ~7));
            while (bytes.remaining() >= 8) {
                journalWords.add(bytes.getLong());
            }
            bytes.compact();
        }
        return journalWords.build();
    }

    @Override
    public void close() {
        try (lock) {
            if (journalFile != null) {
                journalFile.close();
            }
        } catch (IOException _) {
            // A local lock ends with the process, and the next search reports a remote one.
        }
    }
}
