package io.tocsin.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.json.JsonBinder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the JSON of recordings, which other releases read and write too. */
class RecordedJsonTest {
    @Test
    void headerKeepsItsText() {
        String text = """
                {"recording":"2026-03-01T10:00:00.120Z","number":2,"rule_hash":"h","default_ttl_ms":60000,\
                "stale_after_ms":300000,"max_series":1000,"timing_window_ms":5000,"receivers":["mail","slack"],\
                "clusters":[{"cluster":"east","nodes":["b","a"],"quorum":2}],"zone":"Europe/Berlin",\
                "transient_nodes":[{"node":"pod-*","labels":{"kind":"pod"},"after_ms":90000}],\
                "oncall":{"holidays":["2026-01-01","2026-12-25"],"ack_for_ms":3600000,\
                "default_routes":{"chat":{"warnings":true},"pager":{"hours":"22:00-07:00","zone":"UTC",\
                "pass_unknown_impact":true,"warnings":false}},"zones":{"rules":"UTC","readers":"Europe/Berlin",\
                "unified":false},"routed_like":{"db":"slack"},"people":{"ann":[{"receiver":"ann/push","after_ms":0},\
                {"receiver":"ann/call","after_ms":300000,"min_severity":"CRITICAL","every_ms":600000}]},\
                "quiet_hours":{"ann":{"hours":"23:00-06:00","zone":"Asia/Tokyo"}},"rotas":[{"name":"db",\
                "zone":"Europe/Berlin","layers":[{"length_s":604800,"by_turns":true,"people":["bob","ann"],\
                "first":"2026-01-05T09:00","begins":false,"hours":[]},{"months":1,"week":2,"day":"MONDAY",\
                "since":"2026-03-01T10:00:00Z","running":["ann"],"next":0,"by_turns":true,"people":["ann"],\
                "first":"2026-01-12T09:00","begins":true,"hours":[{"days":["MONDAY","FRIDAY"],"from":"09:00",\
                "to":"17:30"},{"days":[],"from":"08:00","to":"12:00","holiday":true}]}],"former":{"name":"db",\
                "zone":"UTC","layers":[{"months":3,"week":0,"day":null,"by_turns":false,"people":["cy"],\
                "first":"2026-01-01T00:00","begins":false,"hours":[]}]},"changed_at":"2026-03-02T10:00:00Z"}]}}""";

        assertThat(RecordingHeader.read(text).write()).isEqualTo(text);
    }

    @Test
    void settingsKeepTheirText() {
        String text = """
                {"rule_hash":"h","rule_files":{"a.drl":"x","b.drl":"y"},"silences":{"added":[{"id":"s",\
                "matchers":[{"name":"team","value":"db","regex":false,"equal":true},{"name":"node","value":"db-.*",\
                "regex":true,"equal":false}],"starts_at":"2026-03-01T10:00:00Z","ends_at":"2026-03-04T10:00:00Z",\
                "created_by":"ann","comment":"work","updated_at":"2026-03-03T10:00:00Z",\
                "created_at":"2026-03-02T10:00:00Z","account":{"matchers":[{"name":"team","value":"db","regex":false,\
                "equal":true}]}}],"removed":[],"windows":[{"name":"w","days":["TUESDAY","SUNDAY"],"holidays":null,\
                "from":"01:00","to":"02:00","zone":"UTC","matchers":[{"name":"team","value":"db","regex":false,\
                "equal":true}],"comment":"patches"}]},"recipients":{"receivers":["ann/call","ann/push"],\
                "oncall":{"holidays":[],"ack_for_ms":null,"default_routes":{},"zones":null,"routed_like":{},"people":{},\
                "quiet_hours":{},"rotas":[]},"overrides":[{"id":"o","rota":"db","person":"ann",\
                "starts_at":"2026-03-02T10:00:00Z","ends_at":"2026-03-03T10:00:00Z","created_by":"bob",\
                "updated_at":"2026-03-01T10:00:00Z"}],"absences":[{"id":"x","person":"ann",\
                "starts_at":"2026-03-01T10:00:00Z","ends_at":"2026-03-02T10:00:00Z","created_by":"bob"}],\
                "failing":{"ann":{"contacts":[{"receiver":"ann/push","after_ms":0}],"no_device":[true]}}},\
                "outputs":"{}"}""";

        assertThat(new SettingsCodec().write(new SettingsCodec().read(text))).isEqualTo(text);
    }

    @Test
    void snapshotKeepsItsText() {
        String text = """
                {"epoch":3,"open":[],"muted":[],"recovered":[],"unreported":[],"interrupted":[],\
                "changes":[{"alert_id":"a","alert_type":"new_kernel","node":"n","at":"2026-03-01T10:00:00Z",\
                "message":"new"}],"readings":[],"lives":[["disk","n:/",4]],"life_floor":2,"sources":[{"node":"n",\
                "check":"c","last_seen":"2026-03-01T10:00:00.120Z","silent":true,"ttl_ms":60000,"transience":1,\
                "labels":null}],"fired":[["disk","n:/","n","2026-03-01T10:00:00Z","critical","2026-03-02T10:00:00Z"],\
                ["cpu","n",null,"2026-03-01T10:00:00Z",null,null]],"texts":{"rule":"text"}}""";

        ClusterSnapshotJson json = JsonBinder.decode(text, ClusterSnapshotJson.class);
        RecordingEntry.Opened opened = new RecordingEntry.Opened(
                0, Instant.EPOCH, "c", "h", json.snapshot("c", Map.of()), true, json.texts(), null);
        assertThat(JsonBinder.encode(ClusterSnapshotJson.of(opened))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                {"quarantined":{"a":"fails","b":"loops"},"whole":true,"started_at":"2026-03-01T10:00:00Z",\
                "expiry":false,"sources":[["n",1,null,3,true,4,false,{"a":"1","b":"2"}]],"alerts":[]}""", """
                {"quarantined":{},"whole":false}"""})
    void detailKeepsItsText(String text) {
        RecordingEntry.Detail detail = JsonBinder.decode(text, DetailJson.class).detail(null, List.of());
        assertThat(JsonBinder.encode(DetailJson.of(detail))).isEqualTo(text);
    }
}
