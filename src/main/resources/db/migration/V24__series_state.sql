-- The trends, windows and totals of each cluster, in blocks of a few series. Only the owner of the cluster writes them.
CREATE TABLE series_state (
    cluster TEXT    NOT NULL,
    block   INTEGER NOT NULL,
    state   BYTEA   NOT NULL,
    PRIMARY KEY (cluster, block)
);
