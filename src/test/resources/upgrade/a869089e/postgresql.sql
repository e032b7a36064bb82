


SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

SET default_table_access_method = heap;


CREATE TABLE public.alert (
    id text NOT NULL,
    cluster text NOT NULL,
    alert_type text NOT NULL,
    subject text NOT NULL,
    node text,
    severity text NOT NULL,
    state text NOT NULL,
    began_at bigint NOT NULL,
    fired_at bigint,
    acknowledged_at bigint,
    resolved_at bigint,
    updated_at bigint NOT NULL,
    revision bigint NOT NULL,
    life bigint NOT NULL,
    rule_hash text,
    document text NOT NULL,
    tracking text NOT NULL,
    because text NOT NULL,
    fired_by text,
    muted smallint DEFAULT 0 NOT NULL,
    packed bytea,
    message text,
    other_rules text,
    normal_since bigint,
    unreported smallint DEFAULT 0 NOT NULL,
    summary_revision bigint,
    suppression text,
    suppressed_by text,
    acted_by text,
    labels text
);



CREATE TABLE public.audit (
    id text NOT NULL,
    at bigint NOT NULL,
    actor text,
    verified smallint NOT NULL,
    action text NOT NULL,
    target text,
    outcome text NOT NULL,
    detail text,
    client text,
    request text,
    member text NOT NULL
);



CREATE TABLE public.checkin (
    name text NOT NULL,
    document text NOT NULL,
    version bigint NOT NULL
);



CREATE TABLE public.diagnostic (
    cluster text NOT NULL,
    epoch bigint NOT NULL,
    seq bigint NOT NULL,
    type text NOT NULL,
    at bigint NOT NULL,
    document text NOT NULL,
    node text,
    alert_id text
);



CREATE TABLE public.document (
    kind text NOT NULL,
    name text NOT NULL,
    document text NOT NULL,
    version bigint NOT NULL
);



CREATE TABLE public.duty (
    rota text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    person text NOT NULL
);



CREATE TABLE public.holder (
    name text NOT NULL,
    place text NOT NULL,
    beat bigint NOT NULL,
    at bigint NOT NULL,
    reads_packed smallint DEFAULT 0 NOT NULL,
    schema_version bigint DEFAULT 13 NOT NULL
);



CREATE TABLE public.life (
    cluster text NOT NULL,
    alert_type text NOT NULL,
    subject text NOT NULL,
    lives bigint NOT NULL
);



CREATE TABLE public.message (
    id text NOT NULL,
    at bigint NOT NULL,
    receiver text NOT NULL,
    person text,
    kind text NOT NULL,
    outcome text NOT NULL,
    alerts text,
    version bigint NOT NULL
);



CREATE TABLE public.note (
    id text NOT NULL,
    alert_id text NOT NULL,
    cluster text NOT NULL,
    alert_type text NOT NULL,
    subject text NOT NULL,
    life bigint NOT NULL,
    at bigint NOT NULL,
    author text NOT NULL,
    verdict text,
    message text NOT NULL
);



CREATE TABLE public.notification (
    alert_id text NOT NULL,
    receiver text NOT NULL,
    revision bigint NOT NULL,
    change_kind text NOT NULL,
    detail text,
    is_first smallint NOT NULL,
    created_at bigint NOT NULL,
    state text NOT NULL,
    state_detail text,
    next_attempt_at bigint,
    tried bigint NOT NULL,
    attempts text,
    unsure smallint DEFAULT 0 NOT NULL,
    superseded_by bigint,
    document text NOT NULL,
    routed smallint DEFAULT 1 NOT NULL,
    urgency smallint DEFAULT 0 NOT NULL,
    packed bytea,
    reason text,
    spared smallint DEFAULT 0 NOT NULL
);



CREATE TABLE public.oncall (
    name text NOT NULL,
    document text NOT NULL,
    version bigint NOT NULL
);



CREATE TABLE public.owner (
    cluster text NOT NULL,
    epoch bigint NOT NULL,
    beat bigint NOT NULL,
    released smallint NOT NULL,
    holder text,
    life_floor bigint DEFAULT 0 NOT NULL,
    state_epoch bigint DEFAULT 0 NOT NULL
);



CREATE TABLE public.phone_log (
    name text NOT NULL,
    document text NOT NULL,
    version bigint NOT NULL
);



CREATE TABLE public.push (
    name text NOT NULL,
    document text NOT NULL,
    version bigint NOT NULL
);



CREATE TABLE public.rule (
    hash text NOT NULL,
    name text NOT NULL,
    file text NOT NULL,
    line bigint NOT NULL,
    family text NOT NULL,
    doc text NOT NULL,
    drl text NOT NULL
);



CREATE TABLE public.rule_file (
    hash text NOT NULL,
    name text NOT NULL,
    content text NOT NULL
);



CREATE TABLE public.rule_set (
    hash text NOT NULL,
    saved_at bigint NOT NULL
);



CREATE TABLE public.schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);



CREATE TABLE public.scrape_job (
    name text NOT NULL,
    document text NOT NULL,
    version bigint NOT NULL
);



CREATE TABLE public.sender (
    receiver text NOT NULL,
    epoch bigint NOT NULL,
    holder text,
    released smallint NOT NULL
);



CREATE TABLE public.series_state (
    cluster text NOT NULL,
    block integer NOT NULL,
    state bytea NOT NULL
);



CREATE TABLE public.service_incident (
    id text NOT NULL,
    dedup_key text NOT NULL,
    opened_at bigint NOT NULL
);



CREATE TABLE public.silence (
    id text NOT NULL,
    matchers text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    created_by text NOT NULL,
    comment text NOT NULL,
    updated_at bigint NOT NULL
);



CREATE TABLE public.source (
    cluster text NOT NULL,
    name text NOT NULL,
    node text NOT NULL,
    check_name text,
    last_seen bigint NOT NULL,
    silent smallint NOT NULL,
    ttl_millis bigint NOT NULL,
    labels text
);



CREATE TABLE public.takeover (
    id text NOT NULL,
    rota text NOT NULL,
    person text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    created_by text NOT NULL,
    updated_at bigint NOT NULL
);



CREATE TABLE public.transition (
    alert_id text NOT NULL,
    revision bigint NOT NULL,
    seq bigint NOT NULL,
    kind text NOT NULL,
    at bigint NOT NULL,
    cause text NOT NULL,
    detail text,
    by_whom text,
    to_whom text,
    reason text
);



CREATE TABLE public.used_link (
    link text NOT NULL,
    answer text NOT NULL,
    used_at bigint NOT NULL,
    expires_at bigint NOT NULL
);



INSERT INTO public.alert VALUES ('6dc680feda26-1', 'default', 'lag', 'db-1', 'db-1', 'critical', 'acknowledged', 1798519766762000, 1798519766762000, 1798519779423000, NULL, 1798519779423000, 2, 1, 'd6247e71d00f', '', '', '', 'another system raises an alert
', 0, '\x01bd97c18e832010865fc5ecbd2e1d09ae7d8e9e9af44017dc9a346ca36d9fbf20632d284237cd1e4530e3fc33df3f20f198f8665fa49682039ba1df89ff7c8a43ff62e1b770c7083f5c7000a83f95c03dbdcb64798e77b66090774f0f9849bb32d12b443bcd04d92a7e0af08eabdfcb51b699f5f4ace54d2735fb5436b8fba4d01e1f74a857181dba5e511ba0aba8493aaca0da12baa1d5a6a8720ac5cee362efb303284d2b0ca0f446d877e0d20b08585e323001a5403478d8416b70d704b8baa883099a60f8832b65a93d37c747508c8e620edf1afe9f68c68277f08ce6743d9f753f5b1edb254dce463c159347f060b246ae834b02c18096b25c0b42ea08e3a31d313fd28c1610d03dc518fe6a08d19893bb383eb1a190af1b88776d8873f64d585d2411d09c52621a1f1dc75c8a7cc7f1157d9c49f421b7faf677', 'lags', NULL, NULL, 0, 2, NULL, NULL, 'ann', NULL);
INSERT INTO public.alert VALUES ('2a4529334ae2-1', 'default', 'lag', 'web-1', 'web-1', 'critical', 'firing', 1798519767634000, 1798519767634000, NULL, NULL, 1798519781390000, 2, 1, 'd6247e71d00f', '', '', '', 'another system raises an alert
', 0, '\x01bd97cf72823010c65f85f11e4b3681343e474fcef41024b48c8a0ed67ae8cb37ff100246d24eeb91b06496ecb7bf6fe388078266c009a142c20dfaedc4dbd34516e6cd9dffea427afc752b1e03d56e11e85351faa06f21cf6ac6216ff0e00ed3ae4c4a16029ec2826c1bb10b204f34878f77d926d6d69356d427a9f0d7249dc14fb476ddd0031fd1a53899a2da04fda2428e3020e02f295d51bea2784978ba1ea1d1586dc74add0dffc2ca512ac09639a13a951882063ff6b81a8c7a106d35933f6bf148f83a3d7b0076f6733e1e55c75ae27e2db6b59ea0edf46ee67933939484b24dc12b44382e11cd1847e2b99028df54985160a2c0ba3bcdb5a23814a673f67b3bdc35f2926c95c695370e611c94dc598fe60626d7100c4e95007cbd500c55f4aecb819a472e12dcbbf716f06954e6409964b84cd36ac667665bf2f658d5db50407e31e6f45b539acd391a23f353a393dacf4d6c74758940fd1f81fd2e0b1580326658e86c4fdfccc6b6372da9fb26d20c7df9bd7e03', 'lags', NULL, NULL, 0, 2, 'silence', 'd347cb9f-391d-4579-a8be-6cf17427ab11', 'bob', NULL);



INSERT INTO public.audit VALUES ('01a2c021b35fcf5a0a2d2c257a3e', 1798519763807000, 'start', 0, 'reload', 'rules', 'ok', 'taken, hash d6247e71d00f', NULL, NULL, '127.0.0.1:17021');
INSERT INTO public.audit VALUES ('01a2c021e65a18999709bc626567', 1798519776858000, NULL, 0, 'reload', 'rules', 'ok', 'taken, hash 51bcd9e6cd6b; configuration unchanged', '127.0.0.1', '12091ea0d42e0f96', '127.0.0.1:17021');
INSERT INTO public.audit VALUES ('01a2c021f0a69051910877ecf910', 1798519779494000, 'ann', 0, 'ack', '6dc680feda26-1', 'ok', NULL, '127.0.0.1', '9c3d122f0cd95a14', '127.0.0.1:17021');
INSERT INTO public.audit VALUES ('01a2c021f0b4ed0e4d8046e43995', 1798519779508000, 'ann', 0, 'ack', '1 alert', 'ok', '1 done', '127.0.0.1', '9c3d122f0cd95a14', '127.0.0.1:17021');
INSERT INTO public.audit VALUES ('01a2c021f7e6f67a3860fa1393f1', 1798519781350000, 'bob', 0, 'silence', '["node=web-1"]', 'ok', NULL, '127.0.0.1', '6950905e288f89cb', '127.0.0.1:17021');






INSERT INTO public.diagnostic VALUES ('default', 1, 0, 'system_state', 1798519767426000, '{"type":"system_state","cluster":"default","node":"tocsin-1","snapshot_type":"alert_capture","state_data":{"total_memory":25273536512,"used_memory":3070304256,"load_average":24.36279296875,"processors":2,"process_count":130,"largest_processes":[{"memory":955011072,"name":"java","pid":8513},{"memory":419618816,"name":"java","pid":15558},{"memory":395046912,"name":"java","pid":24589},{"memory":330473472,"name":"java","pid":28730},{"memory":273461248,"name":"java","pid":29197}],"jvm":{"heap_used":66971424,"heap_max":6108151808,"other_memory_used":109587048,"threads":88,"threads_peak":88,"uptime_ms":40487,"garbage_collectors":{"Copy":{"collections":2,"took_ms":305},"MarkSweepCompact":{"collections":3,"took_ms":804}}},"lanes":{"alerts_open lane=0 severity=critical state=acknowledged":0.0,"alerts_open lane=0 severity=critical state=firing":0.0,"alerts_open lane=0 severity=critical state=pending":0.0,"alerts_open lane=0 severity=info state=acknowledged":0.0,"alerts_open lane=0 severity=info state=firing":0.0,"alerts_open lane=0 severity=info state=pending":0.0,"alerts_open lane=0 severity=warning state=acknowledged":0.0,"alerts_open lane=0 severity=warning state=firing":0.0,"alerts_open lane=0 severity=warning state=pending":0.0,"alerts_open lane=1 severity=critical state=acknowledged":0.0,"alerts_open lane=1 severity=critical state=firing":1.0,"alerts_open lane=1 severity=critical state=pending":0.0,"alerts_open lane=1 severity=info state=acknowledged":0.0,"alerts_open lane=1 severity=info state=firing":0.0,"alerts_open lane=1 severity=info state=pending":0.0,"alerts_open lane=1 severity=warning state=acknowledged":0.0,"alerts_open lane=1 severity=warning state=firing":0.0,"alerts_open lane=1 severity=warning state=pending":0.0,"clusters lane=0":1.0,"clusters lane=1":1.0,"series lane=0":6.0,"series lane=1":4.0},"queues":{"notification_backlog receiver=log":0.0,"recording_waiting":0.0,"store_queue":0.0}},"timestamp":"2026-12-29T04:49:27.426Z","labels":{"alert_id":"6dc680feda26-1"},"received_at":"2026-12-29T04:49:27.426Z","fresh":true}', 'tocsin-1', '6dc680feda26-1');
INSERT INTO public.diagnostic VALUES ('default', 1, 1, 'system_state', 1798519767718000, '{"type":"system_state","cluster":"default","node":"tocsin-1","snapshot_type":"alert_capture","state_data":{"total_memory":25273536512,"used_memory":3070304256,"load_average":24.36279296875,"processors":2,"process_count":130,"largest_processes":[{"memory":955011072,"name":"java","pid":8513},{"memory":419618816,"name":"java","pid":15558},{"memory":395046912,"name":"java","pid":24589},{"memory":330473472,"name":"java","pid":28730},{"memory":273461248,"name":"java","pid":29197}],"jvm":{"heap_used":66971424,"heap_max":6108151808,"other_memory_used":109587048,"threads":88,"threads_peak":88,"uptime_ms":40487,"garbage_collectors":{"Copy":{"collections":2,"took_ms":305},"MarkSweepCompact":{"collections":3,"took_ms":804}}},"lanes":{"alerts_open lane=0 severity=critical state=acknowledged":0.0,"alerts_open lane=0 severity=critical state=firing":0.0,"alerts_open lane=0 severity=critical state=pending":0.0,"alerts_open lane=0 severity=info state=acknowledged":0.0,"alerts_open lane=0 severity=info state=firing":0.0,"alerts_open lane=0 severity=info state=pending":0.0,"alerts_open lane=0 severity=warning state=acknowledged":0.0,"alerts_open lane=0 severity=warning state=firing":0.0,"alerts_open lane=0 severity=warning state=pending":0.0,"alerts_open lane=1 severity=critical state=acknowledged":0.0,"alerts_open lane=1 severity=critical state=firing":1.0,"alerts_open lane=1 severity=critical state=pending":0.0,"alerts_open lane=1 severity=info state=acknowledged":0.0,"alerts_open lane=1 severity=info state=firing":0.0,"alerts_open lane=1 severity=info state=pending":0.0,"alerts_open lane=1 severity=warning state=acknowledged":0.0,"alerts_open lane=1 severity=warning state=firing":0.0,"alerts_open lane=1 severity=warning state=pending":0.0,"clusters lane=0":1.0,"clusters lane=1":1.0,"series lane=0":6.0,"series lane=1":4.0},"queues":{"notification_backlog receiver=log":0.0,"recording_waiting":0.0,"store_queue":0.0}},"timestamp":"2026-12-29T04:49:27.718Z","labels":{"alert_id":"2a4529334ae2-1"},"received_at":"2026-12-29T04:49:27.718Z","fresh":true}', 'tocsin-1', '2a4529334ae2-1');



INSERT INTO public.document VALUES ('member_seen', '(set-up)', 'begun', 1);
INSERT INTO public.document VALUES ('shared_rules', '7f173007-92dd-4852-bdfd-2f5c313afb76', '{"texts":{"routing/log.drl":"package rules;\n\nimport io.tocsin.model.*;\nimport java.util.List;\nimport static io.tocsin.model.Rules.*;\n\n/** The log receives every alert. Input: Alert past its hold. Withdrawn: with the end of the alert. Why all: the log\n *  disturbs no one. Noise: none. Runbook: docs/runbooks/log.md */\nrule \"every alert goes to the log\"\nwhen\n    $a : Alert(state != AlertState.PENDING)\nthen\n    insertLogical(new Route($a.id(), \"log\"));\nend\n","threshold/external.drl":"package rules;\n\nimport io.tocsin.model.*;\nimport java.util.List;\nimport static io.tocsin.model.Rules.*;\n\n/** Another system raised an alert, which is notified and escalated here like any other. Input: ExternalAlert\n *  (system_alert), at any time. Withdrawn: when the sender reports that it has ended. Without that, a person resolves\n *  it, or it ends after stale_after without news. Why its own type: an alert of the same type and subject is the same one.\n *  A message without a node is about the node in context.failed_node, if it has one, and otherwise about the cluster.\n *  Noise: everything the sender does not suppress; an alert without severity counts as a warning.\n *  Runbook: docs/runbooks/external.md */\nrule \"another system raises an alert\"\nwhen\n    $e : ExternalAlert(alertType not in (\"checkin\", \"query_server_failed\", \"query_failed\", \"query_empty\"))\nthen\n    insertLogical(Finding.of($e.alertType(), $e)\n        .severity(given($e.severity(), Severity.WARNING), given($e.message(), $e.alertType()))\n        .context($e.context())\n        .runbook(\"docs/runbooks/external.md\"));\nend\n","threshold/memory.drl":"package rules;\n\nimport io.tocsin.model.*;\nimport java.util.List;\nimport static io.tocsin.model.Rules.*;\n\n/** Memory in use above 85 % of what the node has. Input: ResourceUsage memory, per cent, every 5 s.\n *  Withdrawn: as soon as a reading is at 85 or lower, unless the hysteresis below still holds.\n *  Why 85: up to there the page cache still gives way; above it the kernel begins to reclaim at the cost of latency.\n *  Noise: batch jobs that fill the heap for under 30 s; hence the hold. Runbook: docs/runbooks/memory.md */\nrule \"memory is above 85 percent\"\nwhen\n    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 87)\nthen\n    insertLogical(Finding.of(\"memory_usage\", $u)\n        .warning(\"memory at \" + fig($u.usagePercent()) + \" %\")\n        .value($u.usagePercent()).max(85)\n        .holdFor(\"30s\").quietFor(\"15s\")\n        .runbook(\"docs/runbooks/memory.md\"));\nend\n\n/** Memory is nearly exhausted. Input: ResourceUsage memory, per cent, every 5 s. Withdrawn: as soon as a reading is\n *  below 95. Why 95: the kernel keeps the rest for itself; the next large allocation kills a process. Why 30 s: six\n *  readings agree, and a person is notified within a minute. Noise: a node sized so that a cache owns all memory; give\n *  such a node its own label and rule. Runbook: docs/runbooks/memory.md */\nrule \"memory is at 95 percent or more\"\nwhen\n    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent >= 95)\nthen\n    insertLogical(Finding.of(\"memory_usage\", $u)\n        .critical(\"memory at \" + fig($u.usagePercent()) + \" %\")\n        .value($u.usagePercent()).max(95)\n        .holdFor(\"30s\").quietFor(\"15s\")\n        .runbook(\"docs/runbooks/memory.md\"));\nend\n\n/** Hysteresis: an alert that is open stays until memory is at 80 % or lower, so that a figure that swings around 85\n *  is one alert and not many. Input: ResourceUsage memory, per cent, every 5 s, and the open alert of the same subject.\n *  Withdrawn: as soon as a reading is at 80 or lower. Why 80: five points are more than the garbage collector''s swing.\n *  Noise: none of its own, it can only keep what another rule opened. Runbook: docs/runbooks/memory.md */\nrule \"memory alert stays until 80 percent\"\nwhen\n    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 80, usagePercent <= 85, $s : subject)\n    Alert(alertType == \"memory_usage\", subject == $s, state != AlertState.PENDING)\nthen\n    insertLogical(Finding.of(\"memory_usage\", $u)\n        .warning(\"memory still at \" + fig($u.usagePercent()) + \" %\")\n        .value($u.usagePercent()).max(80)\n        .quietFor(\"15s\")\n        .runbook(\"docs/runbooks/memory.md\"));\nend\n"}}', 1);
INSERT INTO public.document VALUES ('shared_rules', 'ledger', '{"inForce":{"number":2,"id":"7f173007-92dd-4852-bdfd-2f5c313afb76","digest":"3c528455e268dc10","member":"tocsin-1:17021","atMillis":1798519776563,"forced":false,"receivers":["log"]},"latest":{"number":2,"id":"7f173007-92dd-4852-bdfd-2f5c313afb76","digest":"3c528455e268dc10","member":"tocsin-1:17021","atMillis":1798519776563,"forced":false,"receivers":["log"]},"checks":{},"log":[{"number":2,"member":"tocsin-1:17021","atMillis":1798519776563,"hashes":{"threshold/memory.drl":"0d53d7ec2642f4e7"}}],"folders":{"tocsin-1:17021":{"hashes":{"routing/log.drl":"8a5a7a777b7e4354","threshold/external.drl":"b4ec3299de88990c","threshold/memory.drl":"0d53d7ec2642f4e7"},"caughtUp":{"threshold/memory.drl":2},"leftOut":[],"refused":{},"digest":"3c528455e268dc10","atMillis":1798519776482}},"followers":["tocsin-1:17021"]}', 4);



INSERT INTO public.duty VALUES ('', 1798519762967000, 1798519762967000, '');






INSERT INTO public.life VALUES ('default', 'lag', 'db-1', 1);
INSERT INTO public.life VALUES ('default', 'lag', 'web-1', 1);









INSERT INTO public.notification VALUES ('6dc680feda26-1', 'log', 1, 'fired', 'lags', 1, 1798519766762000, 'sent', NULL, NULL, 1, '[{"at":"2026-12-29T04:49:27.481Z","took_ms":68,"outcome":"sent","detail":"logged","progress":{}}]', 0, NULL, '', 1, 0, NULL, 'none', 0);
INSERT INTO public.notification VALUES ('2a4529334ae2-1', 'log', 1, 'fired', 'lags', 1, 1798519767634000, 'sent', NULL, NULL, 1, '[{"at":"2026-12-29T04:49:27.748Z","took_ms":0,"outcome":"sent","detail":"logged","progress":{}}]', 0, NULL, '', 1, 0, NULL, 'none', 0);
INSERT INTO public.notification VALUES ('6dc680feda26-1', 'log', 2, 'acknowledged', 'ann: on it', 0, 1798519779423000, 'sent', NULL, NULL, 1, '[{"at":"2026-12-29T04:49:39.539Z","took_ms":2,"outcome":"sent","detail":"logged","progress":{}}]', 0, NULL, '', 1, 3, NULL, 'none', 0);



INSERT INTO public.oncall VALUES ('rotas', '{"rotas":{}}', 1);



INSERT INTO public.owner VALUES ('default', 1, 7, 1, '127.0.0.1:17021#c1f901a17f58', 0, 1);
INSERT INTO public.owner VALUES ('tocsin', 1, 1, 1, '127.0.0.1:17021#c1f901a17f58', 0, 1);









INSERT INTO public.rule VALUES ('d6247e71d00f', 'every alert goes to the log', 'routing/log.drl', 9, 'routing', 'The log receives every alert. Input: Alert past its hold. Withdrawn: with the end of the alert. Why all: the log
disturbs no one. Noise: none. Runbook: docs/runbooks/log.md', 'rule "every alert goes to the log"
when
    $a : Alert(state != AlertState.PENDING)
then
    insertLogical(new Route($a.id(), "log"));
end');
INSERT INTO public.rule VALUES ('d6247e71d00f', 'another system raises an alert', 'threshold/external.drl', 13, 'threshold', 'Another system raised an alert, which is notified and escalated here like any other. Input: ExternalAlert
(system_alert), at any time. Withdrawn: when the sender reports that it has ended. Without that, a person resolves
it, or it ends after stale_after without news. Why its own type: an alert of the same type and subject is the same one.
A message without a node is about the node in context.failed_node, if it has one, and otherwise about the cluster.
Noise: everything the sender does not suppress; an alert without severity counts as a warning.
Runbook: docs/runbooks/external.md', 'rule "another system raises an alert"
when
    $e : ExternalAlert(alertType not in ("checkin", "query_server_failed", "query_failed", "query_empty"))
then
    insertLogical(Finding.of($e.alertType(), $e)
        .severity(given($e.severity(), Severity.WARNING), given($e.message(), $e.alertType()))
        .context($e.context())
        .runbook("docs/runbooks/external.md"));
end');
INSERT INTO public.rule VALUES ('d6247e71d00f', 'memory is above 85 percent', 'threshold/memory.drl', 11, 'threshold', 'Memory in use above 85 % of what the node has. Input: ResourceUsage memory, per cent, every 5 s.
Withdrawn: as soon as a reading is at 85 or lower, unless the hysteresis below still holds.
Why 85: up to there the page cache still gives way; above it the kernel begins to reclaim at the cost of latency.
Noise: batch jobs that fill the heap for under 30 s; hence the hold. Runbook: docs/runbooks/memory.md', 'rule "memory is above 85 percent"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
then
    insertLogical(Finding.of("memory_usage", $u)
        .warning("memory at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(85)
        .holdFor("30s").quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end');
INSERT INTO public.rule VALUES ('d6247e71d00f', 'memory is at 95 percent or more', 'threshold/memory.drl', 26, 'threshold', 'Memory is nearly exhausted. Input: ResourceUsage memory, per cent, every 5 s. Withdrawn: as soon as a reading is
below 95. Why 95: the kernel keeps the rest for itself; the next large allocation kills a process. Why 30 s: six
readings agree, and a person is notified within a minute. Noise: a node sized so that a cache owns all memory; give
such a node its own label and rule. Runbook: docs/runbooks/memory.md', 'rule "memory is at 95 percent or more"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent >= 95)
then
    insertLogical(Finding.of("memory_usage", $u)
        .critical("memory at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(95)
        .holdFor("30s").quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end');
INSERT INTO public.rule VALUES ('d6247e71d00f', 'memory alert stays until 80 percent', 'threshold/memory.drl', 41, 'threshold', 'Hysteresis: an alert that is open stays until memory is at 80 % or lower, so that a figure that swings around 85
is one alert and not many. Input: ResourceUsage memory, per cent, every 5 s, and the open alert of the same subject.
Withdrawn: as soon as a reading is at 80 or lower. Why 80: five points are more than the garbage collector''s swing.
Noise: none of its own, it can only keep what another rule opened. Runbook: docs/runbooks/memory.md', 'rule "memory alert stays until 80 percent"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 80, usagePercent <= 85, $s : subject)
    Alert(alertType == "memory_usage", subject == $s, state != AlertState.PENDING)
then
    insertLogical(Finding.of("memory_usage", $u)
        .warning("memory still at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(80)
        .quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end');
INSERT INTO public.rule VALUES ('51bcd9e6cd6b', 'every alert goes to the log', 'routing/log.drl', 9, 'routing', 'The log receives every alert. Input: Alert past its hold. Withdrawn: with the end of the alert. Why all: the log
disturbs no one. Noise: none. Runbook: docs/runbooks/log.md', 'rule "every alert goes to the log"
when
    $a : Alert(state != AlertState.PENDING)
then
    insertLogical(new Route($a.id(), "log"));
end');
INSERT INTO public.rule VALUES ('51bcd9e6cd6b', 'another system raises an alert', 'threshold/external.drl', 13, 'threshold', 'Another system raised an alert, which is notified and escalated here like any other. Input: ExternalAlert
(system_alert), at any time. Withdrawn: when the sender reports that it has ended. Without that, a person resolves
it, or it ends after stale_after without news. Why its own type: an alert of the same type and subject is the same one.
A message without a node is about the node in context.failed_node, if it has one, and otherwise about the cluster.
Noise: everything the sender does not suppress; an alert without severity counts as a warning.
Runbook: docs/runbooks/external.md', 'rule "another system raises an alert"
when
    $e : ExternalAlert(alertType not in ("checkin", "query_server_failed", "query_failed", "query_empty"))
then
    insertLogical(Finding.of($e.alertType(), $e)
        .severity(given($e.severity(), Severity.WARNING), given($e.message(), $e.alertType()))
        .context($e.context())
        .runbook("docs/runbooks/external.md"));
end');
INSERT INTO public.rule VALUES ('51bcd9e6cd6b', 'memory is above 85 percent', 'threshold/memory.drl', 11, 'threshold', 'Memory in use above 85 % of what the node has. Input: ResourceUsage memory, per cent, every 5 s.
Withdrawn: as soon as a reading is at 85 or lower, unless the hysteresis below still holds.
Why 85: up to there the page cache still gives way; above it the kernel begins to reclaim at the cost of latency.
Noise: batch jobs that fill the heap for under 30 s; hence the hold. Runbook: docs/runbooks/memory.md', 'rule "memory is above 85 percent"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 87)
then
    insertLogical(Finding.of("memory_usage", $u)
        .warning("memory at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(85)
        .holdFor("30s").quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end');
INSERT INTO public.rule VALUES ('51bcd9e6cd6b', 'memory is at 95 percent or more', 'threshold/memory.drl', 26, 'threshold', 'Memory is nearly exhausted. Input: ResourceUsage memory, per cent, every 5 s. Withdrawn: as soon as a reading is
below 95. Why 95: the kernel keeps the rest for itself; the next large allocation kills a process. Why 30 s: six
readings agree, and a person is notified within a minute. Noise: a node sized so that a cache owns all memory; give
such a node its own label and rule. Runbook: docs/runbooks/memory.md', 'rule "memory is at 95 percent or more"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent >= 95)
then
    insertLogical(Finding.of("memory_usage", $u)
        .critical("memory at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(95)
        .holdFor("30s").quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end');
INSERT INTO public.rule VALUES ('51bcd9e6cd6b', 'memory alert stays until 80 percent', 'threshold/memory.drl', 41, 'threshold', 'Hysteresis: an alert that is open stays until memory is at 80 % or lower, so that a figure that swings around 85
is one alert and not many. Input: ResourceUsage memory, per cent, every 5 s, and the open alert of the same subject.
Withdrawn: as soon as a reading is at 80 or lower. Why 80: five points are more than the garbage collector''s swing.
Noise: none of its own, it can only keep what another rule opened. Runbook: docs/runbooks/memory.md', 'rule "memory alert stays until 80 percent"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 80, usagePercent <= 85, $s : subject)
    Alert(alertType == "memory_usage", subject == $s, state != AlertState.PENDING)
then
    insertLogical(Finding.of("memory_usage", $u)
        .warning("memory still at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(80)
        .quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end');



INSERT INTO public.rule_file VALUES ('51bcd9e6cd6b', 'routing/log.drl', 'package rules;

import io.tocsin.model.*;
import java.util.List;
import static io.tocsin.model.Rules.*;

/** The log receives every alert. Input: Alert past its hold. Withdrawn: with the end of the alert. Why all: the log
 *  disturbs no one. Noise: none. Runbook: docs/runbooks/log.md */
rule "every alert goes to the log"
when
    $a : Alert(state != AlertState.PENDING)
then
    insertLogical(new Route($a.id(), "log"));
end
');
INSERT INTO public.rule_file VALUES ('51bcd9e6cd6b', 'threshold/external.drl', 'package rules;

import io.tocsin.model.*;
import java.util.List;
import static io.tocsin.model.Rules.*;

/** Another system raised an alert, which is notified and escalated here like any other. Input: ExternalAlert
 *  (system_alert), at any time. Withdrawn: when the sender reports that it has ended. Without that, a person resolves
 *  it, or it ends after stale_after without news. Why its own type: an alert of the same type and subject is the same one.
 *  A message without a node is about the node in context.failed_node, if it has one, and otherwise about the cluster.
 *  Noise: everything the sender does not suppress; an alert without severity counts as a warning.
 *  Runbook: docs/runbooks/external.md */
rule "another system raises an alert"
when
    $e : ExternalAlert(alertType not in ("checkin", "query_server_failed", "query_failed", "query_empty"))
then
    insertLogical(Finding.of($e.alertType(), $e)
        .severity(given($e.severity(), Severity.WARNING), given($e.message(), $e.alertType()))
        .context($e.context())
        .runbook("docs/runbooks/external.md"));
end
');
INSERT INTO public.rule_file VALUES ('51bcd9e6cd6b', 'threshold/memory.drl', 'package rules;

import io.tocsin.model.*;
import java.util.List;
import static io.tocsin.model.Rules.*;

/** Memory in use above 85 % of what the node has. Input: ResourceUsage memory, per cent, every 5 s.
 *  Withdrawn: as soon as a reading is at 85 or lower, unless the hysteresis below still holds.
 *  Why 85: up to there the page cache still gives way; above it the kernel begins to reclaim at the cost of latency.
 *  Noise: batch jobs that fill the heap for under 30 s; hence the hold. Runbook: docs/runbooks/memory.md */
rule "memory is above 85 percent"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 87)
then
    insertLogical(Finding.of("memory_usage", $u)
        .warning("memory at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(85)
        .holdFor("30s").quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end

/** Memory is nearly exhausted. Input: ResourceUsage memory, per cent, every 5 s. Withdrawn: as soon as a reading is
 *  below 95. Why 95: the kernel keeps the rest for itself; the next large allocation kills a process. Why 30 s: six
 *  readings agree, and a person is notified within a minute. Noise: a node sized so that a cache owns all memory; give
 *  such a node its own label and rule. Runbook: docs/runbooks/memory.md */
rule "memory is at 95 percent or more"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent >= 95)
then
    insertLogical(Finding.of("memory_usage", $u)
        .critical("memory at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(95)
        .holdFor("30s").quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end

/** Hysteresis: an alert that is open stays until memory is at 80 % or lower, so that a figure that swings around 85
 *  is one alert and not many. Input: ResourceUsage memory, per cent, every 5 s, and the open alert of the same subject.
 *  Withdrawn: as soon as a reading is at 80 or lower. Why 80: five points are more than the garbage collector''s swing.
 *  Noise: none of its own, it can only keep what another rule opened. Runbook: docs/runbooks/memory.md */
rule "memory alert stays until 80 percent"
when
    $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 80, usagePercent <= 85, $s : subject)
    Alert(alertType == "memory_usage", subject == $s, state != AlertState.PENDING)
then
    insertLogical(Finding.of("memory_usage", $u)
        .warning("memory still at " + fig($u.usagePercent()) + " %")
        .value($u.usagePercent()).max(80)
        .quietFor("15s")
        .runbook("docs/runbooks/memory.md"));
end
');



INSERT INTO public.rule_set VALUES ('d6247e71d00f', 1798519766893000);
INSERT INTO public.rule_set VALUES ('51bcd9e6cd6b', 1798519776585000);



INSERT INTO public.schema_history VALUES (1, '1', 'store', 'SQL', 'V1__store.sql', 80674569, 'postgres', '2026-12-29 04:49:02.760635', 405, true);
INSERT INTO public.schema_history VALUES (2, '2', 'rules and mutes', 'SQL', 'V2__rules_and_mutes.sql', -1042371928, 'postgres', '2026-12-29 04:49:03.469659', 83, true);
INSERT INTO public.schema_history VALUES (3, '3', 'holders', 'SQL', 'V3__holders.sql', 1029349639, 'postgres', '2026-12-29 04:49:03.714786', 98, true);
INSERT INTO public.schema_history VALUES (4, '4', 'audit', 'SQL', 'V4__audit.sql', -1509969689, 'postgres', '2026-12-29 04:49:03.981616', 153, true);
INSERT INTO public.schema_history VALUES (5, '5', 'diagnostics', 'SQL', 'V5__diagnostics.sql', 138242352, 'postgres', '2026-12-29 04:49:04.353852', 182, true);
INSERT INTO public.schema_history VALUES (6, '6', 'routed', 'SQL', 'V6__routed.sql', -680835095, 'postgres', '2026-12-29 04:49:04.636289', 54, true);
INSERT INTO public.schema_history VALUES (7, '7', 'urgency', 'SQL', 'V7__urgency.sql', 1588852074, 'postgres', '2026-12-29 04:49:04.824143', 58, true);
INSERT INTO public.schema_history VALUES (8, '8', 'rule files', 'SQL', 'V8__rule_files.sql', 1781739369, 'postgres', '2026-12-29 04:49:05.074615', 110, true);
INSERT INTO public.schema_history VALUES (9, '9', 'packed alerts', 'SQL', 'V9__packed_alerts.sql', 277761736, 'postgres', '2026-12-29 04:49:05.290753', 111, true);
INSERT INTO public.schema_history VALUES (10, '10', 'silence', 'SQL', 'V10__silence.sql', -807841518, 'postgres', '2026-12-29 04:49:05.716491', 154, true);
INSERT INTO public.schema_history VALUES (11, '11', 'checkin', 'SQL', 'V11__checkin.sql', 687625658, 'postgres', '2026-12-29 04:49:06.118903', 60, true);
INSERT INTO public.schema_history VALUES (12, '12', 'takeover', 'SQL', 'V12__takeover.sql', -473962686, 'postgres', '2026-12-29 04:49:06.553038', 95, true);
INSERT INTO public.schema_history VALUES (13, '13', 'used link', 'SQL', 'V13__used_link.sql', 2024132393, 'postgres', '2026-12-29 04:49:06.848083', 140, true);
INSERT INTO public.schema_history VALUES (14, '14', 'life floor', 'SQL', 'V14__life_floor.sql', 623289311, 'postgres', '2026-12-29 04:49:07.254055', 239, true);
INSERT INTO public.schema_history VALUES (15, '15', 'reason', 'SQL', 'V15__reason.sql', 1423629471, 'postgres', '2026-12-29 04:49:07.897132', 262, true);
INSERT INTO public.schema_history VALUES (16, '16', 'service incident', 'SQL', 'V16__service_incident.sql', -1765568165, 'postgres', '2026-12-29 04:49:08.358058', 146, true);
INSERT INTO public.schema_history VALUES (17, '17', 'oncall', 'SQL', 'V17__oncall.sql', -177961584, 'postgres', '2026-12-29 04:49:08.709719', 119, true);
INSERT INTO public.schema_history VALUES (18, '18', 'normal and unreported', 'SQL', 'V18__normal_and_unreported.sql', -1400547668, 'postgres', '2026-12-29 04:49:08.961401', 229, true);
INSERT INTO public.schema_history VALUES (19, '19', 'scrape job', 'SQL', 'V19__scrape_job.sql', -1461838059, 'postgres', '2026-12-29 04:49:09.383641', 40, true);
INSERT INTO public.schema_history VALUES (20, '20', 'push', 'SQL', 'V20__push.sql', 1284716220, 'postgres', '2026-12-29 04:49:09.506664', 44, true);
INSERT INTO public.schema_history VALUES (21, '21', 'phone log', 'SQL', 'V21__phone_log.sql', 697861377, 'postgres', '2026-12-29 04:49:09.696725', 29, true);
INSERT INTO public.schema_history VALUES (22, '22', 'node labels', 'SQL', 'V22__node_labels.sql', -1543254349, 'postgres', '2026-12-29 04:49:09.868669', 34, true);
INSERT INTO public.schema_history VALUES (23, '23', 'document', 'SQL', 'V23__document.sql', -866456939, 'postgres', '2026-12-29 04:49:09.978048', 29, true);
INSERT INTO public.schema_history VALUES (24, '24', 'series state', 'SQL', 'V24__series_state.sql', -994180533, 'postgres', '2026-12-29 04:49:10.126042', 69, true);
INSERT INTO public.schema_history VALUES (25, '25', 'note', 'SQL', 'V25__note.sql', 1602328548, 'postgres', '2026-12-29 04:49:10.287954', 56, true);
INSERT INTO public.schema_history VALUES (26, '26', 'reports', 'SQL', 'V26__reports.sql', 1556196904, 'postgres', '2026-12-29 04:49:10.482057', 154, true);






INSERT INTO public.sender VALUES ('log', 1, '127.0.0.1:17021#c1f901a17f58', 1);









INSERT INTO public.silence VALUES ('d347cb9f-391d-4579-a8be-6cf17427ab11', 'node="web-1"', 1798519781229000, 1798548581229000, 'bob', 'new kernel', 1798519781229000);



INSERT INTO public.source VALUES ('default', 'tocsin-1', 'tocsin-1', NULL, 1798519763790000, 0, 60000, NULL);
INSERT INTO public.source VALUES ('tocsin', '127.0.0.1:17021', '127.0.0.1:17021', NULL, 1798519763987000, 0, 86400000, '{"series":{}}');
INSERT INTO public.source VALUES ('default', 'db-1', 'db-1', NULL, 1798519764440000, 0, 3600000, NULL);
INSERT INTO public.source VALUES ('default', 'web-1', 'web-1', NULL, 1798519767570000, 0, 3600000, NULL);






INSERT INTO public.transition VALUES ('6dc680feda26-1', 1, 0, 'fired', 1798519766762000, 'reading', 'lags', NULL, NULL, 'none');
INSERT INTO public.transition VALUES ('2a4529334ae2-1', 1, 0, 'fired', 1798519767634000, 'reading', 'lags', NULL, NULL, 'none');
INSERT INTO public.transition VALUES ('6dc680feda26-1', 2, 0, 'acknowledged', 1798519779423000, 'command', 'ann: on it', 'ann', NULL, 'none');
INSERT INTO public.transition VALUES ('2a4529334ae2-1', 2, 0, 'routed', 1798519781390000, 'command', 'silenced by bob until 2026-12-29T12:49:41Z: new kernel', NULL, NULL, 'none');






ALTER TABLE ONLY public.alert
    ADD CONSTRAINT alert_pkey PRIMARY KEY (id);



ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);



ALTER TABLE ONLY public.checkin
    ADD CONSTRAINT checkin_pkey PRIMARY KEY (name);



ALTER TABLE ONLY public.diagnostic
    ADD CONSTRAINT diagnostic_pkey PRIMARY KEY (cluster, epoch, seq);



ALTER TABLE ONLY public.document
    ADD CONSTRAINT document_pkey PRIMARY KEY (kind, name);



ALTER TABLE ONLY public.duty
    ADD CONSTRAINT duty_pkey PRIMARY KEY (rota, starts_at);



ALTER TABLE ONLY public.holder
    ADD CONSTRAINT holder_pkey PRIMARY KEY (name);



ALTER TABLE ONLY public.life
    ADD CONSTRAINT life_pkey PRIMARY KEY (cluster, alert_type, subject);



ALTER TABLE ONLY public.message
    ADD CONSTRAINT message_pkey PRIMARY KEY (id);



ALTER TABLE ONLY public.note
    ADD CONSTRAINT note_pkey PRIMARY KEY (id);



ALTER TABLE ONLY public.notification
    ADD CONSTRAINT notification_pkey PRIMARY KEY (alert_id, receiver, revision);



ALTER TABLE ONLY public.oncall
    ADD CONSTRAINT oncall_pkey PRIMARY KEY (name);



ALTER TABLE ONLY public.owner
    ADD CONSTRAINT owner_pkey PRIMARY KEY (cluster);



ALTER TABLE ONLY public.phone_log
    ADD CONSTRAINT phone_log_pkey PRIMARY KEY (name);



ALTER TABLE ONLY public.push
    ADD CONSTRAINT push_pkey PRIMARY KEY (name);



ALTER TABLE ONLY public.rule_file
    ADD CONSTRAINT rule_file_pkey PRIMARY KEY (hash, name);



ALTER TABLE ONLY public.rule
    ADD CONSTRAINT rule_pkey PRIMARY KEY (hash, name);



ALTER TABLE ONLY public.rule_set
    ADD CONSTRAINT rule_set_pkey PRIMARY KEY (hash);



ALTER TABLE ONLY public.schema_history
    ADD CONSTRAINT schema_history_pk PRIMARY KEY (installed_rank);



ALTER TABLE ONLY public.scrape_job
    ADD CONSTRAINT scrape_job_pkey PRIMARY KEY (name);



ALTER TABLE ONLY public.sender
    ADD CONSTRAINT sender_pkey PRIMARY KEY (receiver);



ALTER TABLE ONLY public.series_state
    ADD CONSTRAINT series_state_pkey PRIMARY KEY (cluster, block);



ALTER TABLE ONLY public.service_incident
    ADD CONSTRAINT service_incident_pkey PRIMARY KEY (id);



ALTER TABLE ONLY public.silence
    ADD CONSTRAINT silence_pkey PRIMARY KEY (id);



ALTER TABLE ONLY public.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (cluster, name);



ALTER TABLE ONLY public.takeover
    ADD CONSTRAINT takeover_pkey PRIMARY KEY (id);



ALTER TABLE ONLY public.transition
    ADD CONSTRAINT transition_pkey PRIMARY KEY (alert_id, revision, seq);



ALTER TABLE ONLY public.used_link
    ADD CONSTRAINT used_link_pkey PRIMARY KEY (link);



CREATE INDEX alert_by_cluster ON public.alert USING btree (cluster, state);



CREATE INDEX alert_by_end ON public.alert USING btree (resolved_at, id);



CREATE INDEX alert_by_firing ON public.alert USING btree (fired_at) WHERE (fired_at IS NOT NULL);



CREATE INDEX alert_by_state ON public.alert USING btree (state, began_at, id);



CREATE INDEX alert_by_subject ON public.alert USING btree (subject, alert_type, began_at);



CREATE INDEX alert_muted ON public.alert USING btree (cluster) WHERE (muted = 1);



CREATE INDEX alert_newest ON public.alert USING btree (began_at, id);



CREATE INDEX alert_unreported ON public.alert USING btree (cluster) WHERE (unreported = 1);



CREATE INDEX audit_by_action ON public.audit USING btree (action, at, id);



CREATE INDEX audit_by_actor ON public.audit USING btree (actor, at, id);



CREATE INDEX audit_newest ON public.audit USING btree (at, id);



CREATE INDEX diagnostic_by_alert ON public.diagnostic USING btree (alert_id, at, epoch, seq) WHERE (alert_id IS NOT NULL);



CREATE INDEX diagnostic_by_node ON public.diagnostic USING btree (node, at, epoch, seq) WHERE (node IS NOT NULL);



CREATE INDEX diagnostic_by_type ON public.diagnostic USING btree (cluster, type, at, epoch, seq);



CREATE INDEX diagnostic_newest ON public.diagnostic USING btree (at, epoch, seq);



CREATE INDEX duty_by_end ON public.duty USING btree (ends_at);



CREATE INDEX life_by_number ON public.life USING btree (cluster, lives);



CREATE INDEX message_by_time ON public.message USING btree (at, receiver, outcome);



CREATE INDEX note_by_alert ON public.note USING btree (alert_id, at);



CREATE INDEX note_by_key ON public.note USING btree (cluster, alert_type, subject);



CREATE INDEX note_newest ON public.note USING btree (at, id);



CREATE INDEX notification_superseded ON public.notification USING btree (receiver) WHERE ((state = 'pending'::text) AND (superseded_by IS NOT NULL));



CREATE INDEX notification_waiting ON public.notification USING btree (receiver, urgency, next_attempt_at, alert_id, revision, created_at) WHERE ((state = 'pending'::text) AND (superseded_by IS NULL));



CREATE INDEX schema_history_s_idx ON public.schema_history USING btree (success);



CREATE INDEX service_incident_by_age ON public.service_incident USING btree (opened_at);



CREATE INDEX silence_by_end ON public.silence USING btree (ends_at);



CREATE INDEX takeover_by_end ON public.takeover USING btree (ends_at);



CREATE INDEX used_link_by_expiry ON public.used_link USING btree (expires_at);



ALTER TABLE ONLY public.rule_file
    ADD CONSTRAINT rule_file_hash_fkey FOREIGN KEY (hash) REFERENCES public.rule_set(hash) ON DELETE CASCADE;



ALTER TABLE ONLY public.rule
    ADD CONSTRAINT rule_hash_fkey FOREIGN KEY (hash) REFERENCES public.rule_set(hash) ON DELETE CASCADE;



ALTER TABLE ONLY public.transition
    ADD CONSTRAINT transition_alert_id_fkey FOREIGN KEY (alert_id) REFERENCES public.alert(id) ON DELETE CASCADE;




