-- Documents that members share, of every kind that has no table of its own. A change is made only to the version that it was
-- worked out from.
CREATE TABLE document (
    kind     TEXT   NOT NULL,
    name     TEXT   NOT NULL,
    document TEXT   NOT NULL,
    version  BIGINT NOT NULL,
    PRIMARY KEY (kind, name)
);
