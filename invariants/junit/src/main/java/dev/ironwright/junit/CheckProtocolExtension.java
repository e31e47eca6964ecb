package dev.ironwright.junit;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/// The JUnit extension that runs the model check for a method or class annotated with
/// [CheckProtocol].
final class CheckProtocolExtension implements BeforeAllCallback, BeforeTestExecutionCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        check(context);
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
        check(context);
    }

    private static void check(ExtensionContext context) {
        AnnotationSupport.findAnnotation(context.getElement(), CheckProtocol.class)
                .map(CheckProtocolExtension::check)
                .ifPresent(ProtocolCheck::run);
    }

    private static ProtocolCheck check(CheckProtocol wanted) {
        var check = ProtocolCheck.of(wanted.value()).property(wanted.property());
        for (var setting : wanted.set()) {
            check.set(setting);
        }
        for (var network : wanted.network()) {
            check.network(network);
        }
        for (var order : wanted.search()) {
            check.search(order);
        }
        if (!wanted.variant().isEmpty()) {
            check.variant(wanted.variant());
        }
        if (!wanted.expect().isEmpty()) {
            check.expect(wanted.expect());
        }
        return check;
    }
}
