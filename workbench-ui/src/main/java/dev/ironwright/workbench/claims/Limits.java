package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Verdict.Limit;

/// Says in a sentence which limit cut a search.
final class Limits {

    private Limits() {}

    static String sentence(Limit limit) {
        return switch (limit) {
            case DEPTH -> "The limit on depth cut the search.";
            case STATES -> "The limit on states cut the search.";
            case TIME -> "The limit on time cut the search.";
            case MEMORY -> "The memory ran out.";
            case DISK -> "The disk is full.";
            case CANCELLED -> "The search was stopped.";
            case CONSTRAINT -> "A bound truncates some behaviours.";
        };
    }
}
