-- A silence can be edited, so updated_at no longer tells when it was made. One that was ended by hand keeps who did so, and the times
-- that it had until then. Earlier releases leave all four empty.
ALTER TABLE silence ADD COLUMN created_at BIGINT;
ALTER TABLE silence ADD COLUMN expired_by TEXT;
ALTER TABLE silence ADD COLUMN planned_starts_at BIGINT;
ALTER TABLE silence ADD COLUMN planned_ends_at BIGINT;
