package dev.ironwright.explorer.rows;

import com.google.common.collect.ObjectArrays;
import com.google.common.primitives.Ints;

import java.util.Arrays;

/// The packets of each content of one channel, as bits of a [PacketSet]. Reads take no lock.
final class ChannelContentBitmasks {

    private static final int[] EMPTY_INT_ARRAY = {};

    private final Object tablesLock;
    private volatile MaskTable maskTable =
            new MaskTable(EMPTY_INT_ARRAY, new long[0][], new int[0][], 16);

    /// The masks, stored by word so that a lookup reads one flat array.
    ///
    /// @param wordIndexByColumn the index in a [PacketSet] of each column
    /// @param masksByColumn the bits of each content, by column
    /// @param overflowPacketsByContent the packets without a bit of each content; empty if no
    ///     content has any
    /// @param contentCapacity the number of contents that fit
    @SuppressWarnings("ArrayRecordComponent")
    private record MaskTable(
            int[] wordIndexByColumn,
            long[][] masksByColumn,
            int[][] overflowPacketsByContent,
            int contentCapacity) {

        int columnOfWord(int wordIndex) {
            for (int i = 0; i < wordIndexByColumn.length; i++) {
                if (wordIndexByColumn[i] == wordIndex) {
                    return i;
                }
            }
            return -1;
        }

        int[] overflowPacketsOf(int contentId) {
            return contentId < overflowPacketsByContent.length
                            && overflowPacketsByContent[contentId] != null
                    ? overflowPacketsByContent[contentId]
                    : EMPTY_INT_ARRAY;
        }
    }

    ChannelContentBitmasks(Object tablesLock) {
        this.tablesLock = tablesLock;
    }

    /// Makes room for the next content. The caller must hold the lock on the tables.
    void ensureCapacityFor(int contentId) {
        assert Thread.holdsLock(tablesLock);
        var currentTable = maskTable;
        if (contentId == currentTable.contentCapacity) {
            var masksByColumn = new long[currentTable.masksByColumn.length][];
            for (int i = 0; i < masksByColumn.length; i++) {
                masksByColumn[i] = Arrays.copyOf(currentTable.masksByColumn[i], 2 * contentId);
            }
            maskTable =
                    new MaskTable(
                            currentTable.wordIndexByColumn,
                            masksByColumn,
                            currentTable.overflowPacketsByContent,
                            2 * contentId);
        }
    }

    /// Adds a packet to a content that is not published yet. The caller must hold the lock on the
    /// tables.
    void addPacket(int contentId, int packetNumber) {
        assert Thread.holdsLock(tablesLock);
        var currentTable = maskTable;
        if (packetNumber >= PacketNumbers.BITS) {
            var overflowByContent =
                    contentId < currentTable.overflowPacketsByContent.length
                            ? currentTable.overflowPacketsByContent
                            : Arrays.copyOf(
                                    currentTable.overflowPacketsByContent,
                                    currentTable.contentCapacity);
            var existingOverflow = currentTable.overflowPacketsOf(contentId);
            overflowByContent[contentId] =
                    Ints.contains(existingOverflow, packetNumber)
                            ? existingOverflow
                            : Ints.concat(existingOverflow, new int[] {packetNumber});
            maskTable =
                    new MaskTable(
                            currentTable.wordIndexByColumn,
                            currentTable.masksByColumn,
                            overflowByContent,
                            currentTable.contentCapacity);
            return;
        }
        if (currentTable.columnOfWord(packetNumber >>> 6) < 0) {
            var wordIndexByColumn =
                    Ints.concat(currentTable.wordIndexByColumn, new int[] {packetNumber >>> 6});
            currentTable =
                    new MaskTable(
                            wordIndexByColumn,
                            ObjectArrays.concat(
                                    currentTable.masksByColumn,
                                    new long[currentTable.contentCapacity]),
                            currentTable.overflowPacketsByContent,
                            currentTable.contentCapacity);
            maskTable = currentTable;
        }
        currentTable.masksByColumn[currentTable.columnOfWord(packetNumber >>> 6)][contentId] |=
                1L << packetNumber;
    }

    /// Adds the packets of a content to a set.
    void addPacketsOfContent(int contentId, PacketSet targetSet) {
        var currentTable = maskTable;
        for (int i = 0; i < currentTable.wordIndexByColumn.length; i++) {
            targetSet.addBits(
                    currentTable.wordIndexByColumn[i], currentTable.masksByColumn[i][contentId]);
        }
        if (currentTable.overflowPacketsByContent.length > 0) {
            for (int packetNumber : currentTable.overflowPacketsOf(contentId)) {
                targetSet.addOverflowPacket(packetNumber);
            }
        }
    }

    /// Replaces the packets of one content in a set by those of another. Returns false, and leaves
    /// the set undefined, if it lacks a word or some packet has no bit.
    boolean tryReplaceContent(int oldContentId, int newContentId, PacketSet packetSet) {
        var currentTable = maskTable;
        for (int i = 0; i < currentTable.wordIndexByColumn.length; i++) {
            if (currentTable.wordIndexByColumn[i] >= packetSet.words()) {
                return false;
            }
            packetSet.flipBits(
                    currentTable.wordIndexByColumn[i],
                    currentTable.masksByColumn[i][oldContentId]
                            ^ currentTable.masksByColumn[i][newContentId]);
        }
        return currentTable.overflowPacketsByContent.length == 0;
    }

    /// Adds the packets that are in the content `newContentId` but not in `oldContentId` to a set.
    void addDifference(int newContentId, int oldContentId, PacketSet targetSet) {
        var currentTable = maskTable;
        for (int i = 0; i < currentTable.wordIndexByColumn.length; i++) {
            targetSet.addBits(
                    currentTable.wordIndexByColumn[i],
                    currentTable.masksByColumn[i][newContentId]
                            & ~currentTable.masksByColumn[i][oldContentId]);
        }
        for (int packetNumber : currentTable.overflowPacketsOf(newContentId)) {
            if (!Ints.contains(currentTable.overflowPacketsOf(oldContentId), packetNumber)) {
                targetSet.addOverflowPacket(packetNumber);
            }
        }
    }
}
