package io.tocsin.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws growth curves as SVG: a row for each, CPU time on the left and heap on the right, with evenly spaced points.
 */
final class Plot {
    private static final int WIDTH = 380;
    private static final int HEIGHT = 190;
    private static final int LEFT = 56;
    private static final int TOP = 34;
    private static final int RIGHT = 32;
    private static final int BOTTOM = 28;
    private static final int TICKS = 2;
    private static final String BACKGROUND = "#ffffff";
    private static final String TEXT = "#24292f";
    private static final String GRID = "#d0d7de";
    private static final String CPU_COLOUR = "#0550ae";
    private static final String HEAP_COLOUR = "#8250df";

    private final List<GrowthCurve> curves;

    Plot(List<GrowthCurve> curves) {
        this.curves = curves;
    }

    String svg() {
        StringBuilder svg = new StringBuilder();
        int width = 2 * WIDTH;
        int height = curves.size() * HEIGHT;
        svg.append(format(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" font-family=\"sans-serif\" font-size=\"11\" fill=\"%s\">%n",
                width, height, TEXT));
        svg.append(format(
                "<title>How costs grow</title>%n<rect width=\"%d\" height=\"%d\" fill=\"%s\"/>%n",
                width, height, BACKGROUND));
        for (int row = 0; row < curves.size(); row++) {
            GrowthCurve curve = curves.get(row);
            String name = curve.name().replace('_', ' ');
            svg.append(panel(curve, GrowthCurve.CPU, "CPU ns per reading, by " + name, 0, row * HEIGHT, CPU_COLOUR));
            if (curve.values(GrowthCurve.BYTES).stream().anyMatch(value -> !Double.isNaN(value))) {
                svg.append(panel(
                        curve, GrowthCurve.BYTES, "heap bytes of each, by " + name, WIDTH, row * HEIGHT, HEAP_COLOUR));
            }
        }
        return svg.append("</svg>\n").toString();
    }

    private static String panel(GrowthCurve curve, String figure, String title, int x, int y, String colour) {
        List<Double> values = curve.values(figure);
        double top = ceiling(values.stream()
                .filter(value -> !value.isNaN())
                .max(Double::compare)
                .orElse(1.0));
        StringBuilder svg = new StringBuilder(format("<g transform=\"translate(%d %d)\">%n", x, y));
        svg.append(text(LEFT, TOP - 14, "start", title));
        for (int tick = 0; tick <= TICKS; tick++) {
            double value = top * tick / TICKS;
            svg.append(
                    format("<path d=\"M%d %.1fH%d\" stroke=\"%s\"/>%n", LEFT, height(value, top), WIDTH - RIGHT, GRID));
            svg.append(text(LEFT - 6, height(value, top) + 4, "end", format("%,.0f", value)));
        }
        List<Integer> known = IntStream.range(0, values.size())
                .filter(i -> !values.get(i).isNaN())
                .boxed()
                .toList();
        svg.append(known.stream()
                .map(i -> format("%.1f,%.1f", across(i, values.size()), height(values.get(i), top)))
                .collect(Collectors.joining(
                        " ",
                        "<polyline fill=\"none\" stroke-width=\"2\" stroke=\"" + colour + "\" points=\"",
                        "\"/>\n")));
        for (int i : known) {
            svg.append(format(
                    "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\" fill=\"%s\"/>%n",
                    across(i, values.size()), height(values.get(i), top), colour));
        }
        List<Double> sizes = curve.values(curve.name());
        for (int i = 0; i < sizes.size(); i++) {
            svg.append(text(across(i, sizes.size()), HEIGHT - BOTTOM + 16, "middle", format("%,.0f", sizes.get(i))));
        }
        return svg.append("</g>\n").toString();
    }

    /** The next 1, 2 or 5 times a power of ten that is not below the value. */
    private static double ceiling(double value) {
        double power = Math.pow(10, Math.floor(Math.log10(value)));
        return IntStream.of(1, 2, 5, 10)
                .mapToDouble(times -> times * power)
                .filter(limit -> limit >= value)
                .findFirst()
                .orElse(10 * power);
    }

    private static double across(int point, int points) {
        int room = WIDTH - LEFT - RIGHT;
        return LEFT + (points == 1 ? room / 2.0 : (double) room * point / (points - 1));
    }

    private static double height(double value, double top) {
        return TOP + (HEIGHT - TOP - BOTTOM) * (1 - value / top);
    }

    private static String text(double x, double y, String anchor, String text) {
        return format("<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>%n", x, y, anchor, text);
    }

    private static String format(String form, Object... values) {
        return String.format(Locale.ROOT, form, values);
    }
}
