-- The latest results of each probe. Days are counted from 1970 in UTC; this one is that of the newest result.
CREATE TABLE probe_recent (
    probe TEXT   NOT NULL PRIMARY KEY,
    day   BIGINT NOT NULL,
    state BYTEA  NOT NULL
);

-- The sums of its results by the hour. A row holds a whole day, as a row for each hour would take four times the space.
CREATE TABLE probe_day (
    probe TEXT   NOT NULL,
    day   BIGINT NOT NULL,
    state BYTEA  NOT NULL,
    PRIMARY KEY (probe, day)
);
CREATE INDEX probe_day_by_day ON probe_day (day);
