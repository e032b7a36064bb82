package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.tocsin.model.Wire;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;

/** The figures of a window or total that a row of a limit table can limit and a chart can show, the most telling first. */
public enum WindowFigure implements Wire {
    INCREASE("increase", Window::increase, Total::increase),
    RATE("rate", Window::rate, Total::rate),
    FAILURES("failures", Window::failures, Total::failures),
    FAILURE_SHARE("failureShare", Window::failureShare, Total::failureShare),
    CHANGES("changes", Window::changes, total -> Double.NaN),
    MEAN("mean", Window::mean, Total::mean),
    MINIMUM("minimum", Window::minimum, Total::minimum),
    MAXIMUM("maximum", Window::maximum, Total::maximum),
    SUM("sum", Window::sum, Total::sum),
    COUNT("count", Window::count, Total::count);

    /** Its name in DRL. */
    final String field;

    private final ToDoubleFunction<Window> ofWindow;
    private final ToDoubleFunction<Total> ofTotal;

    WindowFigure(String field, ToDoubleFunction<Window> ofWindow, ToDoubleFunction<Total> ofTotal) {
        this.field = field;
        this.ofWindow = ofWindow;
        this.ofTotal = ofTotal;
    }

    /** The first one that a pattern mentions; the mean if it mentions none. */
    public static WindowFigure judgedBy(WindowNeeds pattern) {
        return Arrays.stream(values())
                .filter(figure -> pattern.fields().contains(figure.field))
                .findFirst()
                .orElse(MEAN);
    }

    /** Its value in a fact; NaN if the fact has none. */
    public double of(Statistics fact) {
        return fact instanceof Window window ? ofWindow.applyAsDouble(window) : ofTotal.applyAsDouble((Total) fact);
    }
}
