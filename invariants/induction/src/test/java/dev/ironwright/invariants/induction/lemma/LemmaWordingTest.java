package dev.ironwright.invariants.induction.lemma;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import com.google.common.base.Splitter;

import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests the comparisons that lemmas may contain, and their names and comments.
class LemmaWordingTest {

    static final class Voting implements Protocol<Voting.Bounds> {
        record Bounds(@Default("1") int lastTerm) {}

        record Node(boolean vote, boolean leads, int term, int credit) {}

        record Vote(int term) implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(false, false, 0, 0)));
        }

        record Cast(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                if (self.term >= bounds.lastTerm) return skip("is in the last term");
                return to(new Node(true, true, self.term + 1, self.credit - 1))
                        .send(at.next(), new Vote(self.term));
            }
        }
    }

    private static final StateSample SAMPLE =
            new StateSample(Model.of(Voting.class).within(Map.of(), Optional.empty()));
    private static final ModelTraits TRAITS =
            new ModelTraits(
                    SAMPLE, List.of(SAMPLE), new JavaSourceFormatter(Voting.class, _ -> true));

    private static LemmaSignature signature(String types) {
        var sorts =
                Splitter.on(' ')
                        .splitToStream(types)
                        .flatMap(type ->
                                TRAITS.witnessSorts().stream()
                                        .filter(it -> it.type().getSimpleName().equals(type)));
        return new LemmaSignature(sorts.toList(), TRAITS, LemmaLanguage.SIMPLEST_FIRST.getLast());
    }

    private static Optional<Lemma.Literal> literal(LemmaSignature signature, String text) {
        return signature.atoms().stream()
                .flatMap(it -> Stream.of(new Lemma.Literal(it, true), new Lemma.Literal(it, false)))
                .filter(it -> it.atom().textFor(it.truthValue()).commentText().equals(text))
                .findFirst();
    }

    private static List<Lemma.Literal> literals(LemmaSignature signature, String texts) {
        return Splitter.on(" & ")
                .splitToStream(texts)
                .map(it -> literal(signature, it).orElseThrow())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    Node, node.vote & node.leads & node.term == 0, NodeVoteAndLeadsImpliesTermIsNot0
                    Node, node.credit != -1, NodeCreditIsMinus1
                    Node Vote, not node.vote, VoteImpliesNodeVote
                    Node Vote, node.leads & node.term == 0, VoteAndNodeLeadsImpliesTermIsNot0
                    Node Vote, node.id == vote.source & node.term < vote.term, SenderTermAtLeastVoteTerm
                    Node Vote, node.id == vote.destination & not node.leads, VoteImpliesReceiverLeads
                    Node Vote, node.id != vote.source & not node.leads, NodeIdIsNotVoteSourceImpliesLeads
                    Node Node, node.id != otherNode.id & node.leads & otherNode.leads, NodeLeadsImpliesNotOtherLeads
                    Node Node, node.vote & otherNode.vote & not node.leads, NodeVoteAndOtherVoteImpliesNodeLeads
                    Vote Vote, vote.source == otherVote.source & vote.term != otherVote.term, SameSourceImpliesVoteTermIsOtherTerm
                    Node Vote, node.id != vote.destination & node.vote & node.leads & node.credit == 0 & node.term < vote.term, LemmaAboutNodeTermAndVoteTerm
                    """)
    void nameStatesEveryPremiseOrOnlyTheTopic(String types, String violation, String name) {
        var signature = signature(types);
        var lemma = new Lemma(signature, literals(signature, violation), List.of());
        assertEquals(name, new LemmaPrinter(lemma).reserveUniqueName(new HashSet<>()));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    Node, otherNode.vote, false, SomeNode, there is some Node host x such that x.vote
                    Node, otherNode.vote, true, NodeQuorum, a majority of the Node hosts x satisfy x.vote
                    Vote, vote.term == 0, false, SomeVote, the network contains some Vote packet x such that x.term == 0
                    Vote, vote.term == 0, true, VoteQuorum, a majority of the Node hosts have each sent some Vote packet x such that x.term == 0
                    """)
    void commentIntroducesTheWitness(
            String type, String condition, boolean isQuorum, String name, String comment) {
        var pair = signature("Node " + type);
        var quorum =
                Quorum.candidates(pair.sorts().getLast(), List.of(), pair.binding(), TRAITS)
                        .stream()
                        .filter(_ -> isQuorum)
                        .findFirst();
        var subject = signature("Node");
        var printer =
                new LemmaPrinter(
                        new Lemma(
                                subject,
                                literals(subject, "node.vote & node.leads"),
                                List.of(new Existential(pair, literals(pair, condition), quorum))));
        assertEquals(
                "If node.vote and node.leads, then " + comment + ".", printer.englishSentence());
        assertEquals("NodeVoteAndLeadsImplies" + name, printer.reserveUniqueName(new HashSet<>()));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    node.term < node.credit, true
                    node.term < bounds.lastTerm, true
                    node.credit < bounds.lastTerm, false
                    node.term < node.id.index, false
                    """)
    void onlyCountersInTheStateAreComparedAcrossKinds(String comparison, boolean isAllowed) {
        assertEquals(isAllowed, literal(signature("Node"), comparison).isPresent());
    }
}
