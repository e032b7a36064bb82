package io.tocsin.client;

import io.tocsin.model.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * The key that members and applications share: a private key with its certificate, in one PEM file. A process presents that
 * certificate, and trusts the certificates of its file and what they have signed. Internal: not for other applications, as any
 * version may change it.
 *
 * <p>A key is changed in two rounds, and in each of them processes with the file before and the file after accept one another. The
 * {@linkplain #rotated next key} is signed by the present one, and its file keeps the present certificate. Once all have that file,
 * the former certificate is {@linkplain #withoutFormer dropped}.
 */
public final class MemberKey {
    private static final int LARGEST_FILE = 64 * 1024;
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String ADVICE = "; copy the whole file that \"tocsin key create\" has written";

    private final PrivateKey privateKey;

    /** The certificate of the private key, and then those that are only trusted. */
    private final List<X509Certificate> certificates;

    private MemberKey(PrivateKey privateKey, List<X509Certificate> certificates) {
        this.privateKey = privateKey;
        this.certificates = List.copyOf(certificates);
    }

    /** A new random key, which never expires. */
    public static MemberKey generate() {
        KeyPair pair = pair();
        X500Principal name = new X500Principal("CN=tocsin-members");
        return new MemberKey(
                pair.getPrivate(), List.of(KeyCertificate.sign(name, pair.getPublic(), pair.getPrivate())));
    }

    /**
     * A new random key that processes with this one accept, and that accepts them.
     *
     * @throws IllegalStateException if this key's certificate, which another tool has made, is not allowed to sign another one
     */
    public MemberKey rotated() {
        if (certificate().getBasicConstraints() < 0) {
            throw new IllegalStateException("its certificate is not allowed to sign the next key");
        }
        KeyPair pair = pair();
        // the name stays, as a peer presents only a certificate whose issuer has a name that the other side trusts
        X509Certificate next =
                KeyCertificate.sign(certificate().getSubjectX500Principal(), pair.getPublic(), privateKey);
        return new MemberKey(pair.getPrivate(), List.of(next, certificate()));
    }

    /** This key, which no longer accepts the one before it. */
    public MemberKey withoutFormer() {
        return new MemberKey(privateKey, List.of(certificate()));
    }

    /** Whether it also accepts a former key. */
    public boolean acceptsFormer() {
        return certificates.size() > 1;
    }

    /** Twelve hexadecimal digits by which people tell keys apart. They are no secret. */
    public String id() {
        return Sha256.hex(certificate().getPublicKey().getEncoded()).substring(0, 12);
    }

    /** The text of its file, which is a secret. The private key comes last, so a file that is cut off anywhere is refused. */
    public String fileText() {
        return "# The key of Tocsin's members and applications. Whoever has this file can join them.\n"
                + certificates.stream().map(MemberKey::pem).collect(Collectors.joining())
                + privatePem();
    }

    /**
     * Reads a key. Blocks.
     *
     * @throws IOException with a message for people, which names the file and has nothing of its content
     */
    public static MemberKey read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(
                    Files.notExists(file)
                            ? file
                                    + " does not exist; copy it from a member, or make the first one with \"tocsin key create\""
                            : file + " is not a file that this user can read; check its owner and permissions");
        }
        if (Files.size(file) > LARGEST_FILE) {
            throw new IOException(file + " is too large for a key" + ADVICE);
        }
        try {
            // PEM is ASCII, which UTF-16 only pads with zeros; an application lacks the library that FileText needs
            return parse(
                    file, Files.readString(file, StandardCharsets.ISO_8859_1).replace("\0", ""));
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            throw new IOException(file + " is damaged, or is not an elliptic-curve key in PEM form" + ADVICE);
        }
    }

    /** The warning about a file that every user of the host can read; null for another file. Blocks. */
    public static String permissionWarning(Path file) throws IOException {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)
                    ? "every user of this host can read " + file + ", and join with it; run chmod o-r on it"
                    : null;
        } catch (UnsupportedOperationException windows) {
            return null;
        }
    }

    private static MemberKey parse(Path file, String text) throws IOException, GeneralSecurityException {
        List<PrivateKey> keys = new ArrayList<>();
        List<X509Certificate> certificates = new ArrayList<>();
        for (int begin = text.indexOf(BEGIN); begin >= 0; begin = text.indexOf(BEGIN, begin + 1)) {
            int label = text.indexOf(DASHES, begin + BEGIN.length());
            String kind = label < 0 ? "" : text.substring(begin + BEGIN.length(), label);
            int end = label < 0 ? -1 : text.indexOf(END + kind + DASHES, label + DASHES.length());
            if (end < 0) {
                throw new IOException(file + " is cut off" + ADVICE);
            }
            byte[] bytes = Base64.getMimeDecoder().decode(text.substring(label + DASHES.length(), end));
            if (kind.equals(CERTIFICATE)) {
                certificates.add(certificate(bytes));
            } else if (kind.endsWith(PRIVATE_KEY)) {
                keys.add(KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(bytes)));
            }
        }
        if (!text.contains(BEGIN) && !StandardCharsets.US_ASCII.newEncoder().canEncode(text)) {
            throw new GeneralSecurityException("binary, such as DER");
        }
        if (keys.size() != 1) {
            throw new IOException(file
                    + (keys.isEmpty() ? " has no private key, or is cut off" : " has several private keys")
                    + ADVICE);
        }
        for (X509Certificate one : certificates) {
            if (belongTogether(keys.get(0), one)) {
                certificates.removeIf(one::equals);
                certificates.add(0, one);
                return new MemberKey(keys.get(0), certificates);
            }
        }
        throw new IOException(file + " lacks the certificate of its private key" + ADVICE);
    }

    private static boolean belongTogether(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        byte[] sample = certificate.getEncoded();
        Signature signature = Signature.getInstance(KeyCertificate.ALGORITHM);
        signature.initSign(key);
        signature.update(sample);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(sample);
        return signature.verify(signed);
    }

    static X509Certificate certificate(byte[] encoded) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static KeyPair pair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime has no elliptic curves", missing);
        }
    }

    PrivateKey privateKey() {
        return privateKey;
    }

    X509Certificate certificate() {
        return certificates.get(0);
    }

    List<X509Certificate> trusted() {
        return certificates;
    }

    String privatePem() {
        return pem(PRIVATE_KEY, privateKey.getEncoded());
    }

    static String pem(X509Certificate certificate) {
        try {
            return pem(CERTIFICATE, certificate.getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("a certificate that was read cannot be written", impossible);
        }
    }

    private static String pem(String kind, byte[] bytes) {
        String lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(bytes);
        return BEGIN + kind + DASHES + "\n" + lines + "\n" + END + kind + DASHES + "\n";
    }
}
