package dev.ironwright.workbench.explore.hosts;

/// A menu command that the host view carries out.
public enum HostCommand {
    FOCUS_NEXT_HOST,
    FOCUS_PREVIOUS_HOST,
    CHOOSE_HOST_TO_STOP,
    CHOOSE_HOST_TO_ISOLATE,
    CHOOSE_HOST_TO_TIME_OUT
}
