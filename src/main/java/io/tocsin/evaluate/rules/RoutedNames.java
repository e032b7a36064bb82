package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.earlier.OlderRules;
import io.tocsin.evaluate.parse.RuleMarks;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.routes.DefaultNames;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.ExternalReference.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Tells the names in a rule's routes that a site must have from those that stand for nobody unless it has somebody for them. */
final class RoutedNames {
    private RoutedNames() {}

    /** The references of a rule, in which the second kind of names has {@link Kind#OPTIONAL_ROUTE}. */
    static Stream<ExternalReference> references(RuleOutline rule) {
        List<ExternalReference> written = ExternalReference.of(rule);
        if (written.stream().noneMatch(one -> one.kind() == Kind.ROUTE)) {
            return written.stream();
        }
        RuleMarks marks = OlderRules.routingMarks(rule.info());
        return written.stream().flatMap(one -> one.kind() == Kind.ROUTE ? routes(one, marks) : Stream.of(one));
    }

    /** The names in the routes and escalations of a rule that a site must have. It need not have those of the default rules. */
    static Stream<ExternalReference> needed(RuleOutline rule) {
        if (!rule.right().escalates() && rule.right().receivers().isEmpty()) {
            return Stream.empty();
        }
        boolean fallback = OlderRules.routingMarks(rule.info()).fallback();
        return references(rule)
                .filter(one -> one.kind() == Kind.ROUTE || one.kind() == Kind.ESCALATION)
                .filter(one -> !one.name().isEmpty() && !(fallback && DefaultNames.isDefault(one.name())));
    }

    private static Stream<ExternalReference> routes(ExternalReference route, RuleMarks marks) {
        return OlderRules.routedBy(marks, route.name()).stream().map(name -> {
            boolean optional = DefaultNames.isSelector(name)
                    || !name.equals(route.name())
                    || marks.optional() && !name.isEmpty() && !DefaultNames.isReceiver(name);
            Kind kind = optional ? Kind.OPTIONAL_ROUTE : Kind.ROUTE;
            return new ExternalReference(kind, name, route.file(), route.line(), route.column());
        });
    }
}
