package io.tocsin.cli.run.demo;

/**
 * A comment on what happens in the demo.
 *
 * @param step the step with which it is shown, 0 to {@link DemoStory#STEPS}
 * @param text one sentence
 */
public record DemoScene(int step, Mood mood, String text) {
    /** What kind of event it is. */
    public enum Mood {
        /** The cluster is healthy. */
        WELL,
        /** Something fails. */
        TROUBLE,
        /** A person acts. */
        ACTION
    }
}
