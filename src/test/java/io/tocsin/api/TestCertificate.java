package io.tocsin.api;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.Certificate;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A self-signed certificate for 127.0.0.1 and its key, in two PEM files. */
public record TestCertificate(Path cert, Path key, Certificate certificate) {
    /** By algorithm and name: what this process has generated. */
    private static final Map<String, Generated> GENERATED = new ConcurrentHashMap<>();

    static {
        // Vert.x puts each key into a key store in memory, which hashes its password 10,000 times by default
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    }

    private record Generated(KeyPair keys, Certificate certificate) {}

    /** Writes the certificate of this name and its key to a folder; another name has another key. */
    public static TestCertificate make(Path folder, String name) throws IOException {
        return write(folder, name, "EC");
    }

    /** The same with an RSA key, which is the same for every name. */
    static TestCertificate makeRsa(Path folder, String name) throws IOException {
        return write(folder, name, "RSA");
    }

    private static TestCertificate write(Path folder, String name, String algorithm) throws IOException {
        Generated made = GENERATED.computeIfAbsent(algorithm + " " + name, any -> generate(name, algorithm));
        Path cert = folder.resolve(name + ".crt");
        Path key = folder.resolve(name + ".key");
        try {
            pem(cert, "CERTIFICATE", made.certificate().getEncoded());
        } catch (GeneralSecurityException fault) {
            throw new IllegalStateException(fault);
        }
        pem(key, "PRIVATE KEY", made.keys().getPrivate().getEncoded());
        return new TestCertificate(cert, key, made.certificate());
    }

    private static KeyPair ecKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    /** 2,048 bits from two known primes, as the search for random ones takes seconds. */
    private static KeyPair rsaKeys() throws GeneralSecurityException {
        BigInteger p = BigInteger.valueOf(3).shiftLeft(1022).add(BigInteger.valueOf(1037));
        BigInteger q = BigInteger.valueOf(7).shiftLeft(1021).add(BigInteger.valueOf(309));
        BigInteger modulus = p.multiply(q);
        BigInteger e = RSAKeyGenParameterSpec.F4;
        BigInteger belowP = p.subtract(BigInteger.ONE);
        BigInteger belowQ = q.subtract(BigInteger.ONE);
        BigInteger d = e.modInverse(belowP.multiply(belowQ));
        KeyFactory factory = KeyFactory.getInstance("RSA");
        return new KeyPair(
                factory.generatePublic(new RSAPublicKeySpec(modulus, e)),
                factory.generatePrivate(
                        new RSAPrivateCrtKeySpec(modulus, e, d, p, q, d.mod(belowP), d.mod(belowQ), q.modInverse(p))));
    }

    private static Generated generate(String name, String algorithm) {
        try {
            KeyPair keys = algorithm.equals("EC") ? ecKeys() : rsaKeys();
            X500Name owner = new X500Name("CN=" + name);
            Instant now = Instant.now();
            var certificate = new JcaX509v3CertificateBuilder(
                            owner,
                            BigInteger.valueOf(now.toEpochMilli()),
                            Date.from(now.minus(Duration.ofHours(1))),
                            Date.from(now.plus(Duration.ofDays(90))),
                            owner,
                            keys.getPublic())
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
                        new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
                        new GeneralName(GeneralName.dNSName, "localhost")
                    }))
                    .build(new JcaContentSignerBuilder(algorithm.equals("EC") ? "SHA256withECDSA" : "SHA256withRSA")
                            .build(keys.getPrivate()));
            return new Generated(keys, new JcaX509CertificateConverter().getCertificate(certificate));
        } catch (GeneralSecurityException | IOException | OperatorCreationException fault) {
            throw new IllegalStateException(fault);
        }
    }

    private static void pem(Path file, String what, byte[] bytes) throws IOException {
        Files.writeString(
                file,
                "-----BEGIN " + what + "-----\n"
                        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + what
                        + "-----\n");
    }
}
