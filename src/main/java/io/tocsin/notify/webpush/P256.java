package io.tocsin.notify.webpush;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.EllipticCurve;

/** Keys on the curve P-256, and the forms in which Web Push writes them. */
final class P256 {
    private static final int NUMBER_BYTES = 32;
    private static final int POINT_BYTES = 1 + 2 * NUMBER_BYTES;
    private static final byte UNCOMPRESSED = 4;
    private static final ECParameterSpec CURVE = curve();

    private P256() {}

    private static ECParameterSpec curve() {
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec("secp256r1"));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException missing) {
            throw unsupported(missing);
        }
    }

    /** The failure of a Java runtime that lacks an algorithm of Web Push. */
    static IllegalStateException unsupported(GeneralSecurityException cause) {
        return new IllegalStateException("Web Push needs a Java runtime with the module jdk.crypto.ec", cause);
    }

    static KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(CURVE);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw unsupported(missing);
        }
    }

    /**
     * The key of an uncompressed point.
     *
     * @throws IllegalArgumentException if it is no point on the curve, which RFC 8291, section 7, demands to check
     */
    static PublicKey publicKey(byte[] point) {
        if (point.length != POINT_BYTES || point[0] != UNCOMPRESSED) {
            throw new IllegalArgumentException("not an uncompressed point");
        }
        BigInteger x = new BigInteger(1, point, 1, NUMBER_BYTES);
        BigInteger y = new BigInteger(1, point, 1 + NUMBER_BYTES, NUMBER_BYTES);
        EllipticCurve curve = CURVE.getCurve();
        BigInteger prime = ((ECFieldFp) curve.getField()).getP();
        BigInteger square = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB());
        if (x.max(y).compareTo(prime) >= 0 || !y.pow(2).mod(prime).equals(square.mod(prime))) {
            throw new IllegalArgumentException("not on the curve");
        }
        try {
            return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(new ECPoint(x, y), CURVE));
        } catch (GeneralSecurityException missing) {
            throw unsupported(missing);
        }
    }

    /** The key of a number in network byte order. */
    static PrivateKey privateKey(byte[] number) {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(new BigInteger(1, number), CURVE));
        } catch (GeneralSecurityException missing) {
            throw unsupported(missing);
        }
    }

    /** The uncompressed point, 65 bytes. */
    static byte[] bytes(PublicKey key) {
        ECPoint point = ((ECPublicKey) key).getW();
        byte[] bytes = new byte[POINT_BYTES];
        bytes[0] = UNCOMPRESSED;
        write(point.getAffineX(), bytes, 1);
        write(point.getAffineY(), bytes, 1 + NUMBER_BYTES);
        return bytes;
    }

    /** The number, 32 bytes. */
    static byte[] bytes(PrivateKey key) {
        byte[] bytes = new byte[NUMBER_BYTES];
        write(((ECPrivateKey) key).getS(), bytes, 0);
        return bytes;
    }

    private static void write(BigInteger number, byte[] into, int at) {
        // without leading zeros, or with one more byte for the sign
        byte[] digits = number.toByteArray();
        int length = Math.min(digits.length, NUMBER_BYTES);
        System.arraycopy(digits, digits.length - length, into, at + NUMBER_BYTES - length, length);
    }
}
