/// Dismissible error and status notifications.
///
/// `NoticesViewModel` also receives every exception that nothing else handles. Information
/// expires, but an error stays until the user dismisses it.
@NullMarked
package dev.ironwright.workbench.notices;

import org.jspecify.annotations.NullMarked;
