/// The worker processes of a distributed search, and the coordinator's storage, statistics and
/// trace reconstruction. Start at [ClusterMember].
@NullMarked
package dev.ironwright.explorer.internal.distributed;

import org.jspecify.annotations.NullMarked;
