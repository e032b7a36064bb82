package io.tocsin.collect;

import io.tocsin.platform.json.OrEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The response of {@code GET /api/v1/targets}, and the part of it that a member tells the others. */
public record TargetsResponse(
        List<TargetStatus> targets,
        List<JobProblem> problems,
        @OrEmpty List<QueryRun> queries) {
    /**
     * A scrape target.
     *
     * @param up null before the first scrape, as are its time and duration
     * @param error why the last scrape has failed; null if it has not
     * @param problem what is wrong with a page that was read; null for nothing
     * @param watched the types of alerts that rules watch on it; null until a scrape has succeeded under the rules in force
     * @param switchedOff those that limit exceptions switch off; null for as long
     * @param programs those that its page is about; null until a scrape has succeeded
     * @param unwatched the programs that run on its node, and that no target is about
     * @param member {@code host:port} of the one that scrapes it; null if there are no others
     */
    public record TargetStatus(
            String job,
            String target,
            String url,
            String cluster,
            String node,
            Boolean up,
            Instant lastScrape,
            Double durationMs,
            int samples,
            String error,
            String problem,
            List<String> watched,
            List<String> switchedOff,
            List<String> programs,
            @OrEmpty List<UnwatchedProgram> unwatched,
            String member) {
        /** The same without some programs among its unwatched ones. */
        public TargetStatus withoutUnwatched(Set<String> names) {
            List<UnwatchedProgram> left = unwatched.stream()
                    .filter(one -> !names.contains(one.program))
                    .toList();
            return new TargetStatus(
                    job,
                    target,
                    url,
                    cluster,
                    node,
                    up,
                    lastScrape,
                    durationMs,
                    samples,
                    error,
                    problem,
                    watched,
                    switchedOff,
                    programs,
                    left,
                    member);
        }
    }

    /**
     * A program that nothing watches.
     *
     * @param setup how to give it an exporter; null if it has one
     */
    public record UnwatchedProgram(String program, String setup) {}

    /**
     * Why targets are missing.
     *
     * @param job empty if a member does not respond
     */
    public record JobProblem(String job, String problem) {}

    /**
     * The last run of a query. Its time, duration, values and problem are null if it has none.
     *
     * @param member {@code host:port} of the one that runs it; null for none, and if there are no others
     */
    public record QueryRun(
            String name,
            String url,
            String expr,
            Map<String, String> labels,
            String state,
            Instant lastRun,
            Long durationMs,
            int results,
            Double min,
            Double max,
            String problem,
            String member) {}
}
