/**
 * Knows the people and rotas, and finds the receivers behind the names that rules route and escalate to. These are pure
 * functions of the time, which may import only {@code model}, {@code recipients}, {@code platform.time} and
 * {@code silence}, {@link io.tocsin.platform.json} and {@code platform.settings}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Recipients} finds the receivers behind the name of a rota or a person.
 *   <li>{@link Schedule} says who is on call. {@link LayerShifts} says when shifts begin, and whose turn it is.
 *   <li>{@link TimeOff} has the holidays, which {@link HolidaysReader} reads, and each {@link Absence}.
 *   <li>{@link RotaChange} keeps the running shift when a rota is changed.
 *   <li>{@link OnCallReader} reads the settings, and {@link HandoverReader} the keys {@code every}, {@code handover}
 *       and {@code from}.
 *   <li>{@link OnCallSettings} parses a contact method such as {@code call after 5m every 10m}, and the hours of rotas
 *       and routes such as {@code mon-fri 09:00-17:00}. {@link PersonSettings} parses quiet hours.
 *   <li>{@link KnownDuties} decides when a notice about a shift is due, and {@link TestPageTimes} when a test page is.
 *       {@link OwnContacts} finds the contact methods that get one.
 *   <li>{@link ICalendar} writes the calendar of a rota.
 * </ul>
 */
package io.tocsin.oncall;
