package io.tocsin.platform.process;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.tocsin.display.RuleInfo;
import java.util.ArrayList;
import java.util.List;

/**
 * Registers the counters of rare events at the start, with 0 and a help text, so that Prometheus sees the first event as an
 * increase. A label value that is missing here appears with its first event.
 */
public final class MetricCatalogue {
    /** Name | help text | labels, each with its known values. */
    private static final String COUNTERS = """
            tocsin.http.refused | Refused requests | reason=busy,connections,connections of one client,credentials,csrf,host,intake limit,no request in time,origin,role,session ended,unreadable,webhook address
            tocsin_accounts_refused_total | Changed account files with mistakes; accounts on invalid lines are unchanged |
            tocsin_audit_entries_total | Audit log entries | action=reload; outcome=ok,refused,failed
            tocsin_audit_lost_total | Audit log entries that could not be stored | reason=stopped before the store was back,too many wait for the store
            tocsin_audit_retries_total | Repeated attempts to store audit log entries |
            tocsin_captures | Snapshots for critical alerts, by outcome | outcome=failed,kept
            tocsin_collect_dropped_total | Valid messages that could not be processed | source=alertmanager,bus,host,http,otlp,remote_write; reason=busy,full,refused,timeout,unreachable
            tocsin_collect_failures_total | Failed collection rounds | source=alertmanager,bus,host,http,otlp,remote_write; reason=threw
            tocsin_collect_rejected_total | Invalid messages | source=alertmanager,bus,http,otlp,remote_write; reason=broken,invalid,unreadable
            tocsin_collect_skipped_total | Collection rounds skipped because the previous one was still running, or because of too many bodies in memory | source=host
            tocsin_collected_total | Messages received from a source | source=alertmanager,bus,host,http,otlp,remote_write
            tocsin_forwarded_total | Readings forwarded to the owner of their cluster | outcome=not answered,taken
            tocsin_forwarded_twice_total | Forwarded readings that arrived again and were ignored |
            tocsin_intake_refused_total | Readings refused because Tocsin is overloaded, a limit is reached, or no member owns their cluster | reason=more than telemetry.max_clusters,no member takes its cluster,not packed by a member,too many readings wait,too much waits for the store
            tocsin_lane_calls_refused_total | Queries and commands refused because a lane was stuck | reason=the lane was stuck in a rule
            tocsin_lane_threads_replaced_total | Lane threads that were replaced |
            tocsin_member_requests_refused_total | Invalid requests of other members | what=command,question
            tocsin_members_ignored_total | Invalid announcements of members that were ignored | reason=clock,unreadable
            tocsin_members_reports_dropped_total | Reports of members' health that did not become readings | reason=no_handlers,recipient_failure,timeout
            tocsin_publish_dropped_total | Messages for event bus subscribers that were not published | reason=more than 10000 waited,other members did not respond
            tocsin_queries_total | Runs of queries; refused: the server refuses the expression, or Tocsin the response | outcome=ok,refused,unanswered
            tocsin_query_results_rejected_total | Results of queries that became no reading | reason=duplicate,invalid,not_finite
            tocsin_receiver_health_dropped_total | Reports of a receiver's health that did not become readings | reason=no_handlers,recipient_failure,timeout
            tocsin_recording_alerts_not_kept_total | Alerts that paged and whose readings are not kept as long as they are | reason=no room beside newer ones,the disk failed,deleted before their turn
            tocsin_recording_bytes_total | Bytes of recordings written |
            tocsin_recording_dropped_total | Readings missing from the recording | reason=the disk failed,the disk was nearly full,too many readings waited for the disk
            tocsin_recording_files_deleted_total | Recordings deleted to make room | reason=more than telemetry.record_total_mb,the disk was nearly full
            tocsin_recording_readings_total | Readings recorded for replay |
            tocsin_recording_state_left_out_total | Readings, trends, windows and totals that are missing at the beginning of a recording file |
            tocsin_recovery_actions_total | Recovery actions that ended, by outcome | outcome=done,failed,unknown
            tocsin_relayed_total | Request bodies forwarded undecoded | outcome=left to this member,taken
            tocsin_rerouted_total | Readings forwarded again because the owner had changed |
            tocsin_config_reloads_total | Reloads of the configuration by result | result=failed,refused,taken,unchanged
            tocsin_rules_reloads_total | Rule reloads by result | result=failed,refused,taken,unchanged
            tocsin_scrape_rejected_total | Lines of scrapes that were left out; future and old refer to their time stamps | reason=duplicate,full,future,invalid,old
            tocsin_scrapes_total | Scrapes of targets | outcome=fail,pass,timeout
            tocsin_series_refused_total | Refused requests for the last hour of a series | reason=too many wait
            tocsin_shelf_dropped_total | Replicated readings that the next owner could not read | reason=not packed by a member
            tocsin_state_save_failures_total | Failed attempts to save trends, windows and totals |
            tocsin_state_saved_bytes_total | Bytes of trends, windows and totals that were saved |
            tocsin_state_unreadable_total | Saved blocks of trends, windows and totals that could not be read |
            tocsin_store_purged | Rows deleted past their retention | table=alert,audit,diagnostic,rule_set
            tocsin_stream_cut_off | Streams closed because the client was too slow, by reason | reason=1 MB waits,does not read
            tocsin_stream_dropped | Readings not sent on streams, by reason | reason=more came within a second than are told
            tocsin_stream_refused | Streams refused, by reason | reason=too many,too many of one client
            tocsin_tls_refused_total | Changed certificates with mistakes; the previous one stays in use |
            tocsin_watch_claims_failed_total | Failed attempts to become the owner of a cluster; they are repeated |
            tocsin_watch_failures_total | Failed evaluation steps; the cluster restarts from the store |
            tocsin_watchdog_total | Heartbeats of the watchdog; stuck: a reading did not pass through Tocsin; elsewhere: another member sends; undelivered: a critical alert reaches nobody | outcome=elsewhere,failed,sent,stuck,undelivered
            tocsin_webhook_bodies_total | Bodies that were posted to incoming webhooks with the right secret, by what became of them | outcome=counted,dropped,ended,failed,ignored,not_open,off,outdated,refused,repeated,started,subscription,updated
            tocsin_why_not_refused_total | Refused why-not requests | reason=too many wait
            """;

    /** More rules are counted together. */
    private static final int MAX_RULES = 500;

    private MetricCatalogue() {}

    /** Registers what is known before anything else starts. */
    public static void register(MeterRegistry registry) {
        COUNTERS.lines().forEach(line -> {
            String[] parts = line.split("\\|", -1);
            for (Tags tags : combinations(parts[2].strip())) {
                counter(registry, parts[0].strip(), parts[1].strip(), tags);
            }
        });
        Timer.builder("tocsin_rules_pause")
                .description("How long a cluster was not evaluated during a rule change")
                .register(registry);
    }

    /** Registers the counters of the rules at the start. */
    public static void register(MeterRegistry registry, List<RuleInfo> rules) {
        rules.stream()
                .limit(MAX_RULES)
                .map(RuleInfo::ref)
                .forEach(rule -> counter(
                        registry,
                        "tocsin_rule_fired_total",
                        "How often a rule matched; rules beyond 500 are counted together",
                        Tags.of("rule", rule.name())));
    }

    private static void counter(MeterRegistry registry, String name, String help, Tags tags) {
        Counter.builder(name).description(help).tags(tags).register(registry);
    }

    private static List<Tags> combinations(String labels) {
        List<Tags> all = List.of(Tags.empty());
        for (String label : labels.isEmpty() ? new String[0] : labels.split("; ")) {
            String[] parts = label.split("=", 2);
            List<Tags> more = new ArrayList<>();
            for (Tags tags : all) {
                for (String value : parts[1].split(",")) {
                    more.add(tags.and(parts[0], value));
                }
            }
            all = more;
        }
        return all;
    }
}
