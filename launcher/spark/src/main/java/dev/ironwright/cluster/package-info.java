/// Distributed state-space search on Apache Spark. Start at [SparkCluster].
@NullMarked
package dev.ironwright.cluster;

import org.jspecify.annotations.NullMarked;
