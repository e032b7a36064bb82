package io.tocsin.fake;

import io.tocsin.connect.CertificatePath;
import io.tocsin.connect.CertificateValidity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.concurrent.atomic.AtomicLong;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate of a private CA with its key. Its validity is given in days from now, as Java checks it by the real time. */
public record IssuedCertificate(String name, KeyPair keys, X509Certificate certificate) {
    private static final AtomicLong SERIAL = new AtomicLong();

    /** A self-signed CA. */
    public static IssuedCertificate root(String name, double from, double to) {
        KeyPair keys = newKeys();
        return new IssuedCertificate(name, keys, null).issue(name, keys, true, from, to);
    }

    /** A CA below this one. */
    public IssuedCertificate intermediate(String subject, double from, double to) {
        return issue(subject, newKeys(), true, from, to);
    }

    /** Another certificate for the name and key of a CA. */
    public IssuedCertificate crossSign(IssuedCertificate other, double from, double to) {
        return issue(other.name, other.keys, true, from, to);
    }

    /** A certificate for a host. */
    public IssuedCertificate server(String host, double from, double to) {
        return issue(host, newKeys(), false, from, to);
    }

    public CertificateValidity validity() {
        return CertificatePath.validity(certificate);
    }

    /** Writes this certificate and others to a PEM file. */
    public Path write(Path file, IssuedCertificate... others) {
        try {
            StringBuilder text = new StringBuilder(pem("CERTIFICATE", certificate.getEncoded()));
            for (IssuedCertificate other : others) {
                text.append(pem("CERTIFICATE", other.certificate.getEncoded()));
            }
            return Files.writeString(file, text);
        } catch (IOException | GeneralSecurityException fault) {
            throw new IllegalStateException(fault);
        }
    }

    /** Writes the private key to a PEM file. */
    public Path writeKey(Path file) {
        try {
            return Files.writeString(file, pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private IssuedCertificate issue(String subject, KeyPair owner, boolean ca, double from, double to) {
        Instant now = Instant.now();
        try {
            var issued = new JcaX509v3CertificateBuilder(
                            new X500Name("CN=" + name),
                            BigInteger.valueOf(SERIAL.incrementAndGet()),
                            after(now, from),
                            after(now, to),
                            new X500Name("CN=" + subject),
                            owner.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(ca));
            if (!ca) {
                issued.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, subject)));
            }
            var signed = issued.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
            return new IssuedCertificate(subject, owner, new JcaX509CertificateConverter().getCertificate(signed));
        } catch (IOException | GeneralSecurityException | OperatorCreationException fault) {
            throw new IllegalStateException(fault);
        }
    }

    private static Date after(Instant now, double days) {
        return Date.from(now.plusSeconds((long) (days * Duration.ofDays(1).toSeconds())));
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException fault) {
            throw new IllegalStateException(fault);
        }
    }

    private static String pem(String what, byte[] bytes) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + what + "-----\n" + text + "\n-----END " + what + "-----\n";
    }
}
