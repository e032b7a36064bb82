package io.tocsin.evaluate.exceptions;

import java.math.BigDecimal;
import java.math.MathContext;

/** Moves the clearing level of a limit when an exception sets another limit. Limit tables and rules in DRL share this decision. */
public final class ClearingLevel {
    private ClearingLevel() {}

    /**
     * The clearing level under another limit. It keeps its distance while that is at most half of the new limit, and its proportion
     * otherwise. So 16 with the level 8 gives 32 under a limit of 40, and 2 under a limit of 4. A level of -4 could never be reached.
     *
     * <p>The level stays on its side of the limit, whatever the signs are. Under a limit of zero it is zero.
     *
     * @param limit as written
     * @param clear as written; the limit itself if there is no hysteresis
     * @param inForce the limit that the exception sets
     */
    public static double under(double limit, double clear, double inForce) {
        if (inForce == limit) {
            return clear;
        }
        // in decimals, so that 0.3 less a distance of 0.1 is 0.2
        BigDecimal written = BigDecimal.valueOf(limit);
        BigDecimal other = BigDecimal.valueOf(inForce);
        BigDecimal distance = BigDecimal.valueOf(clear).subtract(written);
        if (distance.add(distance).abs().compareTo(other.abs()) > 0 && hasUsableProportion(limit, clear, inForce)) {
            distance = distance.multiply(other.abs()).divide(written.abs(), MathContext.DECIMAL64);
        }
        return other.add(distance).doubleValue();
    }

    /**
     * A limit of zero has no proportion. Nor may a level that is further from zero than its limit move out of reach: if a minimum of
     * 20 % that clears at 60 % is raised to 50 %, the proportion would be 150 %.
     */
    private static boolean hasUsableProportion(double limit, double clear, double inForce) {
        return Math.abs(inForce) < Math.abs(limit) || Math.abs(clear) < Math.abs(limit);
    }
}
