-- What people wrote about alerts. No reference to alert: a note outlives its alert, so that the next one of its key can show it.
CREATE TABLE note (
    id         TEXT   NOT NULL PRIMARY KEY,
    alert_id   TEXT   NOT NULL,
    cluster    TEXT   NOT NULL,
    alert_type TEXT   NOT NULL,
    subject    TEXT   NOT NULL,
    -- the number of the alert among those of its key
    life       BIGINT NOT NULL,
    at         BIGINT NOT NULL,
    author     TEXT   NOT NULL,
    -- real or noise; the newest of an alert counts
    verdict    TEXT,
    message    TEXT   NOT NULL
);
CREATE INDEX note_by_alert ON note (alert_id, at);
CREATE INDEX note_by_key ON note (cluster, alert_type, subject);
CREATE INDEX note_newest ON note (at, id);
