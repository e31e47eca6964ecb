package dev.ironwright.explorer.search;

/// The older name of [DefaultMonitor].
///
/// @deprecated implement [DefaultMonitor]
@Deprecated
public interface Onlooker extends DefaultMonitor {}
