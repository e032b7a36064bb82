package io.tocsin.evaluate.tables;

import io.tocsin.model.Text;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers as spreadsheets write them: with a decimal point or comma, and with digits in groups of three. */
public final class CsvNumber {
    private static final Pattern NUMBER =
            Pattern.compile("([+\\-\u2212]?)([\\d.,'\u2019 \u00a0\u202f]+)([eE][+-]?\\d{1,3})?");
    private static final Pattern PLAIN = Pattern.compile("\\d+(\\.\\d*)?|\\.\\d+");

    /** {@code 1234}, {@code 1,234}, {@code 1.234.567,8}: the first separator is that of the groups. */
    private static final Pattern GROUPS =
            Pattern.compile("(\\d{1,3})([.,'\u2019 \u00a0\u202f])(\\d{3}(?:\\2\\d{3})*)(?:(?!\\2)([.,])(\\d*))?");

    private CsvNumber() {}

    /**
     * The number with a decimal point and without groups; null if the text is no number.
     *
     * @param separator the separator of the file. Where it is a comma, numbers have decimal points; a spreadsheet uses another
     *     one where decimals may have commas
     * @throws IllegalArgumentException if it can be read in two ways, as {@code 1,234}
     */
    public static String plain(String text, char separator) {
        Matcher number = NUMBER.matcher(text);
        if (!number.matches()) {
            return null;
        }
        String digits = digits(number.group(2), separator == CsvReader.COMMA);
        String sign = number.group(1).equals("\u2212") ? "-" : number.group(1);
        return digits == null ? null : sign + digits + (number.group(3) == null ? "" : number.group(3));
    }

    /** {@code 92.5} for {@code 92.5 %}; any other text as it is. */
    static String withoutPercentSign(String text) {
        return text.replaceFirst("(?<=\\d)\\h*+%$", "");
    }

    /** Why a percentage cannot be the limit of a figure that probably runs from 0 to 1, as {@code what; hint}. */
    static String ambiguousPercentage(String cell, double percent) {
        String fraction = BigDecimal.valueOf(percent)
                .movePointLeft(2)
                .stripTrailingZeros()
                .toPlainString();
        return Text.quoted(cell, 60) + " may mean " + fraction + " or " + LimitDrl.number(percent) + "; write "
                + fraction + " if the figure runs from 0 to 1, and else leave out the %";
    }

    private static String digits(String text, boolean points) {
        Matcher groups = GROUPS.matcher(text);
        boolean grouped = groups.matches();
        if (PLAIN.matcher(text).matches() && (points || !grouped || text.startsWith("0"))) {
            return text;
        }
        if (grouped && !text.startsWith("0")) {
            String whole = text.substring(0, groups.end(3)).replaceAll("\\D", "");
            boolean decimal =
                    groups.group(4) == null && groups.group(3).length() == 3 && ".,".contains(groups.group(2));
            if (decimal) {
                String point = groups.group(1) + "." + groups.group(3);
                throw new IllegalArgumentException(
                        "\"" + text + "\" is " + whole + " or " + point + "; write " + whole + ", or " + point + "0");
            }
            return groups.group(5) == null || groups.group(5).isEmpty() ? whole : whole + "." + groups.group(5);
        }
        String point = text.replace(',', '.');
        return text.indexOf('.') < 0 && PLAIN.matcher(point).matches() ? point : null;
    }
}
