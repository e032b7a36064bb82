package io.tocsin.platform.log;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Configures Logback unless a file does ({@code -Dlogback.configurationFile=…}). In Java, because parsing XML would
 * take a tenth of a short command's time. Logback finds this class as a service.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    /** {@code System.out} or {@code System.err}. */
    static final String TARGET = "tocsin.log.target";

    /** {@code json} for one object a line; anything else for text. */
    static final String FORM = "tocsin.log.form";

    static final String CONSOLE = "CONSOLE";

    /** The files that Logback looks for itself. */
    private static final List<String> FILES =
            List.of(ClassicConstants.TEST_AUTOCONFIG_FILE, ClassicConstants.AUTOCONFIG_FILE);

    private static final Map<String, Level> LEVELS = Map.ofEntries(
            Map.entry("io.tocsin", Level.INFO),
            Map.entry("com.hazelcast", Level.WARN),
            // Tocsin logs once that a member has left
            Map.entry("com.hazelcast.internal.server.tcp.TcpServerConnection", Level.ERROR),
            Map.entry("com.hazelcast.internal.server.tcp.TcpServerConnectionErrorHandler", Level.ERROR),
            // errors in other members after a member died; Tocsin logs that it left
            Map.entry("com.hazelcast.spi.impl", Level.ERROR),
            Map.entry("com.hazelcast.internal.partition", Level.ERROR),
            Map.entry("com.hazelcast.internal.cluster", Level.ERROR),
            Map.entry("io.vertx.core.eventbus.impl.clustered", Level.OFF),
            Map.entry("io.vertx.core.net.impl.ConnectionBase", Level.OFF),
            Map.entry("org.drools", Level.WARN),
            // check and run report compile errors, with file and line
            Map.entry("org.drools.compiler.kie.builder.impl.KieProject", Level.OFF),
            // a hint on the speed of conditions that compare two facts
            Map.entry("org.drools.model.codegen.execmodel.generator.drlxparse.ConstraintParser", Level.ERROR),
            // says that forms such as value > 1 && < 5 will go in a language level that Tocsin does not use
            Map.entry("org.drools.drl.parser.lang.ParserHelper", Level.ERROR),
            Map.entry("org.kie", Level.WARN),
            Map.entry("org.flywaydb", Level.WARN),
            // the store logs once that a connection broke
            Map.entry("com.zaxxer.hikari", Level.ERROR),
            Map.entry("io.netty", Level.WARN),
            Map.entry("io.vertx", Level.WARN),
            // repeats what the result of a delivery says
            Map.entry("io.vertx.ext.mail", Level.ERROR),
            // Vert.x registers one gauge of its bus twice in a cluster, which is harmless
            Map.entry("io.micrometer.core.instrument.MeterRegistry", Level.ERROR),
            // messages for a lane that another thread took over were refused and counted already
            Map.entry("io.vertx.core.eventbus.impl.MessageConsumerImpl", Level.ERROR),
            Map.entry("oshi", Level.WARN));

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (named(System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY))
                || FILES.stream().anyMatch(LogSetup::onClassPath)) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        // standard output may be a command's data, so Logback must not print its status there
        context.getStatusManager().add(new NopStatusListener());
        LEVELS.forEach((name, level) -> context.getLogger(name).setLevel(level));
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(console(context));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** With a missing file Logback would fall back to logging everything. */
    private static boolean named(String file) {
        return file != null && (file.contains(":/") || onClassPath(file) || Files.isRegularFile(Path.of(file)));
    }

    private static boolean onClassPath(String file) {
        return LogSetup.class.getClassLoader().getResource(file) != null;
    }

    private static AsyncConsoleAppender console(LoggerContext context) {
        LayoutBase<ILoggingEvent> layout =
                "json".equals(System.getProperty(FORM)) ? new JsonLayout() : new ColourLayout();
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(layout);
        AsyncConsoleAppender appender = new AsyncConsoleAppender();
        appender.setContext(context);
        appender.setName(CONSOLE);
        appender.console.setTarget(System.getProperty(TARGET, "System.out"));
        appender.console.setEncoder(encoder);
        encoder.start();
        appender.start();
        return appender;
    }
}
