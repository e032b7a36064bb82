-- The past alerts of one node are listed without reading those of the others.
CREATE INDEX alert_by_node ON alert (node, began_at, id) WHERE node IS NOT NULL;
