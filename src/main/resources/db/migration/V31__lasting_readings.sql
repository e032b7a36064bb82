-- The newest reading of each series that has a long time to live, by the hash of its key. Only the owner of the cluster writes them.
CREATE TABLE lasting_reading (
    cluster  TEXT NOT NULL,
    series   TEXT NOT NULL,
    document TEXT NOT NULL,
    PRIMARY KEY (cluster, series)
);

-- The epoch of the last claim by a version that stores these readings. Earlier versions raise the epoch alone.
ALTER TABLE owner ADD COLUMN readings_epoch BIGINT NOT NULL DEFAULT 0;
