-- What the detail of a row says, as fields in JSON; empty if there are none. Earlier releases leave it null, and only then is the
-- sentence itself read.
ALTER TABLE transition ADD COLUMN circumstances TEXT;
ALTER TABLE notification ADD COLUMN circumstances TEXT;
