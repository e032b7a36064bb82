package io.tocsin.silence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.labels.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the matchers of an account make of silences. */
class AccountScopeTest {
    private static List<LabelMatcher> matchers(String text) {
        return Stream.of(text.split(" ")).map(LabelMatcher::parse).toList();
    }

    private static AccountScope scope(String text) {
        return AccountScope.of(
                "ann",
                Stream.of(text.split(" or ")).map(AccountScopeTest::matchers).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            team=web                     ; node=n1          ; node=n1 team=web
            team=web                     ; team=web node=n1 ; node=n1 team=web
            team=web                     ; team=~web|db     ; team=~web|db team=web
            team=~web-.*                 ; node=n1          ; node=n1 team=~web-.*
            team=web or team=db.eu       ; node=n1          ; node=n1 team=~web|db\\.eu
            team=web env=prod or team=db ; team=db          ; team=db
            team=web env=prod or team=db ; team=web         ; team=web env=prod
            """)
    void silenceGetsTheMatchersAndColleaguesMayEndIt(String account, String asked, String expected) {
        AccountScope scope = scope(account);
        List<LabelMatcher> all = AccountScope.together(matchers(asked), scope.forSilence(matchers(asked)));
        assertThat(all).isEqualTo(matchers(expected));
        assertThat(scope.allowsSilence(all, "bob")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            team=web                     ; team=db    ; and a silence of team="db" does not
            team=web                     ; team!=web  ; ann may change only what matches team="web"
            team=web                     ; team=~db.* ; ann may change only what matches team="web"
            team=~web-.*                 ; team=db    ; ann may change only what matches team=~"web-.*"
            team=web env=prod or team=db ; node=n1    ; add the matchers of one of these
            """)
    void silenceOutsideIsRefusedAndOnlyItsCreatorMayEndOne(String account, String asked, String error) {
        AccountScope scope = scope(account);
        assertThatThrownBy(() -> scope.forSilence(matchers(asked))).hasMessageContaining(error);
        assertThat(scope.allowsSilence(matchers(asked), "bob")).isFalse();
        assertThat(scope.allowsSilence(matchers(asked), "ann")).isTrue();
    }

    @Test
    void joinedValuesStayPlainTexts() {
        AccountScope scope = scope("team=a.b or team=c|d");
        assertThat(Stream.of("a.b", "c|d", "axb", "c").filter(team -> scope.allows(Map.of("team", team))))
                .containsExactly("a.b", "c|d");
    }
}
