package dev.ironwright.reports.intervention;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.HostNames;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The faults that affect a host in one state, and its clock. The overview shows all these
/// labels; the cards and the sequence diagram draw [NetworkCuts] instead of naming them.
///
/// @param faults the most severe first
public record HostStatus(List<Label> faults, Optional<Label> clock) {
    public static final HostStatus NONE = new HostStatus(List.of(), Optional.empty());

    /// The kinds of label, each of which has one colour.
    public enum Kind {
        DOWN(Colour.GRAY),
        CUT(Colour.ORANGE),
        CLOCK(Colour.BLUE);

        private final Colour colour;

        Kind(Colour colour) {
            this.colour = colour;
        }

        public Colour colour() {
            return colour;
        }

        /// Returns the name of the style in the window and the exported page.
        public String styleClass() {
            return "status-" + name().toLowerCase(Locale.ROOT);
        }
    }

    /// A short text, such as `crashed`, `cannot reach server3` or `clock 2`.
    public record Label(String text, Kind kind) {}

    /// Returns the status under the model's own faults and those that the user has injected.
    public static HostStatus of(HostId host, GlobalState state, UserInterventions interventions) {
        var environment = state.environment();
        var faults = new ArrayList<>(outagesOf(host, state, interventions));
        var injected = interventions.networkFaults();
        var isCut = NetworkCuts.cutTest(state, interventions);
        var peers = state.hosts().stream().map(At::id).filter(it -> !it.equals(host)).toList();
        var unreachable = Values.filter(peers, it -> isCut.test(host, it));
        var unheard = Values.filter(peers, it -> isCut.test(it, host));
        boolean isCutOff = !peers.isEmpty() && unreachable.equals(peers) && unheard.equals(peers);
        if (isCutOff || injected.isolatedHosts().contains(host)) {
            faults.add(new Label("isolated", Kind.CUT));
        } else if (faults.isEmpty()) {
            // The label of an isolated host says enough about the links to it.
            Predicate<HostId> isListed = it -> !injected.isolatedHosts().contains(it);
            addCut(faults, "cannot reach ", Values.filter(unreachable, isListed));
            addCut(faults, "cannot hear ", Values.filter(unheard, it -> !unreachable.contains(it)));
        }
        var clock =
                environment
                        .filter(it -> it.clocks().containsKey(host))
                        .map(_ -> new Label(clockText(host, state), Kind.CLOCK));
        return new HostStatus(List.copyOf(faults), clock);
    }

    /// Returns the labels of a host that has crashed or is stopped.
    public static List<Label> outagesOf(
            HostId host, GlobalState state, UserInterventions interventions) {
        var labels = new ArrayList<Label>();
        if (state.environment().filter(it -> !it.isUp(host)).isPresent()) {
            labels.add(new Label("crashed", Kind.DOWN));
        }
        if (interventions.stoppedHosts().contains(host)) {
            labels.add(new Label("stopped", Kind.DOWN));
        }
        return labels;
    }

    /// Returns the label of a host's clock, which is also the title of its tick.
    public static String clockText(HostId host, GlobalState state) {
        return "clock " + state.environment().map(it -> it.clock(host).tick()).orElse(0);
    }

    private static void addCut(List<Label> faults, String prefix, List<HostId> peers) {
        if (!peers.isEmpty()) {
            var names = HostNames.abbreviate(Values.map(peers, HostId::toString));
            faults.add(new Label(prefix + names, Kind.CUT));
        }
    }

    public boolean has(Kind kind) {
        return faults.stream().anyMatch(it -> it.kind == kind);
    }

    /// Returns the faults, followed by the clock.
    public List<Label> labels() {
        return Stream.concat(faults.stream(), clock.stream()).toList();
    }
}
