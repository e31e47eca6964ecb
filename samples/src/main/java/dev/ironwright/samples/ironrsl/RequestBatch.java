package dev.ironwright.samples.ironrsl;

import java.util.List;

/// The requests decided in one log slot. An empty batch is a no-op that fills a gap.
public record RequestBatch(List<Request> requests) {}
