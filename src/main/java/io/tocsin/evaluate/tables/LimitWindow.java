package io.tocsin.evaluate.tables;

/**
 * The column {@code window} of a limit table: {@code mean over 15m}.
 *
 * @param figure what is compared with the limit
 * @param over the period, in its shortest spelling
 */
public record LimitWindow(WindowFigure figure, String over) {
    /** A window never quite covers its period while its next reading is due. */
    private static final double COVERED = 0.9;

    /**
     * The share of the period that readings must cover, so that neither a start nor a gap raises an alert. It is 0 where a part of
     * the period proves that the limit is crossed.
     */
    double leastCoverage(LimitDirection direction) {
        boolean provenByAPart = switch (figure) {
            case MEAN, FAILURE_SHARE -> false;
            case MINIMUM -> direction.strict() == LimitDirection.MIN;
            case MAXIMUM, SUM, COUNT, INCREASE, RATE, CHANGES, FAILURES -> direction.strict() == LimitDirection.MAX;
        };
        return provenByAPart ? 0 : COVERED;
    }
}
