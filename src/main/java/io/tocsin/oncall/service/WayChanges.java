package io.tocsin.oncall.service;

import io.tocsin.bus.Failure;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.StoredWays.Choice;
import io.tocsin.oncall.service.PlainText.Purpose;
import io.tocsin.platform.call.Refusals;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks and stores what people choose, confirms their numbers, and tests their ways. Codes, tries and tests are counted in the
 * store, so their limits hold for all members together and across restarts.
 */
final class WayChanges implements WayRequests {
    @Limit("codes that are sent to confirm the phone number of a person, in 24 hours")
    private static final int MAX_CODES = 10;

    @Limit("tests of a person's contact methods, in an hour")
    private static final int MAX_TESTS = 6;

    /** A test whose results are missing for longer, perhaps as its member has stopped, does not prevent the next one. */
    private static final Duration USUAL_TEST = Duration.ofMinutes(2);

    /** The codes of E.164 that have one or two digits; all others have three. */
    private static final Pattern COUNTRY_CODE =
            Pattern.compile("\\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\\d{3})");

    private final SecureRandom random = new SecureRandom();
    private final OnCall onCall;
    private final PersonStore store;
    private final PersonMessages messages;
    private final Function<String, Future<List<String>>> pageable;
    private final Supplier<Instant> clock;

    /** @param pageable gives the contact methods of a person that may get a test page now */
    WayChanges(
            OnCall onCall,
            PersonStore store,
            PersonMessages messages,
            Function<String, Future<List<String>>> pageable,
            Supplier<Instant> clock) {
        this.pageable = pageable;
        this.onCall = onCall;
        this.store = store;
        this.messages = messages;
        this.clock = clock;
    }

    @Override
    public Future<PersonResponse> show(String person) {
        return store.describe(person, clock.get());
    }

    /** Runs a change for a configured person, and returns the person. */
    private Future<PersonResponse> then(String person, Function<PersonWays, Future<?>> change) {
        return store.find(person).compose(ways -> change.apply(ways).mapEmpty()).compose(done -> show(person));
    }

    /** Changes the document of a person; the change returns why it refuses, or null. */
    private Future<Void> unlessRefused(String person, Function<PersonDocument, ReplyException> change) {
        return store.change(person, change)
                .compose(refusal -> refusal == null ? Future.succeededFuture() : Future.failedFuture(refusal));
    }

    /** The value of a field; the reason of an {@link IllegalArgumentException} becomes a refusal that names the field. */
    private static <T> T field(String name, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException invalid) {
            throw Refusals.of(Failure.INVALID, name + ": " + Text.clean(invalid.getMessage()));
        }
    }

    @Override
    public Future<PersonResponse> choose(String person, List<String> ways, String quietHours, String zone) {
        return then(person, known -> {
            ZoneId where = zone == null ? known.zone() : field("time_zone", () -> zone(zone));
            boolean neverQuiet = QuietHours.NONE.equals(quietHours);
            Choice choice = new Choice(
                    field("ways", () -> contacts(known, ways)),
                    quietHours == null || neverQuiet
                            ? null
                            : field("quiet_hours", () -> QuietHours.parse(quietHours, where)),
                    where,
                    neverQuiet);
            return store.changeWays(person, stored -> stored.with(choice));
        });
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a time zone; allowed: UTC, Europe/Vienna, +02:00, …", unknown);
        }
    }

    private static List<Contact> contacts(PersonWays person, List<String> texts) {
        List<String> offered = person.offered();
        List<Contact> contacts = new ArrayList<>();
        for (String text : texts) {
            Contact written = Contact.parse(text, "way");
            String name = written.receiver();
            String receiver = offered.contains(name) ? name : person.name() + "/" + name;
            if (!offered.contains(receiver)) {
                List<String> allowed = offered.stream()
                        .map(one -> ContactMethodKind.of(one)
                                .map(ContactMethodKind::wire)
                                .orElse(one))
                        .toList();
                throw new IllegalArgumentException(
                        name + " is not set up for " + person.name() + DidYouMean.hint(name, allowed));
            }
            if (contacts.stream().anyMatch(one -> one.receiver().equals(receiver))) {
                throw new IllegalArgumentException(
                        "lists " + name + " more than once; every 10m repeats a contact method");
            }
            contacts.add(written.to(receiver));
        }
        return contacts;
    }

    @Override
    public Future<PersonResponse> resetWays(String person) {
        return then(person, known -> store.changeWays(person, stored -> stored.with(null)));
    }

    @Override
    public Future<PersonResponse> sendCode(String person, String written, ContactMethodKind asked) {
        return then(person, known -> {
            String number = field("phone", () -> PersonSettings.number(written));
            ReplyException foreign = unlessAllowed(number);
            if (foreign != null) {
                throw foreign;
            }
            ContactMethodKind way = (asked == null
                            ? Stream.of(ContactMethodKind.SMS, ContactMethodKind.CALL)
                            : Stream.of(asked))
                    .filter(known.configured().ways()::contains)
                    .findFirst()
                    .orElseThrow(() -> Refusals.of(
                            Failure.CONFLICT,
                            "the code cannot be sent: the section phone of the configuration does not set that up"));
            Instant now = clock.get();
            String code = String.format(Locale.ROOT, "%06d", random.nextInt(1_000_000));
            PendingNumber pending = new PendingNumber(
                    number, PendingNumber.hash(code, now), now, 0, SendResult.sending(way.receiver(person)));
            return unlessRefused(person, document -> {
                        Instant next = document.count("codes", MAX_CODES, Duration.ofHours(24), now);
                        if (next != null) {
                            return tooMany(MAX_CODES + " codes were sent in 24 hours", next, now);
                        }
                        document.set(pending);
                        return null;
                    })
                    .onSuccess(stored -> send(
                            person, pending, way == ContactMethodKind.CALL ? String.join(" ", code.split("")) : code));
        });
    }

    /** The refusal of a number that {@code oncall.country_codes} does not allow; else null. */
    private ReplyException unlessAllowed(String number) {
        List<String> listed = onCall.settings().countryCodes();
        List<String> codes = listed == null ? countriesInUse() : listed;
        // the first number of an installation tells its country
        if (listed == null && codes.isEmpty() || codes.stream().anyMatch(number::startsWith)) {
            return null;
        }
        return Refusals.of(
                Failure.INVALID,
                "phone: has a country code that is not in oncall.country_codes; allowed: "
                        + (codes.isEmpty() ? "none" : String.join(", ", codes)));
    }

    /** The country codes of the numbers that are configured or confirmed. */
    private List<String> countriesInUse() {
        return onCall.settings().personSettings().keySet().stream()
                .flatMap(person -> onCall.ways(person).stream())
                .flatMap(ways -> Stream.of(ways.configured().phone(), ways.number()))
                .filter(Objects::nonNull)
                .flatMap(number -> COUNTRY_CODE.matcher(number).results())
                .map(MatchResult::group)
                .distinct()
                .sorted()
                .toList();
    }

    private void send(String person, PendingNumber pending, String code) {
        PlainText text = new PlainText(Purpose.CODE, "Your code for Tocsin is " + code + ".", pending.number());
        SendResult.of(messages.messages(), pending.result().receiver(), text)
                .compose(result -> store.change(person, document -> {
                    PendingNumber present = document.pending();
                    if (present != null && present.codeHash().equals(pending.codeHash())) {
                        document.set(present.with(result));
                    }
                    return null;
                }))
                .onFailure(fault -> PersonMessages.unrecorded(person, fault));
    }

    private static ReplyException tooMany(String what, Instant next, Instant now) {
        Duration wait =
                Duration.ofMinutes(Duration.between(now, next).plusSeconds(59).toMinutes());
        return Refusals.of(Failure.CONFLICT, what + "; try again in " + Text.duration(wait));
    }

    @Override
    public Future<PersonResponse> confirm(String person, String code) {
        Instant now = clock.get();
        return then(person, known -> unlessRefused(person, document -> confirm(document, code.replace(" ", ""), now)));
    }

    private ReplyException confirm(PersonDocument document, String code, Instant now) {
        PendingNumber pending = document.pending();
        if (pending == null || !pending.isOpen(now)) {
            return Refusals.of(Failure.CONFLICT, "no code is valid any more; have a new one sent");
        }
        // the list may have changed since the code was sent
        ReplyException foreign = unlessAllowed(pending.number());
        if (foreign != null) {
            return foreign;
        }
        if (!PendingNumber.hash(code, pending.sentAt()).equals(pending.codeHash())) {
            document.set(pending.afterWrongTry());
            int left = PendingNumber.MAX_TRIES - pending.wrongTries() - 1;
            return Refusals.of(
                    Failure.INVALID,
                    "code: is wrong; "
                            + (left == 0
                                    ? "have a new one sent"
                                    : left == 1 ? "1 try is left" : left + " tries are left"));
        }
        document.set((PendingNumber) null);
        document.set(document.ways()
                .withPhone(pending.number())
                .with(ContactMethodKind.SMS, null)
                .with(ContactMethodKind.CALL, null));
        return null;
    }

    @Override
    public Future<PersonResponse> removeNumber(String person) {
        return then(
                person,
                known -> store.change(person, document -> {
                    document.set((PendingNumber) null);
                    document.set(document.ways().withPhone(null));
                    return null;
                }));
    }

    @Override
    public Future<PersonResponse> test(String person) {
        return then(person, known -> pageable.apply(person).compose(paged -> test(known, paged)));
    }

    private Future<Void> test(PersonWays person, List<String> paged) {
        Instant now = clock.get();
        WayTestResults test = new WayTestResults(
                now,
                person.contacts().stream()
                        .filter(one -> !isUnusedDefault(person, one))
                        .map(Contact::receiver)
                        .distinct()
                        .map(one -> begun(person, one))
                        .toList(),
                paged);
        return unlessRefused(person.name(), document -> begin(document, test, now))
                .onSuccess(stored ->
                        messages.test(person.name(), test, "It tests how Tocsin reaches " + person.name() + "."));
    }

    /**
     * Whether a way is there only by default and was never set up, as push is for somebody who has only ntfy. It fails no test, unless
     * the person has nothing that works.
     */
    private boolean isUnusedDefault(PersonWays person, Contact contact) {
        return person.stored().choice() == null
                && !onCall.settings()
                        .people()
                        .getOrDefault(person.name(), List.of())
                        .contains(contact)
                && person.problem(contact.receiver()).isPresent()
                && !person.failing().containsKey(contact)
                && !person.working().isEmpty();
    }

    /** What has reported a failure is tried again; what is not set up cannot be tried. */
    private static SendResult begun(PersonWays person, String receiver) {
        boolean failing = person.failing().keySet().stream()
                .anyMatch(one -> one.receiver().equals(receiver));
        return person.problem(receiver)
                .filter(problem -> !failing || problem.equals(PersonWays.NO_DEVICE))
                .map(problem -> SendResult.failed(receiver, problem))
                .orElse(SendResult.sending(receiver));
    }

    private static ReplyException begin(PersonDocument document, WayTestResults test, Instant now) {
        WayTestResults last = document.test();
        if (last != null
                && last.at().plus(USUAL_TEST).isAfter(now)
                && last.results().stream().anyMatch(one -> one.state() == SendResult.State.SENDING)) {
            return Refusals.of(Failure.CONFLICT, "a test is under way; wait for its results");
        }
        Instant next = document.count("tests", MAX_TESTS, Duration.ofHours(1), now);
        if (next != null) {
            return tooMany("there were " + MAX_TESTS + " tests in an hour", next, now);
        }
        document.set(test);
        return null;
    }
}
