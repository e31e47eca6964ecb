/// Interactive monitoring and control of generated servers that run as local processes.
@NullMarked
package dev.ironwright.launcher.run;

import org.jspecify.annotations.NullMarked;
