package io.tocsin.cli.rules.draft;

import static org.awaitility.Awaitility.await;

import io.tocsin.ProductCommands;
import io.tocsin.cli.CapturedTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Texts of drafts, and a command that watches one. */
final class Drafts {
    static final String HEADER =
            "package rules;\nimport io.tocsin.model.*;\nimport java.util.List;\nimport static io.tocsin.model.Rules.*;\n";

    private Drafts() {}

    static String rule(String name, String when, String conclusion) {
        return "/** It fails. Runbook: none, a test */\nrule \"%s\"\nwhen\n    %s\nthen\n    insertLogical(%s);\nend\n"
                .formatted(name, when, conclusion);
    }

    /** A file whose rule raises a critical alert for each match of a pattern. */
    static String on(String pattern) {
        return HEADER
                + rule("the queue is long", "$m : " + pattern, "Finding.of(\"queue\", $m).critical(\"mails wait\")");
    }

    /** A rules folder with the default routing to Slack and the default escalation. */
    static Path site(Path folder) throws IOException {
        for (String file : List.of("routing/log.drl", "routing/slack.drl", "escalation/ladder_critical.drl")) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.copy(Path.of("rules", file), folder.resolve(file));
        }
        return folder;
    }

    /** Runs {@code try --watch} until it is closed. */
    static final class Watching implements AutoCloseable {
        private final CapturedTerminal screen = new CapturedTerminal();
        private final Thread thread;

        Watching(String... words) {
            thread = new Thread(() -> ProductCommands.run(screen.pipe(), words));
            thread.start();
        }

        /** What it has printed for the last save. */
        String answer() {
            await().atMost(Duration.ofMinutes(2)).until(() -> screen.err().contains("press Ctrl-C"));
            String text = screen.out() + screen.err();
            screen.clear();
            return text;
        }

        @Override
        public void close() {
            thread.interrupt();
            await().until(() -> !thread.isAlive());
        }
    }
}
