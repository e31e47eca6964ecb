package dev.ironwright.diagrams;

/// The reason that a packet is late or undelivered.
///
/// @param text the complete explanation, or an empty string if the packet needs none
/// @param briefText the explanation without reasons and host names
/// @param isFault whether `briefText` describes the effect of an injected fault
public record PacketStatus(String text, String briefText, boolean isFault) {
    static final PacketStatus NONE = of("");

    static PacketStatus of(String text) {
        return new PacketStatus(text, text, false);
    }

    /// Appends a later status, and keeps this one as the summary.
    PacketStatus followedBy(PacketStatus later) {
        return equals(NONE)
                ? later
                : new PacketStatus(text + ", then " + later.text, briefText, isFault);
    }
}
