package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.DataKey;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.InitializerDeclaration;

import dev.ironwright.protocols.generator.source.CheckerOnly;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.List;

/// Selects the members of a state record that are copied unchanged to the generated host:
/// nested types, and static members that do not refer to the record's type.
public final class HostMembers {

    /// Caches the result in the syntax tree, because the rewriting of most names needs it.
    private static final DataKey<List<BodyDeclaration<?>>> COPIED_MEMBERS = new DataKey<>() {};

    private HostMembers() {}

    public static List<BodyDeclaration<?>> of(Role role) {
        var state = role.state().node();
        if (!state.containsData(COPIED_MEMBERS)) {
            state.setData(
                    COPIED_MEMBERS,
                    state.getMembers().stream()
                            .filter(member -> role.hasFields() && isCopiedToHost(member, role))
                            .toList());
        }
        return state.getData(COPIED_MEMBERS);
    }

    static boolean has(Role role, Symbol member) {
        return member.isMemberOf(role.state().symbol())
                && of(role).stream()
                        .anyMatch(
                                copiedMember -> Symbols.declaredBy(copiedMember).contains(member));
    }

    private static boolean isCopiedToHost(BodyDeclaration<?> member, Role role) {
        var symbols = Symbols.declaredBy(member);
        if (symbols.isEmpty() || CheckerOnly.isOmitted(member)) {
            return false;
        }
        return member.isTypeDeclaration()
                || symbols.stream()
                                .allMatch(symbol ->
                                        symbol.isStatic()
                                                && !role.hasMember(symbol)
                                                && !isInitializedByBlock(symbol))
                        && !Symbols.in(member).contains(role.state().symbol());
    }

    private static boolean isInitializedByBlock(Symbol member) {
        return member.kind().isField()
                && member.references().stream()
                        .anyMatch(reference ->
                                SyntaxPatterns.findAncestor(reference, InitializerDeclaration.class)
                                        .isPresent());
    }
}
