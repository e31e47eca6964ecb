package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.internal.RepeatedSettings;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A model with hosts: its setup within bounds, and every action with every parameter.
///
/// @param hosts role by role in the order of the setup
/// @param actions one for each action record and tuple of parameters, in a fixed order
/// @param domains what the parameters of actions and claims range over
public record Instance(
        Model model,
        Record bounds,
        Setup setup,
        List<HostId> hosts,
        List<BoundAction> actions,
        Domains domains) {

    /// An action record with its parameters, and its type.
    public record BoundAction(ActionType type, Action<?> action) {}

    static Instance of(Model written, Record bounds, Optional<Network> network) {
        var model = written.asking(bounds);
        var declared = setup(model, bounds);
        var setup = network.map(declared::over).orElse(declared);
        new WellFormed(setup).check(model);
        return of(model, bounds, setup);
    }

    private static Instance of(Model model, Record bounds, Setup setup) {
        var hosts = new ArrayList<HostId>();
        for (var role : setup.roles()) {
            for (int i = 0; i < role.hosts(); i++) {
                hosts.add(new HostId(role.name(), i));
            }
        }
        return of(model, bounds, setup, hosts);
    }

    private static Instance of(Model model, Record bounds, Setup setup, List<HostId> hosts) {
        var domains = new Domains(bounds, List.copyOf(hosts), setup);
        var actions = new ArrayList<BoundAction>();
        for (var type : model.actions()) {
            for (var parameters : domains.tuples(type.record(), type.parameters())) {
                actions.add(new BoundAction(type, Records.construct(type.record(), parameters)));
            }
        }
        return new Instance(
                model, bounds, setup, List.copyOf(hosts), List.copyOf(actions), domains);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Setup setup(Model model, Record bounds) {
        try {
            if (model.protocol().isPresent()) {
                return ((Protocol) model.protocol().get()).setup(bounds);
            }
            var constructor = model.type().getDeclaredConstructor();
            constructor.setAccessible(true);
            return ((Protocol) constructor.newInstance()).setup(bounds);
        } catch (InvocationTargetException e) {
            throw BoundsType.rejected(model.type(), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " within " + bounds, e);
        } catch (AssertionError e) {
            throw failedAssertion(model, e);
        } catch (ReflectiveOperationException e) {
            throw Mistake.malformed(
                    model.type(),
                    "a protocol has a constructor without parameters: class="
                            + model.type().getSimpleName(),
                    "Keep everything that varies in the bounds; it is a nested static or top"
                            + " class.");
        }
    }

    private static MistakeException failedAssertion(Model model, AssertionError thrown) {
        var site =
                Stream.of(thrown.getStackTrace())
                        .findFirst()
                        .map(at ->
                                new Mistake.Site(
                                        at.getClassName(),
                                        at.getMethodName(),
                                        at.getLineNumber(),
                                        Optional.empty(),
                                        Optional.empty()))
                        .orElseGet(() -> Mistake.Site.of(model.type(), "setup"));
        var detail = thrown.getMessage() == null ? "" : ": " + thrown.getMessage();
        return new MistakeException(
                new Mistake(
                        Mistake.Kind.BAD_BOUNDS,
                        site,
                        "an assertion failed in setup" + detail,
                        "Choose bounds that satisfy it, or correct the assertion."),
                thrown);
    }

    /// Returns a warning for each call in the protocol's `setup` that repeats a setting.
    public List<String> repeatedSettings() {
        return RepeatedSettings.in(() -> setup(model, bounds));
    }

    /// The same where clocks go on to this tick, however far the setup lets them.
    public Instance withClocksTo(int last) {
        var skew = setup.faults().clocks().map(Faults.Clocks::skew).orElse(last);
        return of(model, bounds, setup.clocks(last, skew));
    }

    /// The same with only these claims; constraints and final states stay.
    ///
    /// @throws IllegalArgumentException naming the claims there are when one is unknown
    public Instance claiming(List<String> names) {
        return new Instance(model.claiming(names), bounds, setup, hosts, actions, domains);
    }

    /// The same with another value of one bound.
    ///
    /// @param value as it is written on the command line
    /// @throws IllegalArgumentException when it is unknown, unreadable or out of range
    /// @throws MistakeException when the protocol is badly written
    public Instance with(String bound, String value) {
        var settings = new LinkedHashMap<String, String>();
        model.bounds()
                .values(bounds)
                .forEach((name, set) -> settings.put(name, BoundsType.setting(set)));
        settings.put(bound, value);
        return model.within(settings, Optional.of(setup.network()));
    }

    /// The same with more hosts of the roles that there are. They may have any numbers, as programs
    /// have that are clients of running servers.
    public Instance joinedBy(Collection<HostId> more) {
        var all = new ArrayList<HostId>();
        for (var role : setup.roles()) {
            Stream.concat(hosts.stream(), more.stream())
                    .filter(host -> host.role().equals(role.name()))
                    .distinct()
                    .forEach(all::add);
        }
        return of(model, bounds, setup, all);
    }

    /// What the host at this place in [#hosts] knows; -1 stands for an action of no host.
    public Local local(int host) {
        return new Place(this, host < 0 ? StepRunner.SHARED : hosts.get(host));
    }

    /// The role of the host at this place in [#hosts].
    public Setup.Role<?> role(int host) {
        var name = hosts.get(host).role();
        return setup.roles().stream().filter(r -> r.name().equals(name)).findFirst().orElseThrow();
    }

    /// The place of a host in [#hosts], or -1 when there is no such host.
    public int indexOf(HostId host) {
        return hosts.indexOf(host);
    }

    private record Place(Instance instance, HostId self) implements Local {

        @Override
        public List<HostId> hosts() {
            return instance.hosts;
        }

        @Override
        public List<HostId> hosts(Class<?> state) {
            return instance.domains.hostsOf(state);
        }

        @Override
        public List<HostId> role() {
            return instance.hosts.stream().filter(h -> h.role().equals(self.role())).toList();
        }
    }
}
