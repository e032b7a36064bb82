package io.tocsin.evaluate.engine;

import java.io.Serializable;
import java.math.BigInteger;

/**
 * A sum of finite numbers without any rounding: a whole number times a power of two. Subtracting what was added therefore
 * leaves exactly what was there before. {@code BigDecimal} could do the same, but takes microseconds to convert a number.
 */
public final class ExactSum implements Serializable {
    private static final long serialVersionUID = 1;

    /** Bits after the point in the mantissa of a {@code double}. */
    private static final int FRACTION_BITS = 52;

    /** Bits of a quotient that are computed before it is rounded to a {@code double}. */
    private static final int QUOTIENT_BITS = 66;

    private BigInteger mantissa = BigInteger.ZERO;
    private int exponent;

    /** Adds a finite number raised to a power, or subtracts it if {@code sign} is -1. */
    public void add(double value, int power, int sign) {
        if (value != 0) {
            int scale = Math.getExponent(value) - FRACTION_BITS;
            BigInteger term =
                    BigInteger.valueOf((long) Math.scalb(value, -scale)).pow(power);
            add(sign < 0 ? term.negate() : term, scale * power);
        }
    }

    private void add(BigInteger term, int scale) {
        if (mantissa.signum() == 0) {
            mantissa = term;
            exponent = scale;
        } else {
            int least = Math.min(exponent, scale);
            mantissa = mantissa.shiftLeft(exponent - least).add(term.shiftLeft(scale - least));
            exponent = least;
        }
    }

    /** The nearest {@code double} to the sum divided by a positive number; infinite if that is too large. */
    public double dividedBy(long divisor) {
        if (mantissa.signum() == 0) {
            return 0;
        }
        BigInteger by = BigInteger.valueOf(divisor);
        int shift = QUOTIENT_BITS + by.bitLength() - mantissa.bitLength();
        BigInteger[] quotient = shift >= 0
                ? mantissa.abs().shiftLeft(shift).divideAndRemainder(by)
                : mantissa.abs().divideAndRemainder(by.shiftLeft(-shift));
        // the last bit stands for the remainder, so that what is just above one half is rounded up
        BigInteger bits = quotient[1].signum() == 0 ? quotient[0] : quotient[0].setBit(0);
        return mantissa.signum() * rounded(bits, exponent - shift);
    }

    /** Rounds once, to the even neighbour if both are as near. The smallest numbers have fewer bits than the others. */
    private static double rounded(BigInteger bits, int scale) {
        int dropped = Math.max(bits.bitLength() - FRACTION_BITS - 1, Double.MIN_EXPONENT - FRACTION_BITS - scale);
        long kept = bits.shiftRight(dropped).longValue();
        boolean up = bits.testBit(dropped - 1) && (bits.getLowestSetBit() < dropped - 1 || kept % 2 == 1);
        return Math.scalb((double) (up ? kept + 1 : kept), scale + dropped);
    }

    /** The variance of {@code count} numbers, at least one, from their sum and the sum of their squares. */
    static double variance(ExactSum sum, ExactSum squares, long count) {
        ExactSum spread = new ExactSum();
        spread.add(squares.mantissa.multiply(BigInteger.valueOf(count)), squares.exponent);
        spread.add(sum.mantissa.pow(2).negate(), 2 * sum.exponent);
        return spread.dividedBy(count * count);
    }
}
