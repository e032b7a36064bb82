package io.tocsin.oncall;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads {@code holidays}, the dates that rotas, routing tables and maintenance windows treat as public holidays. */
final class HolidaysReader {
    private static final String KEY = "holidays";

    @Limit("dates in `holidays`")
    private static final int MAX_DATES = 1000;

    private HolidaysReader() {}

    /** The valid dates; the others are reported to the section. */
    static Set<LocalDate> read(ConfigSection root) {
        List<String> texts = root.list(KEY);
        if (texts.size() > MAX_DATES) {
            root.problem(KEY, "has " + texts.size() + " dates; at most " + MAX_DATES + " are allowed");
            return Set.of();
        }
        return texts.stream()
                .map(text -> root.parsed(KEY, text, HolidaysReader::date))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private static LocalDate date(String text) {
        try {
            if (text.length() == "2026-12-25".length()) {
                return LocalDate.parse(text);
            }
            throw new DateTimeException("its year has not four digits");
        } catch (DateTimeException invalid) {
            throw new IllegalArgumentException(
                    Text.quoted(text, 40) + " is not a date; write each day with its year, such as 2026-12-25",
                    invalid);
        }
    }
}
