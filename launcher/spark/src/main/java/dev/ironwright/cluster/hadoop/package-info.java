/// Adapts Hadoop's file systems to `java.nio.file`, so that the search can keep its checkpoint on
/// HDFS or an object store without depending on Hadoop. Start at [HadoopProvider].
@NullMarked
package dev.ironwright.cluster.hadoop;

import org.jspecify.annotations.NullMarked;
