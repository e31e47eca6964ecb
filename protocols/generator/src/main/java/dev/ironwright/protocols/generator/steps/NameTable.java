package dev.ironwright.protocols.generator.steps;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Records the declarations that generated code refers to, and gives each imported simple name
/// one meaning throughout the project. Other declarations of that name are qualified.
public final class NameTable {

    /// The JDK types that the generator's own code refers to by their simple names.
    private static final List<String> JAVA_UTIL_TYPES =
            List.of("List", "Map", "Optional", "Set", "TreeMap", "TreeSet", "Random", "Arrays");

    private final Set<Symbol> usedSymbols = new LinkedHashSet<>();
    private final Set<String> reservedTypeNames = new HashSet<>(SupportTypes.STANDARD);
    private final Map<String, Symbol> typeByName = new HashMap<>();
    private final Map<String, Symbol> ownerByMemberName = new HashMap<>();
    private final Set<String> importedMemberNames = new HashSet<>();

    private final SetMultimap<Symbol, String> copiedComponentsByRecord = HashMultimap.create();

    NameTable(ModelSource model, List<Role> roles) {
        model.types().forEach(type -> reservedTypeNames.add(type.name()));
        roles.forEach(role -> reservedTypeNames.add(role.host()));
        reservedTypeNames.addAll(SupportTypes.ACTIONS);
        reservedTypeNames.add(model.protocol().name());
        model.homes().stream()
                .flatMap(home -> home.node().getMembers().stream())
                .filter(member -> !member.isTypeDeclaration())
                .flatMap(member -> Symbols.declaredBy(member).stream())
                .forEach(member ->
                        ownerByMemberName.put(member.generatedName(), model.protocol().symbol()));
    }

    /// Marks a declaration for inclusion in the project.
    public void use(Symbol symbol) {
        usedSymbols.add(symbol);
    }

    /// Returns the symbols that the code generated so far refers to.
    public Set<Symbol> usedSymbols() {
        return Collections.unmodifiableSet(usedSymbols);
    }

    /// Marks the method that copies a record with a new value of the component for inclusion.
    void useCopyMethod(Symbol recordType, String componentName) {
        copiedComponentsByRecord.put(recordType, componentName);
    }

    /// Returns the components whose copy methods the code generated so far calls.
    Set<String> copiedComponents(Symbol recordType) {
        return Set.copyOf(copiedComponentsByRecord.get(recordType));
    }

    /// Returns whether the code generated so far calls any copy method.
    public boolean usesCopyMethods() {
        return !copiedComponentsByRecord.isEmpty();
    }

    /// Lets the type's simple name refer to it. Returns false if the name has another meaning.
    boolean tryImportType(Symbol type) {
        var name = type.name();
        var isReserved =
                reservedTypeNames.contains(name)
                        || JAVA_UTIL_TYPES.contains(name)
                                && !type.qualifiedName().equals("java.util." + name);
        return !isReserved && typeByName.computeIfAbsent(name, _ -> type).equals(type);
    }

    /// Lets the name refer to the owner's static members. Returns false if the name has another
    /// meaning.
    boolean tryImportMember(String name, Symbol owner) {
        var isImported = ownerByMemberName.computeIfAbsent(name, _ -> owner).equals(owner);
        if (isImported) {
            importedMemberNames.add(name);
        }
        return isImported;
    }

    /// Returns the library type or nested model type that a simple name refers to.
    public Optional<Symbol> importedType(String name) {
        return Optional.ofNullable(typeByName.get(name));
    }

    /// Returns the type whose static members an unqualified name refers to.
    public Optional<Symbol> ownerOfImportedMember(String name) {
        return Optional.ofNullable(ownerByMemberName.get(name))
                .filter(_ -> importedMemberNames.contains(name));
    }
}
