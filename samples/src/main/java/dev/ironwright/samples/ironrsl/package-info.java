/// A model of IronRSL, IronFleet's Multi-Paxos replicated state machine library.
@NullMarked
package dev.ironwright.samples.ironrsl;

import org.jspecify.annotations.NullMarked;
