-- The trends, windows and totals of each cluster, in blocks of a few series. Only the owner of the cluster writes them.
CREATE TABLE series_state (
    cluster TEXT    NOT NULL,
    block   INTEGER NOT NULL,
    state   BYTEA   NOT NULL,
    PRIMARY KEY (cluster, block)
);

-- The epoch of the last claim by a version that saves these blocks. Earlier versions raise the epoch alone.
ALTER TABLE owner ADD COLUMN state_epoch BIGINT NOT NULL DEFAULT 0;
