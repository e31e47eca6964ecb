/// The faults that a user injects into an execution by hand, their stored form, and the reasons
/// why packets are not received.
@NullMarked
package dev.ironwright.reports.intervention;

import org.jspecify.annotations.NullMarked;
