package io.tocsin.collect.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.collect.query.QueryAnswer.Result;
import io.tocsin.connect.SecretFilter;
import io.tocsin.fake.FakeQueryServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerParserTest {
    private static QueryAnswer parse(int status, String body) {
        byte[] bytes = body.getBytes(UTF_8);
        return new AnswerParser(4, List.of(), new SecretFilter(List.of("SECRETMARK")))
                .parse(status, bytes, bytes.length);
    }

    @Test
    void valuesAreTextsAndMayBeNoNumber() {
        String body = FakeQueryServer.vector("a=1 1.5e3", "NaN", "+Inf", "-Inf").body();
        assertThat(parse(200, body).results())
                .containsExactly(
                        new Result(Map.of("a", "1"), 1500.0),
                        new Result(Map.of(), Double.NaN),
                        new Result(Map.of(), Double.POSITIVE_INFINITY),
                        new Result(Map.of(), Double.NEGATIVE_INFINITY));
    }

    @Test
    void scalarIsOneResultWhateverTheOrderOfTheFields() {
        QueryAnswer answer = parse(200, """
                {"infos": ["a"], "warnings": null, "stats": {"a": [1]},
                 "data": {"result": [1.5, "42"], "resultType": "scalar"}, "status": "success"}""");
        assertThat(answer).isEqualTo(new QueryAnswer(List.of(new Result(Map.of(), 42.0)), List.of(), null));
    }

    @Test
    void histogramHasNoValue() {
        QueryAnswer answer = parse(200, """
                {"status": "success", "data": {"resultType": "vector",
                 "result": [{"metric": {}, "histogram": [1, {"count": "1", "sum": "2", "buckets": []}]}]}}""");
        assertThat(answer.results()).containsExactly(new Result(Map.of(), null));
    }

    @Test
    void onlyWarningsThatAreNotAboutTheExpressionMakeAnAnswerPartial() {
        var empty = FakeQueryServer.vector();
        assertThat(parse(200, empty.warning("PromQL warning: bad quantile").body()))
                .matches(answer -> !answer.mayBePartial());
        assertThat(parse(200, empty.warning("store is unreachable").body())).matches(QueryAnswer::mayBePartial);
    }

    @ParameterizedTest
    @CsvSource({"3 more warning annotations omitted", "1 more annotations omitted"})
    void warningThatCountsFurtherRemarksIsHarmless(String eleventh) {
        String warnings =
                "{\"warnings\": [" + "\"PromQL warning: bad quantile\", ".repeat(10) + "\"" + eleventh + "\"],";
        assertThat(parse(200, warnings + FakeQueryServer.vector().body().substring(1))
                        .partial())
                .isNull();
    }

    @Test
    void readingStopsAtTheFirstResultTooMany() {
        String endless = "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":["
                + "{\"metric\":{},\"value\":[1,\"1\"]},".repeat(5) + "this is never read";
        assertThatThrownBy(() -> parse(200, endless))
                .hasMessageContaining("more than 4 results, the limit result_limit");
    }

    @Test
    void noBeginningOfAnAnswerPassesForAWholeOne() {
        String whole = FakeQueryServer.vector("a=1 1", "a=2 2").warning("w").body();
        for (int length = 0; length < whole.length(); length++) {
            String part = whole.substring(0, length);
            assertThatThrownBy(() -> parse(200, part), part).isInstanceOf(QueryFailure.class);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | {"status":"error","errorType":"bad_data","error":"1:7: parse error"}   | true  | refuses it: 1:7: parse error
            422 | {"status":"error","errorType":"execution","error":"SECRETMARK\\nis bad"} | true  | refuses it: ***
            200 | {"status":"success","data":{"resultType":"matrix","result":[]}}        | true  | is a range vector
            200 | {"status":"success","data":{"resultType":"string","result":[1,"a"]}}   | true  | of the type string
            200 | {"status":"success","data":{"result":[1,"a"],"resultType":"string"}}   | true  | of the type string
            503 | {"status":"error","errorType":"timeout","error":"query timed out"}     | false | status 503: query timed out
            400 | parse error at line 1                                                  | false | status 400: parse error at line 1
            500 | <html>                                                                 | false | status 500, expected 200
            200 | <html>                                                                 | false | is url the address of such a server?
            200 | []                                                                     | false | is url the address of such a server?
            200 | {"status":"success"}                                                   | false | is url the address of such a server?
            200 | {"status":"success","data":{"resultType":"scalar","result":[1,"1,5"]}} | false | is url the address of such a server?
            """)
    void failureSaysWhy(int status, String body, boolean ofQuery, String why) {
        QueryFailure failure = catchThrowableOfType(QueryFailure.class, () -> parse(status, body));
        assertThat(failure).hasMessageContaining(why);
        assertThat(failure.isOfQuery()).isEqualTo(ofQuery);
    }
}
