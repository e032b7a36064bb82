package io.tocsin.oncall.service;

import io.tocsin.model.Text;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Schedule;
import io.tocsin.oncall.TestPageTimes;
import io.tocsin.oncall.TestPageTimes.Handover;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the test page before a shift, records responses, and tells the person and the one who hands over if none has come when the shift
 * begins. Tests and notices are noted in the person's document before they are sent, so no other member and no restart sends them again.
 * A test is no alert: nothing here reaches a monitor or the outbox.
 */
final class TestPageVerticle extends VerticleBase implements PageResponses {
    private static final Logger LOG = LoggerFactory.getLogger(TestPageVerticle.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);

    /** A response to an older test page says nothing about today's phone. The longest night lies within this. */
    private static final Duration VALID = Duration.ofDays(2);

    /** After a start or a failover, the presses that ntfy has kept meanwhile are read before a response counts as missing. */
    private static final Duration CATCHING_UP = Duration.ofMinutes(2);

    private final OnCall onCall;
    private final DocumentStore documents;
    private final TestPageTargets targets;
    private final Supplier<Set<String>> testedRotas;
    private final BooleanSupplier inCharge;
    private final TimerClock clock;
    private final OnCallPorts ports;

    /** By person, the shift before which the log has said that the test page waits. */
    private final Map<String, Instant> postponed = new HashMap<>();

    /** The people whose test was due at the last look. It is sent at the next, so that it follows the notice and does not sound with it. */
    private Set<String> dueBefore = Set.of();

    private PersonMessages messages;
    private boolean looking;
    private boolean failing;

    /** Since when this member has been in charge and has had the store; null if that is not so. */
    private Instant readySince;

    /**
     * For one member.
     *
     * @param testedRotas gives the names of the rotas with {@code test_page}
     * @param inCharge whether this member sends the tests at present; members may differ in their view for a moment
     */
    TestPageVerticle(
            OnCall onCall,
            DocumentStore documents,
            TestPageTargets targets,
            Supplier<Set<String>> testedRotas,
            BooleanSupplier inCharge,
            TimerClock clock,
            OnCallPorts ports) {
        this.onCall = onCall;
        this.documents = documents;
        this.targets = targets;
        this.testedRotas = testedRotas;
        this.inCharge = inCharge;
        this.clock = clock;
        this.ports = ports;
    }

    @Override
    public Future<?> start() {
        messages = new PersonMessages(onCall, documents, ports.testMessages().caller(SendResult.LONGEST), context);
        ports.responses().serve(context, this);
        clock.every(PERIOD, this::look);
        look();
        return Future.succeededFuture();
    }

    @Override
    public Future<Boolean> confirmTest(String receiver, Instant testAt, Instant at) {
        String person = targets.contacts().owner(receiver).orElse(null);
        if (person == null || testAt.plus(VALID).isBefore(at)) {
            return Future.succeededFuture(false);
        }
        // ntfy counts in seconds by a clock of its own, and the id of a test in milliseconds
        Instant responded = Collections.max(List.of(notAhead(at), testAt.plusMillis(1)));
        return record(person, receiver, responded)
                .onSuccess(
                        stored -> LOG.info(LogFamily.ACTION, "📅 {} has confirmed a test page by {}", person, receiver))
                .map(true);
    }

    @Override
    public Future<Void> respondedToAlert(String receiver, String responder, Instant at) {
        return targets.contacts()
                .owner(receiver)
                .filter(person -> onCall.get().belongsTo(receiver, responder))
                .map(person -> record(person, receiver, notAhead(at)))
                .orElseGet(Future::succeededFuture);
    }

    /** A time in the future would confirm the next test too. */
    private Instant notAhead(Instant at) {
        return Collections.min(List.of(at, clock.instant()));
    }

    private Future<Void> record(String person, String receiver, Instant at) {
        return PersonDocument.change(documents, context, person, document -> {
            document.responded(receiver, at);
            return null;
        });
    }

    private void look() {
        if (testedRotas.get().isEmpty() || !inCharge.getAsBoolean()) {
            readySince = null;
            return;
        }
        if (looking) {
            return;
        }
        looking = true;
        Instant now = clock.instant();
        readySince = readySince == null ? now : readySince;
        boolean caughtUp = !readySince.plus(CATCHING_UP).isAfter(now);
        context.executeBlocking(() -> due(caughtUp, now))
                .compose(due -> Future.join(due.stream().map(Supplier::get).toList()))
                .onComplete(done -> {
                    looking = false;
                    if (done.failed() && !failing) {
                        LOG.warn(
                                LogFamily.FAILURE,
                                "⚠️ test pages are delayed: {}",
                                Text.clean(String.valueOf(done.cause().getMessage())));
                    }
                    failing = done.failed();
                    readySince = failing ? null : readySince;
                });
    }

    /** The tests and notices that are due, each as an action for the event loop. Blocks. */
    private List<Supplier<Future<?>>> due(boolean caughtUp, Instant now) {
        Map<String, Schedule> schedules = new TreeMap<>();
        testedRotas.get().stream()
                .filter(onCall.settings().rotas()::containsKey)
                .forEach(rota -> schedules.put(rota, onCall.withPast(rota)));
        TestPageTimes times = new TestPageTimes(schedules);
        Map<String, String> stored = documents.all();
        List<Supplier<Future<?>>> due = new ArrayList<>();
        Set<String> dueNow = new HashSet<>();
        for (Handover next : times.coming(now)) {
            String person = next.person();
            PersonDocument document = new PersonDocument(stored.get(PersonDocument.PREFIX + person));
            if (isDue(next, document, now) && dueNow.add(person) && dueBefore.contains(person)) {
                List<String> methods = methods(next, now);
                if (!methods.isEmpty()) {
                    due.add(() -> test(next, methods, now));
                }
            }
        }
        dueBefore = dueNow;
        for (String person : caughtUp ? onCall.get().people() : Set.<String>of()) {
            PersonDocument document = new PersonDocument(stored.get(PersonDocument.PREFIX + person));
            Instant testAt = document.unansweredTestAt();
            if (testAt != null) {
                times.begunSince(person, testAt, now)
                        .ifPresent(begun -> readers(begun, now).stream()
                                .filter(reader -> document.owesNotice(reader, now))
                                .forEach(reader -> due.add(() -> tell(reader, begun, testAt, now))));
            }
        }
        return due;
    }

    private boolean isDue(Handover next, PersonDocument document, Instant now) {
        return TestPageTimes.isDue(next.duty().from(), onCall.night(next.person()), document.shiftTestAt(), now);
    }

    /** Where a test that is due goes; the log says once for each shift why it goes nowhere. Blocks. */
    private List<String> methods(Handover next, Instant now) {
        String person = next.person();
        List<String> methods = targets.methodsUnlessPaged(person, now);
        Instant shift = next.duty().from();
        if (methods.isEmpty() && !shift.equals(postponed.put(person, shift))) {
            LOG.info(
                    LogFamily.ACTION,
                    "📅 {} gets no test page while {}",
                    person,
                    targets.methods(person).isEmpty()
                            ? "no contact method of their own can respond"
                            : "a page is unanswered");
        }
        return methods;
    }

    /** Who may be told now. Nobody is woken for it, so one hears of a shift that began at night in the morning, even if it is over by then. */
    private List<String> readers(Handover begun, Instant now) {
        List<String> readers = new ArrayList<>();
        if (begun.duty().to().isAfter(now)
                || onCall.night(begun.person()).endAfter(begun.duty().from()) != null) {
            readers.add(begun.person());
        }
        if (begun.before() != null) {
            readers.add(begun.before());
        }
        readers.removeIf(reader -> onCall.night(reader).endAfter(now) != null);
        return readers;
    }

    private Future<?> test(Handover next, List<String> methods, Instant now) {
        String person = next.person();
        WayTestResults test = new WayTestResults(
                now, methods.stream().map(SendResult::sending).toList(), methods);
        return PersonDocument.change(documents, context, person, document -> {
                    // another member may have been faster
                    boolean due = isDue(next, document, now);
                    if (due) {
                        document.setShiftTest(test);
                    }
                    return due;
                })
                .onSuccess(noted -> {
                    if (noted) {
                        LOG.info(LogFamily.ACTION, "📅 {} gets a test page by {}", person, String.join(", ", methods));
                        String from = ShiftNoticeText.zoned(
                                next.duty().from(), onCall.night(person).zone());
                        messages.test(person, test, "You are on call from " + from + ".");
                    }
                });
    }

    private Future<?> tell(String reader, Handover begun, Instant testAt, Instant now) {
        return PersonDocument.change(documents, context, begun.person(), document -> {
                    // the response may have come since, or another member has been faster
                    boolean owed = testAt.equals(document.unansweredTestAt()) && document.owesNotice(reader, now);
                    return owed ? new Attempt(document.countNotice(reader), wasUndelivered(document, now)) : null;
                })
                .onSuccess(attempt -> {
                    if (attempt != null) {
                        send(reader, begun, testAt, attempt);
                    }
                });
    }

    /**
     * An attempt to tell somebody that a test has got no response.
     *
     * @param number counted from 1
     * @param undelivered whether no contact method is known to have accepted the test
     */
    private record Attempt(int number, boolean undelivered) {}

    private static boolean wasUndelivered(PersonDocument document, Instant now) {
        WayTestResults test = document.test();
        return test.results().stream().allMatch(one -> one.asOf(test.at(), now).state() == SendResult.State.FAILED);
    }

    private void send(String reader, Handover begun, Instant testAt, Attempt attempt) {
        String person = begun.person();
        QuietHours night = onCall.night(reader);
        boolean own = reader.equals(person);
        String title = (own ? "You have" : person + " has") + " not confirmed the test page";
        boolean over = !begun.duty().to().isAfter(clock.instant());
        String advice = !own
                ? (over ? "Please" : "The shift goes ahead, so please") + " check that " + person + " can be woken."
                : onCall.ways(person).isPresent()
                        ? "A real page might not wake you. Check your phone, and try it with tocsin oncall ring "
                                + person + "."
                        : "A real page might not wake you, so check your phone.";
        String text = (own ? "You" : person) + (over ? (own ? " were" : " was") : (own ? " have been" : " has been"))
                + " on call for "
                + begun.duty().rota() + (over ? " from " : " since ")
                + ShiftNoticeText.zoned(begun.duty().from(), night.zone()) + ", and the test page "
                + (attempt.undelivered ? "could not be delivered. " : "got no response. ") + advice;
        messages.tell(reader, title, text, receiver -> targets.contacts().belongsTo(receiver, reader))
                .onSuccess(accepted -> accepted.ifPresentOrElse(
                        receiver -> LOG.warn(
                                LogFamily.ACTION,
                                "⚠️ {} is on call and has not confirmed the test page; {} was told by {}",
                                person,
                                reader,
                                receiver),
                        () -> undelivered(reader, person, attempt)));
    }

    private void undelivered(String reader, String person, Attempt attempt) {
        boolean again = attempt.number < PersonMessages.MAX_ATTEMPTS;
        LOG.warn(
                LogFamily.FAILURE,
                "⚠️ {} is on call and has not confirmed the test page, and no contact method of {} accepted the notice; {}",
                person,
                reader,
                again ? "trying again in " + Text.duration(PersonMessages.RETRY_AFTER) : "giving up");
        if (again) {
            Instant retryAt = clock.instant().plus(PersonMessages.RETRY_AFTER);
            PersonDocument.change(documents, context, person, document -> {
                        document.retryNotice(reader, retryAt);
                        return null;
                    })
                    .onFailure(fault -> PersonMessages.unrecorded(reader, fault));
        }
    }
}
