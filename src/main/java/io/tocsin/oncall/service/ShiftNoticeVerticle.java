package io.tocsin.oncall.service;

import io.tocsin.model.Text;
import io.tocsin.oncall.Duty;
import io.tocsin.oncall.KnownDuties;
import io.tocsin.oncall.KnownDuties.News;
import io.tocsin.oncall.KnownDuties.Plan;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.Schedule;
import io.tocsin.oncall.TimeOff;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.Silence;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.History;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells people of their shifts and of changes to them, never by a call. A notice is noted in the store before it is sent, so no other
 * member and no restart sends it again; it is lost if the member ends in between.
 *
 * <p>While notices are off, people are still told of the shifts that they get because somebody is away, as nobody has asked them.
 */
final class ShiftNoticeVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(ShiftNoticeVerticle.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration AHEAD = Duration.ofDays(92);

    private final OnCall onCall;
    private final DocumentStore documents;
    private final History history;
    private final Supplier<List<Silence>> silences;
    private final BooleanSupplier inCharge;
    private final Supplier<Instant> clock;
    private final BiConsumer<Duration, Runnable> every;
    private final TestMessages messages;

    private volatile Set<String> incidentReceivers = Set.of();
    private PersonMessages people;
    private boolean looking;
    private boolean failing;

    /** Whether the document is known to be removed, as notices are off; when they are switched on, nothing earlier is news. */
    private boolean cleared;

    private Outlook outlook;

    /** The duties of all people from the beginning of a day on, and what they follow from. */
    private record Outlook(
            Map<String, Rota> rotas,
            List<RotaOverride> takeovers,
            TimeOff timeOff,
            Set<String> serving,
            boolean onlyCovers,
            Instant until,
            Map<String, List<Duty>> duties) {}

    /** @param before what the person knew without it */
    private record Notice(String person, String title, String text, KnownDuties before, int failures) {}

    /** The document as it was read and as it is to be, each null for none, and what may be sent once that is stored. */
    private record Step(String read, String next, List<Notice> notices) {}

    /**
     * For one member.
     *
     * @param inCharge whether this member sends the notices at present; members may differ in their view for a moment
     * @param every repeats an action at an interval of that clock, until the verticle ends
     */
    ShiftNoticeVerticle(
            OnCall onCall,
            DocumentStore documents,
            History history,
            Supplier<List<Silence>> silences,
            BooleanSupplier inCharge,
            Supplier<Instant> clock,
            BiConsumer<Duration, Runnable> every,
            Port<TestMessages> testMessages) {
        this.onCall = onCall;
        this.documents = documents;
        this.history = history;
        this.silences = silences;
        this.inCharge = inCharge;
        this.clock = clock;
        this.every = every;
        this.messages = testMessages.caller(SendResult.LONGEST);
    }

    /** Leaves out these receivers from now on: a notice would open an incident there, which may ring a phone. Any thread. */
    void avoid(Set<String> keepingIncidents) {
        incidentReceivers = Set.copyOf(keepingIncidents);
    }

    @Override
    public Future<?> start() {
        people = new PersonMessages(onCall, documents, messages, context);
        every.accept(PERIOD, this::look);
        look();
        return Future.succeededFuture();
    }

    private void look() {
        Recipients recipients = onCall.get();
        boolean off = !recipients.settings().shiftNotices()
                && recipients.timeOff().absences().isEmpty();
        if (looking || !inCharge.getAsBoolean() || cleared && off) {
            return;
        }
        looking = true;
        context.executeBlocking(() -> step(recipients, clock.get()))
                .compose(this::commit)
                .onComplete(done -> {
                    looking = false;
                    cleared = done.succeeded() && off;
                    if (done.succeeded()) {
                        done.result().forEach(this::send);
                    } else if (!failing && !off) {
                        LOG.warn(
                                LogFamily.FAILURE,
                                "⚠️ notices about shifts are delayed: {}",
                                Text.clean(String.valueOf(done.cause().getMessage())));
                    }
                    failing = done.failed();
                });
    }

    /** Blocks. */
    private Step step(Recipients recipients, Instant now) {
        OnCallSettings settings = recipients.settings();
        TimeOff timeOff = recipients.timeOff();
        String read = documents.read(ShiftNoticeDocument.NAME);
        boolean onlyCovers = !settings.shiftNotices();
        if (onlyCovers && timeOff.absences().isEmpty()) {
            return new Step(read, null, List.of());
        }
        updateOutlook(settings.rotas(), timeOff, serving(recipients), onlyCovers, now);
        boolean begins = read == null || new ShiftNoticeDocument(read).hasOnlyCovers() != onlyCovers;
        ShiftNoticeDocument former =
                begins ? ShiftNoticeDocument.empty(onlyCovers, outlook.until) : new ShiftNoticeDocument(read);
        ShiftNoticeDocument next = new ShiftNoticeDocument(former.text());
        next.lookedUntil(outlook.until);
        next.retain(outlook.serving);
        Set<String> names = new TreeSet<>(next.people());
        names.addAll(outlook.duties.keySet());
        names.removeIf(person -> former.awaitsRetry(person, now));
        List<Notice> notices = new ArrayList<>();
        for (String person : names) {
            Plan plan = new Plan(
                    person,
                    outlook.duties.getOrDefault(person, List.of()),
                    outlook.until,
                    outlook.takeovers,
                    onCall.night(person));
            KnownDuties known = begins && !onlyCovers ? KnownDuties.of(plan, now) : former.known(person);
            News news = known.news(plan, now);
            next.set(person, news.known());
            if (!news.isEmpty()) {
                ShiftNoticeText words = new ShiftNoticeText(plan, onlyCovers, this::awayFrom, now);
                String text = words.of(news, history, silences.get());
                notices.add(new Notice(person, words.title(news), text, known, former.failures(person)));
            }
        }
        if (!notices.isEmpty()) {
            next.sign(UUID.randomUUID().toString());
        }
        return new Step(read, next.text(), notices);
    }

    /**
     * The names that take shifts. Pages pass over all others, such as a person who was removed during a shift, so notices do too. A
     * person whose contact methods fail keeps the shifts, as a failure of an hour must not announce another plan for three months.
     */
    private static Set<String> serving(Recipients recipients) {
        return Stream.concat(recipients.settings().people().keySet().stream(), recipients.receivers().stream())
                .filter(name -> recipients.reaches(name) || recipients.isUnreachable(name))
                .collect(Collectors.toSet());
    }

    private void updateOutlook(
            Map<String, Rota> rotas, TimeOff timeOff, Set<String> serving, boolean onlyCovers, Instant now) {
        Instant today = now.truncatedTo(ChronoUnit.DAYS);
        Instant until = today.plus(AHEAD);
        List<RotaOverride> takeovers = onCall.takeovers();
        if (outlook == null
                || !outlook.until.equals(until)
                || !outlook.rotas.equals(rotas)
                || !outlook.takeovers.equals(takeovers)
                || !outlook.timeOff.equals(timeOff)
                || !outlook.serving.equals(serving)
                || outlook.onlyCovers != onlyCovers) {
            Map<String, List<Duty>> duties = onlyCovers
                    ? Duty.coversByPerson(rotas.values(), takeovers, timeOff, serving::contains, today, until)
                    : Duty.byPerson(rotas.values(), takeovers, timeOff, serving::contains, today, until);
            outlook = new Outlook(rotas, takeovers, timeOff, serving, onlyCovers, until, duties);
        }
    }

    /** The person who would be on call when a duty begins, if that person is away then; null otherwise. */
    private String awayFrom(Duty duty) {
        Rota rota = outlook.rotas.get(duty.rota());
        String usual = rota == null
                ? null
                : new Schedule(rota, outlook.takeovers, TimeOff.of(outlook.timeOff.holidays())).at(duty.from());
        return outlook.timeOff.isAway(usual, duty.from()) ? usual : null;
    }

    /** The notices of a step; none if another member has changed the document since it was read. */
    private Future<List<Notice>> commit(Step step) {
        if (Objects.equals(step.read, step.next)) {
            return Future.succeededFuture(List.of());
        }
        return Future.fromCompletionStage(
                        documents.update(
                                ShiftNoticeDocument.NAME,
                                present -> Objects.equals(present, step.read) ? step.next : present),
                        context)
                .map(stored -> Objects.equals(stored, step.next) ? step.notices : List.of());
    }

    private void send(Notice notice) {
        people.tell(notice.person, notice.title, notice.text, receiver -> !incidentReceivers.contains(receiver))
                .onSuccess(accepted -> accepted.ifPresentOrElse(
                        receiver ->
                                LOG.info(LogFamily.ACTION, "📅 {} was told of shifts by {}", notice.person, receiver),
                        () -> undelivered(notice)));
    }

    private void undelivered(Notice notice) {
        int failures = notice.failures + 1;
        boolean again = failures < PersonMessages.MAX_ATTEMPTS;
        LOG.warn(
                LogFamily.FAILURE,
                "⚠️ {} could not be told of shifts, as no contact method other than a call accepted the notice; {}",
                notice.person,
                again ? "trying again in " + Text.duration(PersonMessages.RETRY_AFTER) : "giving up");
        if (again) {
            Instant retryAt = clock.get().plus(PersonMessages.RETRY_AFTER);
            documents
                    .update(ShiftNoticeDocument.NAME, text -> {
                        if (text == null) {
                            return null;
                        }
                        ShiftNoticeDocument document = new ShiftNoticeDocument(text);
                        document.setUndelivered(notice.person, notice.before, failures, retryAt);
                        return document.text();
                    })
                    .exceptionally(unstored -> {
                        LOG.warn(
                                LogFamily.FAILURE,
                                "⚠️ the notice to {} is given up, as the store is unavailable",
                                notice.person);
                        return null;
                    });
        }
    }
}
