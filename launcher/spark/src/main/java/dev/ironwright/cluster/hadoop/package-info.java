/// Adapts Hadoop's file systems to `java.nio.file`, so that the search can keep its checkpoint on
/// HDFS or an object store without depending on Hadoop. Start at [HadoopProvider].
///
/// The search assumes little of such a file system. It uses a marker file instead of a lock,
/// and checksums instead of relying on atomic replacement.
@NullMarked
package dev.ironwright.cluster.hadoop;

import org.jspecify.annotations.NullMarked;
