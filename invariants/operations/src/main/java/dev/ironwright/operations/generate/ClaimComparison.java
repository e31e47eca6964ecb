package dev.ironwright.operations.generate;

import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.internal.ClientReferences;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Parameter;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.AssumptionText;
import dev.ironwright.reports.ModelDescriptions;

import java.util.Optional;
import java.util.stream.Stream;

/// Compares the environment in which a claim was established with that of the servers.
///
/// @param proof empty if only the search established the claim
/// @param modelled the instance of the search or, for a proof, that with the servers' parameters
/// @param exported the instance from which the servers were generated
record ClaimComparison(
        ServerCoverage servers,
        ClaimType claim,
        Optional<ClaimEvidence.Proof> proof,
        Instance modelled,
        Instance exported) {

    /// Returns the first reason why the result does not cover the servers.
    Optional<Gap> firstGap() {
        return firstGapAmong(ServerDifference.values());
    }

    Optional<Gap> firstGapAmong(ServerDifference... differences) {
        return Stream.of(differences)
                .flatMap(it ->
                        gapFrom(it)
                                .map(reason -> new Gap(reason, it != ServerDifference.NO_SERVERS))
                                .stream())
                .findFirst();
    }

    /// Returns the condition on the servers' clocks, for a result without a gap.
    Optional<String> clockCondition() {
        return skewCoverage().map(SkewCoverage::condition);
    }

    /// Returns empty unless the actions read clocks, and a proof assumes a limit on their skew.
    private Optional<SkewCoverage> skewCoverage() {
        boolean readsClocks = modelled.model().actions().stream().anyMatch(ActionType::readsClock);
        return proof.filter(_ -> readsClocks && modelled.setup().faults().clocks().isPresent())
                .flatMap(it -> it.report().findings().skew())
                .map(skew -> new SkewCoverage(servers, modelled, skew));
    }

    private Optional<String> gapFrom(ServerDifference difference) {
        var setup = modelled.setup();
        return switch (difference) {
            case UNKNOWN_FEATURE ->
                    ServerDifference.unknownFeatureGap(ModelFeatures.usedBy(modelled, claim))
                            .or(() ->
                                    ServerDifference.unknownFeatureGap(
                                            ModelFeatures.usedBy(exported, claim)));
            case NO_SERVERS ->
                    gapIf(servers.generated().server().isEmpty(), "the export has no servers");
            case SCHEDULING -> schedulingGap();
            case PARAMETERS ->
                    proof.isPresent()
                            ? parametersGap(proof.get())
                            : gapIf(
                                    !servers.uncheckedSettings().isEmpty(),
                                    "the search used other settings");
            case HOSTS -> hostsGap();
            case NETWORK ->
                    gapIf(
                            setup.network() != exported.setup().network(),
                            "servers use the model's default network");

            case SEARCH_LIMITS ->
                    gapIf(
                            proof.isEmpty() && !servers.searchLimits().isEmpty(),
                            "servers ignore the limits of the search");
            case DOMAINS -> domainGap();
            case CLOCKS -> skewCoverage().map(it -> it.gapOf(claim)).orElseGet(this::clockGap);
            case CLIENT_COUNT -> exported.setup().serves() ? clientCountGap() : Optional.empty();
            case DUPLICATION -> duplicationGap();
            case LOSS -> lossGap();
            case RESETS -> resetGap();
            case INBOXES -> inboxGap();
            // In a proof, a claim can read only the clocks of the Environment.
            case OUTAGES ->
                    gapIf(
                            claim.components().contains(new Component.TheEnvironment())
                                    && skewCoverage().isEmpty(),
                            "the claim reads the Environment, but real faults have no budget");
            // ServerCoverage states the differences that are assumed away.
            case CLIENT_BEHAVIOUR, EDITED_CODE, RECONFIGURATION, STORED_DATA, REPLACEMENT, NONE ->
                    Optional.empty();
        };
    }

    private static Optional<String> gapIf(boolean applies, String reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }

    private Optional<String> schedulingGap() {
        if (claim.is(Timed.class) || !claim.timeLimits().isEmpty()) {
            return Optional.of("servers guarantee no time bounds on steps or delays");
        }
        if (!claim.assumptions().isEmpty()) {
            return Optional.of(
                    "servers guarantee neither the model's fairness nor "
                            + AssumptionText.namesOf(claim));
        }
        return claim.is(Temporal.class)
                ? Optional.of("servers do not guarantee the model's fairness")
                : gapIf(
                        claim.is(Reachable.class),
                        "servers may never take the steps that reach the goal");
    }

    private Optional<String> parametersGap(ClaimEvidence.Proof result) {
        var values = ModelDescriptions.boundValues(modelled);
        for (var bound : modelled.model().bounds().bounds()) {
            var fixed = result.report().findings().fixedBounds().get(bound.name());
            if (fixed != null && !bound.parse(fixed).equals(values.get(bound.name()))) {
                return Optional.of(
                        "servers do not use %s=%s; change its @Default instead"
                                .formatted(bound.name(), fixed));
            }
        }
        return gapIf(
                modelled.model().claim(claim.name()).isEmpty(),
                "its @When condition is false for the servers");
    }

    private Optional<String> hostsGap() {
        return servers.hasEditedHosts()
                ? Optional.of("the edited cluster.conf lists other hosts than the model's defaults")
                : gapIf(
                        !ServerDefaults.serverHosts(modelled)
                                .equals(ServerDefaults.serverHosts(exported)),
                        "the hosts in cluster.conf do not match the servers' parameters");
    }

    private Stream<ActionType> serverActions() {
        var model = exported.model();
        return model.actions().stream()
                .filter(it -> !model.isOfSearch(it) && !exported.setup().isOutside(it.state()));
    }

    private Optional<String> domainGap() {
        return serverActions()
                .flatMap(action ->
                        action.parameters().stream()
                                .filter(it -> !isNow(action, it) && hasDomainOnlyInModel(it))
                                .map(it -> action.name() + "." + it.name()))
                .findFirst()
                .map(name ->
                        "servers ignore the domain of "
                                + name
                                + "; declare it in the record of their parameters");
    }

    private static boolean isNow(ActionType action, Parameter parameter) {
        return Records.components(action.record()).stream()
                .anyMatch(it ->
                        it.getName().equals(parameter.name()) && it.isAnnotationPresent(Now.class));
    }

    /// Servers use only the methods that the record of their parameters itself declares.
    private boolean hasDomainOnlyInModel(Parameter parameter) {
        var bounds = exported.model().bounds();
        var configuration = bounds.parameters().orElse(bounds.record());
        return BoundsType.parts(bounds.record()).stream()
                .flatMap(type ->
                        Stream.concat(
                                Stream.of(type.getDeclaredMethods()), Stream.of(type.getMethods())))
                .filter(it ->
                        it.getParameterCount() == 0
                                && Iterable.class.isAssignableFrom(it.getReturnType()))
                .anyMatch(it ->
                        it.getDeclaringClass() != configuration
                                && parameter.domainNames().contains(it.getName()));
    }

    /// An action whose clock has no readings in the model takes no steps, even in a proof.
    private Optional<String> clockGap() {
        boolean allowsAnyClock = proof.filter(it -> it.report().coversAnyClock()).isPresent();
        var enabledNames = Values.map(modelled.actions(), it -> it.type().name());
        return modelled.model().actions().stream()
                .filter(it ->
                        it.readsClock() && !(allowsAnyClock && enabledNames.contains(it.name())))
                .findFirst()
                .map(action -> action.name() + " reads a real clock, whose values the model lacks");
    }

    private Optional<String> clientCountGap() {
        if (proof.isEmpty()) {
            return Optional.of("the search had a bounded number of clients and requests");
        }
        var countBounds = new ClientCounts(modelled, proof.get()).openBoundsFor(claim);
        if (countBounds.isEmpty()) {
            return Optional.of(
                    "servers accept any number of clients, but the proof restricts it; give that"
                            + " number an unrestricted bound of its own");
        }
        if (servers.generated().server().isEmpty()) {
            return Optional.empty();
        }
        return ClientReferences.firstIn(servers.generated(), exported, countBounds.get())
                .map("%s may list or count the clients, which servers cannot do"::formatted);
    }

    /// A proof treats a positive budget as unlimited.
    private boolean isUnlimited(int faultBudget) {
        return !modelled.setup().network().consumes() || (proof.isPresent() && faultBudget > 0);
    }

    private Optional<String> duplicationGap() {
        boolean repeats = exported.setup().serves() && exported.setup().toleratesDuplicates();
        return gapIf(
                repeats && !isUnlimited(modelled.setup().faults().duplicates()),
                "servers receive repeated requests, which the model's network lacks; prove the"
                        + " claim with Faults.duplicates");
    }

    private Optional<String> lossGap() {
        boolean isModelled =
                modelled.setup().network().loses()
                        || isUnlimited(modelled.setup().faults().drops());
        return gapIf(
                exported.setup().handlesRetries()
                        && exported.setup().toleratesLoss()
                        && !isModelled,
                "with handlingRetries, servers may drop any number of packets; use a lossy network,"
                        + " or prove the claim with Faults.drops");
    }

    private Optional<String> resetGap() {
        return gapIf(
                exported.setup().network() == Network.CONNECTIONS
                        && !isUnlimited(modelled.setup().faults().resets()),
                "servers reset their connections any number of times; prove the claim with"
                        + " Faults.resets");
    }

    private Optional<String> inboxGap() {
        return serverActions()
                .filter(it -> ReadInbox.class.isAssignableFrom(it.record()))
                .findFirst()
                .map(it ->
                        it.name()
                                + " reads all packets that were sent, but a server has only those"
                                + " that have arrived");
    }
}
