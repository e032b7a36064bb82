package io.tocsin.oncall.service;

import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.util.List;

/**
 * Shows and changes how a person of {@code oncall.people} is reached. Each call returns the person
 * with the numbers; the caller decides who may see and change that. A change is in force on all members that
 * answer by then.
 */
public interface WayRequests {
    /** The person; without the pending number and the last test if the store is unavailable. */
    Future<PersonResponse> show(String person);

    /**
     * Replaces the ways, receivers and quiet hours of the configuration.
     *
     * @param ways each like {@code call after 5m every 10m if critical}
     * @param quietHours like {@code 22:00-07:00}, or {@code none}; null for those of {@code oncall.quiet_hours}
     * @param zone that of the quiet hours; null to keep it
     */
    Future<PersonResponse> choose(String person, List<String> ways, String quietHours, String zone);

    /** Lets the configuration apply again. */
    Future<PersonResponse> resetWays(String person);

    /**
     * Begins to send a code to a number, which counts once it is {@linkplain #confirm confirmed}.
     *
     * @param way by which it is sent; null for an SMS, or a call if only calls are set up
     */
    Future<PersonResponse> sendCode(String person, String number, ContactMethodKind way);

    /** Confirms the number to which the last code was sent. */
    Future<PersonResponse> confirm(String person, String code);

    /** Removes the confirmed and the pending number; that of the configuration applies again. */
    Future<PersonResponse> removeNumber(String person);

    /**
     * Begins to send a test by each way and receiver of the person, without their delays; {@link #show} has the results. Those that can
     * respond get a test page, unless a page of the person is unanswered.
     */
    Future<PersonResponse> test(String person);
}
