package io.tocsin.collect.checkin;

import io.tocsin.model.Text;
import io.tocsin.serve.HttpFault;
import io.vertx.core.MultiMap;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What a job says by the address that it calls. Signals and run ids are those of the pinging API of Healthchecks.
 *
 * @param signal {@code start}, {@code fail}, {@code log} or an exit code
 * @param run the id of the run, or {@link OpenRuns#NO_ID}
 * @param parameters the components of the job's plan that it sets, by name
 */
record CheckInCall(String signal, String run, Map<String, String> parameters) {
    /** The parameter with the job's own token. */
    static final String TOKEN = "token";

    private static final Pattern SIGNAL = Pattern.compile("start|fail|log|[01]?\\d?\\d|2[0-4]\\d|25[0-5]");
    private static final Pattern RUN = Pattern.compile("[\\w.:-]{0,64}");

    /**
     * Reads a call.
     *
     * @param signal what follows the name of the job; null if nothing does
     * @throws HttpFault saying what was found and what is allowed
     */
    static CheckInCall of(String signal, MultiMap query) {
        if (signal != null && !SIGNAL.matcher(signal).matches()) {
            throw HttpFault.invalid(
                    Text.quoted(signal, 40)
                            + " is not a signal; allowed after the name: nothing, start, fail, log or an exit code from 0 to 255");
        }
        String run = OpenRuns.NO_ID;
        Map<String, String> parameters = new LinkedHashMap<>();
        for (Map.Entry<String, String> one : query) {
            switch (one.getKey()) {
                case TOKEN -> {}
                case "rid" -> run = runId(one.getValue());
                case "create" -> checkCreate(one.getValue());
                default -> parameters.put(one.getKey(), valid(one.getKey(), one.getValue()));
            }
        }
        if (parameters.containsKey("every") && parameters.containsKey("cron")) {
            throw HttpFault.invalid("every: cannot be combined with cron; set one of them");
        }
        return new CheckInCall(signal == null ? "0" : signal, run, parameters);
    }

    private static String runId(String value) {
        if (!RUN.matcher(value).matches()) {
            throw HttpFault.invalid("rid: " + Text.quoted(value, 40)
                    + " is not the id of a run; allowed: a UUID, or up to 64 letters, digits, ., :, _ and -");
        }
        return value;
    }

    private static void checkCreate(String value) {
        if (!value.equals("1")) {
            throw HttpFault.invalid(
                    "create: found " + Text.quoted(value, 40) + "; allowed: 1, as the first call always adds a job");
        }
    }

    private static String valid(String name, String value) {
        try {
            CheckInSettings.NONE.with(name, value);
            return value;
        } catch (IllegalArgumentException wrong) {
            throw HttpFault.invalid(Text.clean(Text.cut(name, 40)) + ": " + Text.clean(wrong.getMessage()));
        }
    }

    /**
     * The job after this call.
     *
     * @param times the plan in force before it
     * @param output its body; null if it has none
     */
    CheckIn apply(CheckIn job, CheckInSettings times, String output, Instant now) {
        CheckInSettings plan = job.plan();
        for (Map.Entry<String, String> one : parameters.entrySet()) {
            plan = plan.with(one.getKey(), one.getValue());
        }
        CheckIn planned = job.with(plan);
        return switch (signal) {
            case "start" -> planned.started(times, run, now);
            case "log" -> planned.logged(output);
            case "fail" -> planned.ended(run, null, output, now);
            default -> planned.ended(run, Integer.valueOf(signal), output, now);
        };
    }
}
