-- What reports need of an alert, so that they need not unpack it. The columns count only while summary_revision equals revision:
-- earlier versions write the row without them. Their rows are completed while the process runs.
ALTER TABLE alert ADD COLUMN summary_revision BIGINT;
-- The kind and the id of what suppresses the alert, or did at its end; null if nothing does.
ALTER TABLE alert ADD COLUMN suppression TEXT;
ALTER TABLE alert ADD COLUMN suppressed_by TEXT;
-- The first person who acknowledged it, resolved it, or silenced it after it had fired.
ALTER TABLE alert ADD COLUMN acted_by TEXT;
-- Names and values in turn, one a line; null for none.
ALTER TABLE alert ADD COLUMN labels TEXT;
CREATE INDEX alert_by_firing ON alert (fired_at) WHERE fired_at IS NOT NULL;

-- Messages that a service has accepted: one row for each SMS, call or post, however many notifications it stands for.
CREATE TABLE message (
    id       TEXT   NOT NULL PRIMARY KEY,
    at       BIGINT NOT NULL,
    receiver TEXT   NOT NULL,
    -- null: the receiver is not one person's
    person   TEXT,
    kind     TEXT   NOT NULL,
    outcome  TEXT   NOT NULL,
    -- the ids of its alerts, one a line
    alerts   TEXT,
    -- a row is replaced only by a later version
    version  BIGINT NOT NULL
);
CREATE INDEX message_by_time ON message (at, receiver, outcome);

-- Who has been on call. The row with an empty rota spans the time that is recorded.
CREATE TABLE duty (
    rota      TEXT   NOT NULL,
    starts_at BIGINT NOT NULL,
    ends_at   BIGINT NOT NULL,
    person    TEXT   NOT NULL,
    PRIMARY KEY (rota, starts_at)
);
CREATE INDEX duty_by_end ON duty (ends_at);
